#include "sim/process/kernel/special_files.hpp"

#include <cstring>

namespace ordeal::sim::process {
namespace {

constexpr std::uint64_t kEventCountMax = ~std::uint64_t{0} - 1;

// Reads a counter of eight bytes, which is reduced by `taken`.
Result take_count(std::uint64_t& count, std::uint64_t taken, std::string& out, std::size_t limit) {
  if (limit < sizeof count) return -EINVAL;
  if (count == 0) return -EAGAIN;
  require(taken <= count, "a read takes no more than a counter holds");
  out.assign(reinterpret_cast<const char*>(&taken), sizeof taken);
  count -= taken;
  return sizeof count;
}

}  // namespace

OutputFile::OutputFile(GuestKernel& kernel, std::shared_ptr<Job> job, int stream)
    : File(kernel), job_(std::move(job)), stream_(stream) {
  flags = O_WRONLY;
}

Result OutputFile::write(std::string_view bytes) {
  kernel().scheduler.defer([job = job_, stream = stream_, text = std::string(bytes),
                            &host = kernel(), writer = kernel().scheduler.caller->process.id] {
    host.last_writer = writer;
    if (!job->is_abandoned && job->command.on_output) job->command.on_output(stream, text);
  });
  return static_cast<Result>(bytes.size());
}

Result RandomFile::read(std::string& out, std::size_t limit, bool /*peek*/) {
  constexpr std::size_t kBytesMax = 1 << 25;  // As for getrandom(2).
  out = kernel().random.bytes(std::min(limit, kBytesMax));
  return std::ssize(out);
}

std::uint32_t EventFile::poll(Thread&) {
  return (count_ > 0 ? POLLIN : 0U) | (count_ < kEventCountMax ? POLLOUT : 0U);
}

Result EventFile::read(std::string& out, std::size_t limit, bool /*peek*/) {
  const Result result = take_count(count_, is_semaphore_ ? 1 : count_, out, limit);
  if (result > 0) changed(POLLOUT);
  return result;
}

Result EventFile::write(std::string_view bytes) {
  std::uint64_t added = 0;
  if (bytes.size() != sizeof added) return -EINVAL;
  std::memcpy(&added, bytes.data(), sizeof added);
  if (added > kEventCountMax) return -EINVAL;
  if (added > kEventCountMax - count_) return -EAGAIN;
  count_ += added;
  changed(POLLIN);
  return sizeof added;
}

TimerFile::TimerFile(GuestKernel& kernel, bool is_wall_clock)
    : File(kernel), timer(kernel.timers, is_wall_clock, [this](std::uint64_t periods) {
        expirations += periods;
        changed(POLLIN);
      }) {}

Result TimerFile::read(std::string& out, std::size_t limit, bool /*peek*/) {
  return take_count(expirations, expirations, out, limit);
}

std::uint32_t SignalFile::poll(Thread& thread) {
  return thread.may_have_signals && (thread.tracee.pending_signals() & signals) != 0 ? POLLIN : 0;
}

}  // namespace ordeal::sim::process
