#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <string_view>

namespace ordeal::checkers {

// How many bytes from the beginning of a file tell its format.
inline constexpr std::size_t kBytesThatTell = 4096;

// The bytes of a stream, in a window that moves over them: readers look at memory, never at a
// stream.
//
// Promises: a '\0' follows the window, so that a scanner needs one comparison a byte; a byte order
// mark at the beginning is left out. Memory: 256 KiB, or twice the longest token; no more than the
// size of a smaller file, if the stream tells it.
class ByteSource {
 public:
  explicit ByteSource(std::istream& input);

  // The bytes that are in memory and were not skipped. They stay valid until the next refill.
  std::string_view window() const { return {buffer_.get() + begin_, end_ - begin_}; }
  // Adds bytes to the window. Returns false if the input has no more.
  bool refill();
  // The next `count` bytes, or fewer if the input ends. Refills the window if necessary.
  std::string_view ahead(std::size_t count) {
    while (end_ - begin_ < count && refill()) continue;
    return window().substr(0, count);
  }
  // Requires: the window has so many bytes.
  void skip(std::size_t count) {
    begin_ += count;
    offset_ += count;
  }

  // How many bytes were skipped.
  std::uint64_t offset() const { return offset_; }
  // Whether the window holds all the rest of the input.
  bool is_whole() const { return !input_; }
  // The least size of the input, as far as the stream can tell; a hint for reserving.
  std::uint64_t size_hint() const { return size_hint_; }

 private:
  std::istream& input_;
  std::uint64_t size_hint_;
  std::size_t capacity_;  // of the buffer, without its last byte
  std::unique_ptr<char[]> buffer_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
  std::uint64_t offset_ = 0;
};

}  // namespace ordeal::checkers
