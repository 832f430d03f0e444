#include "tools/backends/record/growing_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <chrono>
#include <istream>
#include <streambuf>
#include <utility>
#include <vector>

namespace ordeal::tools {
namespace {

// A stream buffer that waits for more data at end of file until `is_complete` is set.
class GrowingText final : public std::streambuf {
 public:
  GrowingText(const std::string& name, const std::atomic<bool>& is_complete,
              std::function<void()> poll)
      : file_(::open(name.c_str(), O_RDONLY | O_CLOEXEC)),
        is_complete_(is_complete),
        poll_(std::move(poll)),
        buffer_(1 << 18) {}
  GrowingText(const GrowingText&) = delete;
  GrowingText& operator=(const GrowingText&) = delete;
  ~GrowingText() override { ::close(file_); }

 private:
  int_type underflow() override {
    while (true) {
      if (poll_) poll_();
      const bool was_complete = is_complete_;
      const ssize_t size = ::read(file_, buffer_.data(), buffer_.size());
      if (size > 0) {
        setg(buffer_.data(), buffer_.data(), buffer_.data() + size);
        return traits_type::to_int_type(buffer_.front());
      }
      if (size < 0 || was_complete) return traits_type::eof();
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
  }

  int file_;
  const std::atomic<bool>& is_complete_;
  std::function<void()> poll_;
  std::vector<char> buffer_;
};

}  // namespace

GrowingFile::GrowingFile(const std::string& name, const HistoryWatch& watch)
    : reader_([this, name, watch] {
        GrowingText text(name, is_complete_, watch.poll);
        std::istream stream(&text);
        history_ = checkers::read_history(stream, "jsonl", watch.observer);
      }) {}

GrowingFile::~GrowingFile() {
  if (reader_.joinable()) finish();
}

checkers::HistoryFile GrowingFile::finish() {
  is_complete_ = true;
  reader_.join();
  return std::move(history_);
}

}  // namespace ordeal::tools
