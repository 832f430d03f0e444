#pragma once
// Emulates pipes and FIFOs, and provides the buffer of Unix sockets. Source: pipe(7).

#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {

/// The default capacity of a pipe, and the largest that a program may set (fs.pipe-max-size).
inline constexpr std::size_t kPipeBytes = 64 * 1024;
inline constexpr std::size_t kPipeBytesMax = 1024 * 1024;

/// The buffer of a pipe. That of a FIFO can have any number of ends.
struct Pipe {
  std::size_t capacity = kPipeBytes;
  std::string bytes = {};                         ///< No more than `capacity`.
  std::vector<File*> readers = {}, writers = {};  ///< Each is a PipeEnd.
};

class PipeEnd final : public File {
 public:
  /// `access_mode` is O_RDONLY, O_WRONLY or O_RDWR.
  PipeEnd(GuestKernel& kernel, std::shared_ptr<Pipe> pipe, int access_mode);
  ~PipeEnd() override;

  std::uint32_t poll(Thread& thread) override;
  Result read(std::string& out, std::size_t limit, bool peek) override;
  Result write(std::string_view bytes) override;
  std::size_t readable_bytes() const override { return pipe_->bytes.size(); }

  const Pipe* pipe() const { return pipe_.get(); }
  /// Returns true if the pipe has had both a reader and a writer while this end was open.
  bool has_had_partner() const { return has_had_partner_; }
  /// Implements F_SETPIPE_SZ.
  Result resize(std::uint32_t size);

 private:
  bool can_read() const { return (flags & O_ACCMODE) != O_WRONLY; }
  bool can_write() const { return (flags & O_ACCMODE) != O_RDONLY; }
  std::size_t space() const { return pipe_->capacity - pipe_->bytes.size(); }

  std::shared_ptr<Pipe> pipe_;
  bool has_had_partner_ = false;
};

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
std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_pipe(GuestKernel& kernel,
                                                                  std::size_t capacity);

}  // namespace ordeal::sim::process
