#include "tools/commands/check/live_input.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <utility>

namespace ordeal::tools {
namespace {

constexpr std::size_t kLiveBufferBytes = 128 << 10;
constexpr std::size_t kHeadBytes = 1 << 20;
constexpr std::size_t kTailBytes = 256;
constexpr int kPipeBytes = 1 << 20;  // a larger pipe makes its writer wait less often
constexpr int kPollIntervalMs = 20;

std::size_t read_at(int descriptor, std::uint64_t offset, char* bytes, std::size_t size) {
  const ssize_t count = ::pread(descriptor, bytes, size, static_cast<off_t>(offset));
  return count < 0 ? 0 : static_cast<std::size_t>(count);
}

}  // namespace

LiveInput::LiveInput(int descriptor, std::string followed)
    : descriptor_(descriptor), followed_(std::move(followed)) {
  struct stat status = {};
  is_regular_ = ::fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode);
  if (is_regular_) {
    start_ = static_cast<std::uint64_t>(::lseek(descriptor, 0, SEEK_CUR));
  } else {
    followed_.clear();
    ::fcntl(descriptor, F_SETPIPE_SZ, kPipeBytes);
  }
}

std::size_t LiveInput::read(std::uint64_t offset, std::vector<char>& buffer, bool may_wait) {
  if (offset == received_) return may_wait ? receive(buffer) : 0;
  const auto size =
      static_cast<std::size_t>(std::min<std::uint64_t>(buffer.size(), received_ - offset));
  if (offset < head_.size()) return head_.copy(buffer.data(), size, offset);
  const std::size_t count =
      is_regular_ ? read_at(descriptor_, start_ + offset, buffer.data(), size)
                  : read_at(spool_.number(), offset - head_.size(), buffer.data(), size);
  if (count == 0) status_ = Error{ExitCode::invalid_file, "cannot read the input a second time"};
  return count;
}

std::size_t LiveInput::receive(std::vector<char>& buffer) {
  while (!has_ended_ && !is_stopped_ && status_.ok()) {
    is_stopped_ = poll_ && !poll_();
    pollfd request{descriptor_, POLLIN, 0};
    if (is_stopped_ || ::poll(&request, 1, kPollIntervalMs) <= 0) continue;
    const ssize_t count = ::read(descriptor_, buffer.data(), buffer.size());
    if (count < 0) {
      if (errno == EINTR || errno == EAGAIN) continue;
      status_ = Error{ExitCode::invalid_file,
                      "cannot read it: " + std::generic_category().message(errno)};
    } else if (!followed_.empty() && !is_intact(count == 0)) {
      break;
    } else if (count > 0) {
      const std::string_view bytes(buffer.data(), static_cast<std::size_t>(count));
      if (!is_regular_) copy(bytes);
      tail_ += bytes.substr(bytes.size() - std::min(bytes.size(), kTailBytes));
      tail_.erase(0, tail_.size() - std::min(tail_.size(), kTailBytes));
      received_ += bytes.size();
      return bytes.size();
    } else if (followed_.empty()) {
      has_ended_ = true;
    } else {
      ::poll(nullptr, 0, kPollIntervalMs);
    }
  }
  return 0;
}

// The size alone would miss a file that was truncated and has grown again since the last read.
bool LiveInput::is_intact(bool is_at_end) {
  std::string tail(tail_.size(), '\0');
  tail.resize(read_at(descriptor_, start_ + received_ - tail.size(), tail.data(), tail.size()));
  struct stat opened = {};
  struct stat named = {};
  if (tail != tail_) {
    status_ =
        Error{ExitCode::invalid_file,
              "the file was truncated or rewritten while it was followed; start the check again"};
  } else if (is_at_end && ::fstat(descriptor_, &opened) == 0 &&
             static_cast<std::uint64_t>(opened.st_size) == start_ + received_ &&
             (::stat(followed_.c_str(), &named) != 0 || named.st_ino != opened.st_ino)) {
    status_ =
        Error{ExitCode::invalid_file,
              "the file was removed or replaced while it was followed; start the check again"};
  }
  return status_.ok();
}

void LiveInput::copy(std::string_view bytes) {
  if (!is_copying_) return;
  if (head_.size() < kHeadBytes) {
    copied_ += bytes.size();
    head_ += bytes;
    return;
  }
  if (!spool_) {
    std::error_code error;
    const std::filesystem::path folder = std::filesystem::temp_directory_path(error);
    std::string name = (folder / "sim-check-XXXXXX").string();
    if (!error) spool_ = Descriptor(::mkostemp(name.data(), O_CLOEXEC));
    if (spool_) ::unlink(name.c_str());
    spool_bytes_max_ = std::filesystem::space(folder, error).available / 2;
  }
  is_copying_ = copied_ < spool_bytes_max_ &&
                ::write(spool_.number(), bytes.data(), bytes.size()) == std::ssize(bytes);
  if (is_copying_) {
    copied_ += bytes.size();
  } else {
    spool_.close();  // an incomplete copy is of no use
  }
}

LiveStream::LiveStream(LiveInput& input, bool may_wait)
    : std::istream(this), input_(input), may_wait_(may_wait), buffer_(kLiveBufferBytes) {}

std::streambuf::int_type LiveStream::underflow() {
  using Traits = std::char_traits<char>;
  const std::size_t count = input_.read(offset_, buffer_, may_wait_);
  offset_ += count;
  setg(buffer_.data(), buffer_.data(), buffer_.data() + count);
  return count == 0 ? Traits::eof() : Traits::to_int_type(buffer_.front());
}

}  // namespace ordeal::tools
