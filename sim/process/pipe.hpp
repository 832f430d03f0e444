#pragma once
// Emulates pipes, and provides the buffer that Unix sockets share with them. Source: pipe(7).

#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "sim/process/file.hpp"

namespace ordeal::sim::process {

/// A bounded one-way buffer between two files of one host.
struct Channel {
  /// Returns 0 at the end of the stream. Otherwise like File::read().
  Result read(std::string& out, std::size_t limit, bool peek);
  /// Writes all of a message, or of at most `atomic_bytes`, or nothing. Otherwise like
  /// File::write().
  Result write(std::string_view added, std::size_t atomic_bytes, const PassedFiles& files = {});
  std::size_t space() const { return capacity - std::min(capacity, bytes.size()); }
  bool has_input() const { return !bytes.empty() || !message_sizes.empty(); }
  /// These two close one end and notify the other.
  void close_reader();
  void close_writer();

  std::size_t capacity;
  bool keeps_boundaries = false;
  File* reader = nullptr;  ///< Null once that end has been closed, as is `writer`.
  File* writer = nullptr;
  std::string bytes = {};
  std::deque<std::size_t> message_sizes = {};  ///< Only if `keeps_boundaries`.
  /// Descriptors that accompany a range of the stream, which is counted in bytes or in messages.
  struct Attachment {
    std::size_t begin, end;
    PassedFiles files;
  };
  std::deque<Attachment> attachments = {};
  std::size_t position = 0;   ///< Of the reader, in the same unit.
  PassedFiles received = {};  ///< See File::take_passed_files().
};

/// Returns the read end and the write end of a new pipe that holds `capacity` bytes.
std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_pipe(System& system,
                                                                  std::size_t capacity);

}  // namespace ordeal::sim::process
