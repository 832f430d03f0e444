#pragma once
// Reads a pipe or a growing file as its bytes arrive, in such a way that they can be read again.

#include <cstdint>
#include <functional>
#include <istream>
#include <streambuf>
#include <string>
#include <vector>

#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The bytes of a regular file are read again from the file. Those of a pipe are copied: the first
/// mebibyte to memory, and the rest to an unnamed file in $TMPDIR, up to half of the free space.
class LiveInput {
 public:
  /// Reads `descriptor`, which the caller keeps open. If `followed` is not empty, it is the path of
  /// the descriptor, and the end of a regular file is not the end of the input.
  LiveInput(int descriptor, std::string followed);

  /// Sets a function that is called before each read, and every 20 ms while waiting. If it returns
  /// false, the input is stopped for good.
  void set_poll(std::function<bool()> poll) { poll_ = std::move(poll); }
  /// Stops copying new bytes, because they will be read only once.
  void stop_copying() { is_copying_ = false; }

  /// Reads bytes from `offset` on into `buffer` and returns their number, or 0 at the end. Waits
  /// for new bytes only if `may_wait` is true.
  /// REQUIRES: offset == received(), or offset < received() and can_replay().
  std::size_t read(std::uint64_t offset, std::vector<char>& buffer, bool may_wait);

  std::uint64_t received() const { return received_; }
  /// Returns false if the copy of a pipe is incomplete.
  bool can_replay() const { return is_regular_ ? status_.ok() : copied_ == received_; }
  bool is_stopped() const { return is_stopped_; }
  /// Explains why the input ended early, such as a followed file being truncated.
  const Status& status() const { return status_; }

 private:
  std::size_t receive(std::vector<char>& buffer);
  bool is_intact(bool is_at_end);
  void copy(std::string_view bytes);

  int descriptor_;
  std::string followed_;
  bool is_regular_ = false;
  std::uint64_t start_ = 0;  ///< position of the first byte in a regular file
  std::function<bool()> poll_;
  std::uint64_t received_ = 0;
  std::string tail_;  ///< the last bytes of a followed file, to notice that it was rewritten
  bool has_ended_ = false;
  bool is_stopped_ = false;
  Status status_;

  bool is_copying_ = true;
  std::uint64_t copied_ = 0;
  std::string head_;
  Descriptor spool_;
  std::uint64_t spool_bytes_max_ = 0;
};

/// A stream of the bytes of a LiveInput, from its beginning.
class LiveStream final : private std::streambuf, public std::istream {
 public:
  /// Without `may_wait`, the stream ends after the bytes that have been received so far.
  LiveStream(LiveInput& input, bool may_wait);

 private:
  std::streambuf::int_type underflow() override;

  LiveInput& input_;
  bool may_wait_;
  std::uint64_t offset_ = 0;
  std::vector<char> buffer_;
};

}  // namespace ordeal::tools
