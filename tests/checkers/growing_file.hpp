#pragma once

#include <sstream>
#include <string>

namespace ordeal::checkers::testing {

// Simulates a file that grew after its size was queried: seeking to the end reports `reported`
// bytes. A reader sizes its buffer from the reported size, so a small value makes buffer boundaries
// fall inside every kind of token.
class GrowingFile : public std::stringbuf {
 public:
  GrowingFile(const std::string& text, std::streamoff reported)
      : std::stringbuf(text, std::ios::in), reported_(reported) {}

 protected:
  pos_type seekoff(off_type offset, std::ios::seekdir from, std::ios::openmode mode) override {
    if (from == std::ios::end) is_at_end_ = true;
    return is_at_end_ ? pos_type(reported_) : std::stringbuf::seekoff(offset, from, mode);
  }
  pos_type seekpos(pos_type position, std::ios::openmode mode) override {
    is_at_end_ = false;
    return std::stringbuf::seekpos(position, mode);
  }

 private:
  std::streamoff reported_;
  bool is_at_end_ = false;
};

}  // namespace ordeal::checkers::testing
