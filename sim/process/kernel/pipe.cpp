#include "sim/process/kernel/pipe.hpp"

#include <bit>
#include <climits>

namespace ordeal::sim::process {
namespace {

void notify_ends(const std::vector<File*>& ends, std::uint32_t events) {
  for (File* end : ends) end->changed(events);
}

}  // namespace

PipeEnd::PipeEnd(GuestKernel& kernel, std::shared_ptr<Pipe> pipe, int access_mode)
    : File(kernel), pipe_(std::move(pipe)) {
  flags = access_mode;
  if (can_read()) pipe_->readers.push_back(this);
  if (can_write()) pipe_->writers.push_back(this);
  for (const auto* ends : {&pipe_->readers, &pipe_->writers}) {
    if (pipe_->readers.empty() || pipe_->writers.empty()) break;
    for (File* end : *ends) {
      if (!std::exchange(static_cast<PipeEnd*>(end)->has_had_partner_, true)) end->changed(0);
    }
  }
}

PipeEnd::~PipeEnd() {
  if (std::erase(pipe_->readers, this) != 0 && pipe_->readers.empty())
    notify_ends(pipe_->writers, POLLOUT | POLLERR);
  if (std::erase(pipe_->writers, this) != 0 && pipe_->writers.empty())
    notify_ends(pipe_->readers, POLLIN | POLLHUP);
}

std::uint32_t PipeEnd::poll(Thread&) {
  const std::uint32_t input = (pipe_->bytes.empty() ? 0U : POLLIN) |
                              (pipe_->writers.empty() && has_had_partner_ ? POLLHUP : 0U);
  const std::uint32_t output =
      (space() >= PIPE_BUF ? POLLOUT : 0U) | (pipe_->readers.empty() ? POLLERR : 0U);
  return (can_read() ? input : 0) | (can_write() ? output : 0);
}

Result PipeEnd::read(std::string& out, std::size_t limit, bool peek) {
  if (!can_read()) return -EBADF;
  if (pipe_->bytes.empty()) return pipe_->writers.empty() ? 0 : -EAGAIN;
  out = pipe_->bytes.substr(0, limit);
  if (!peek) {
    pipe_->bytes.erase(0, out.size());
    notify_ends(pipe_->writers, POLLOUT);
  }
  return std::ssize(out);
}

Result PipeEnd::write(std::string_view bytes) {
  if (!can_write()) return -EBADF;
  if (bytes.empty()) return 0;
  if (pipe_->readers.empty()) return -EPIPE;
  if (space() < (bytes.size() <= PIPE_BUF ? bytes.size() : 1)) return -EAGAIN;
  bytes = bytes.substr(0, space());
  pipe_->bytes += bytes;
  notify_ends(pipe_->readers, POLLIN);
  return std::ssize(bytes);
}

Result PipeEnd::resize(std::uint32_t size) {
  if (size > 1U << 31) return -EINVAL;
  if (size > kPipeBytesMax) return -EPERM;
  const std::size_t capacity = std::bit_ceil(std::max<std::size_t>(size, kPageBytes));
  if (capacity < pipe_->bytes.size()) return -EBUSY;
  // Standard input stays unbounded, because Host::write_input() cannot wait.
  if (pipe_->capacity <= kPipeBytesMax) pipe_->capacity = capacity;
  notify_ends(pipe_->writers, POLLOUT);
  return static_cast<Result>(capacity);
}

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

std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_pipe(GuestKernel& kernel,
                                                                  std::size_t capacity) {
  const auto pipe = std::make_shared<Pipe>(Pipe{capacity});
  return {std::make_shared<PipeEnd>(kernel, pipe, O_RDONLY),
          std::make_shared<PipeEnd>(kernel, pipe, O_WRONLY)};
}

}  // namespace ordeal::sim::process
