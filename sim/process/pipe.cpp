#include "sim/process/pipe.hpp"

#include <climits>

namespace ordeal::sim::process {
namespace {

class PipeReader final : public File {
 public:
  PipeReader(System& system, std::shared_ptr<Channel> channel)
      : File(system), channel_(std::move(channel)) {
    flags = O_RDONLY;
    channel_->reader = this;
  }
  ~PipeReader() override { channel_->close_reader(); }

  std::uint32_t poll(Thread&) override {
    return (channel_->has_input() ? POLLIN : 0U) | (channel_->writer == nullptr ? POLLHUP : 0U);
  }
  Result read(std::string& out, std::size_t limit, bool peek) override {
    return channel_->read(out, limit, peek);
  }
  Result write(std::string_view) override { return -EBADF; }
  std::size_t readable_bytes() const override { return channel_->bytes.size(); }

 private:
  std::shared_ptr<Channel> channel_;
};

class PipeWriter final : public File {
 public:
  PipeWriter(System& system, std::shared_ptr<Channel> channel)
      : File(system), channel_(std::move(channel)) {
    flags = O_WRONLY;
    channel_->writer = this;
  }
  ~PipeWriter() override { channel_->close_writer(); }

  std::uint32_t poll(Thread&) override {
    return (channel_->space() >= PIPE_BUF ? POLLOUT : 0U) |
           (channel_->reader == nullptr ? POLLERR : 0U);
  }
  Result read(std::string&, std::size_t, bool) override { return -EBADF; }
  Result write(std::string_view bytes) override {
    return bytes.empty() ? 0 : channel_->write(bytes, PIPE_BUF);
  }

 private:
  std::shared_ptr<Channel> channel_;
};

}  // namespace

Result Channel::read(std::string& out, std::size_t limit, bool peek) {
  if (!has_input()) return writer == nullptr || reader == nullptr ? 0 : -EAGAIN;
  require(attachments.empty() || attachments.front().begin >= position,
          "passed descriptors are received with the first byte of their write");
  // A read from a stream does not go beyond a write that passed descriptors.
  if (!keeps_boundaries && !attachments.empty())
    limit = std::min(limit, attachments.front().end - position);
  const std::size_t size = keeps_boundaries ? message_sizes.front() : std::min(limit, bytes.size());
  require(size <= bytes.size(), "a channel holds the bytes of each of its messages");
  const std::size_t end = position + (keeps_boundaries ? 1 : size);
  if (!attachments.empty() && attachments.front().begin < end) {
    received = attachments.front().files;
    if (!peek) attachments.pop_front();
  }
  out = bytes.substr(0, std::min(size, limit));
  if (!peek) {
    position = end;
    bytes.erase(0, size);
    if (keeps_boundaries) message_sizes.pop_front();
    if (writer != nullptr) writer->changed(POLLOUT);
  }
  return static_cast<Result>(size);
}

Result Channel::write(std::string_view added, std::size_t atomic_bytes, const PassedFiles& files) {
  if (reader == nullptr || writer == nullptr) return -EPIPE;
  if (keeps_boundaries && added.size() > capacity) return -EMSGSIZE;
  const bool is_atomic = keeps_boundaries || added.size() <= atomic_bytes;
  if (space() < (is_atomic ? added.size() : 1)) return -EAGAIN;
  added = added.substr(0, space());
  const std::size_t begin = position + (keeps_boundaries ? message_sizes.size() : bytes.size());
  const std::size_t end = begin + (keeps_boundaries ? 1 : added.size());
  if (end == begin) return 0;
  if (!files.empty()) attachments.push_back({begin, end, files});
  bytes += added;
  require(bytes.size() <= capacity, "a channel holds no more than its capacity");
  if (keeps_boundaries) message_sizes.push_back(added.size());
  reader->changed(POLLIN);
  return static_cast<Result>(added.size());
}

void Channel::close_reader() {
  reader = nullptr;
  if (writer != nullptr) writer->changed(POLLOUT | POLLERR);
}

void Channel::close_writer() {
  writer = nullptr;
  if (reader != nullptr) reader->changed(POLLIN | POLLHUP);
}

std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_pipe(System& system,
                                                                  std::size_t capacity) {
  const auto channel = std::make_shared<Channel>(Channel{capacity});
  return {std::make_shared<PipeReader>(system, channel),
          std::make_shared<PipeWriter>(system, channel)};
}

}  // namespace ordeal::sim::process
