#include "checkers/formats/byte_source.hpp"

#include <cstring>

#include "checkers/core/workers.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

// Workers parse the lines of a window ahead, so it must be large enough to be worth sharing.
std::size_t window_bytes() { return std::size_t{worker_count() > 1 ? 4096U : 256U} << 10; }

std::uint64_t bytes_left(std::istream& input) {
  const auto here = input.tellg();
  if (here < 0 || !input.seekg(0, std::ios::end)) {  // not seekable, e.g. a pipe
    input.clear();
    return 0;
  }
  const auto end = input.tellg();
  input.seekg(here);
  return end > here ? static_cast<std::uint64_t>(end - here) : 0;
}

}  // namespace

// A small file is read in one call. Requesting one extra byte detects the end of the file.
ByteSource::ByteSource(std::istream& input, HistoryObserver* observer)
    : input_(input),
      observer_(observer),
      size_hint_(bytes_left(input)),
      capacity_(size_hint_ > 0 && size_hint_ < window_bytes() ? size_hint_ + 1 : window_bytes()),
      buffer_(new char[capacity_ + 1]) {
  buffer_[0] = '\0';
  refill();
  if (window().starts_with(kByteOrderMark)) begin_ = kByteOrderMark.size();
}

bool ByteSource::refill() {
  if (!input_) return false;
  const std::string_view kept = window();
  std::unique_ptr<char[]> smaller;
  if (kept.size() * 2 > capacity_) {
    capacity_ *= 2;
    smaller.swap(buffer_);
    buffer_.reset(new char[capacity_ + 1]);
  }
  std::memmove(buffer_.get(), kept.data(), kept.size());
  const auto space = static_cast<std::streamsize>(capacity_ - kept.size());
  if (observer_ == nullptr) {
    input_.read(buffer_.get() + kept.size(), space);
  } else {
    input_.peek();  // waits for the first byte
    input_.readsome(buffer_.get() + kept.size(), space);
  }
  begin_ = 0;
  end_ = kept.size() + static_cast<std::size_t>(input_.gcount());
  buffer_[end_] = '\0';
  return end_ > kept.size();
}

}  // namespace ordeal::checkers
