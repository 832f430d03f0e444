#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <string_view>

namespace ordeal::checkers {

class HistoryObserver;

/// Number of leading bytes of a file that are used to detect its format.
inline constexpr std::size_t kFormatSniffBytes = 4096;

/// Exposes an input stream as a sliding window of bytes, so that parsers scan memory instead of a
/// stream.
///
/// The window is always followed by '\0', so a scanner needs only one comparison per byte. A
/// leading byte order mark is dropped. The buffer takes 256 KiB (4 MiB with several workers) or
/// twice the longest token. For a smaller file whose size the stream reports, it takes only the
/// size of the file.
class ByteSource {
 public:
  /// If there is an `observer`, a refill does not wait for more bytes than the stream has buffered,
  /// so that the observer sees each event as soon as it arrives.
  explicit ByteSource(std::istream& input, HistoryObserver* observer = nullptr);

  HistoryObserver* observer() const { return observer_; }  ///< may be null

  /// Returns the buffered bytes that have not been skipped. The view is valid until the next
  /// refill.
  std::string_view window() const { return {buffer_.get() + begin_, end_ - begin_}; }
  /// Reads more bytes into the window. Returns false at the end of the input.
  bool refill();
  /// Returns the next `count` bytes, or fewer if the input ends first. Refills the window as
  /// needed.
  std::string_view ahead(std::size_t count) {
    while (end_ - begin_ < count && refill()) continue;
    return window().substr(0, count);
  }
  /// Advances past `count` bytes.
  /// REQUIRES: the window holds at least `count` bytes.
  void skip(std::size_t count) {
    begin_ += count;
    offset_ += count;
  }

  /// Returns the total number of bytes skipped.
  std::uint64_t offset() const { return offset_; }
  /// Returns true if the window holds all remaining input.
  bool is_complete() const { return !input_; }
  /// Returns a lower bound on the input size in bytes (0 if unknown), for reserving memory.
  std::uint64_t size_hint() const { return size_hint_; }

 private:
  std::istream& input_;
  HistoryObserver* observer_;
  std::uint64_t size_hint_;
  std::size_t capacity_;  // buffer size, excluding the terminating '\0'
  std::unique_ptr<char[]> buffer_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
  std::uint64_t offset_ = 0;
};

}  // namespace ordeal::checkers
