// Handles poll(2), select(2) and epoll(7).

#include <sys/epoll.h>
#include <sys/select.h>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint64_t kPolledMax = 16384;  // RLIMIT_NOFILE in the sandbox

std::optional<Duration> timeout_in_milliseconds(int count) {
  if (count < 0) return std::nullopt;
  return std::chrono::milliseconds(count);
}

// Returns the events of a descriptor, and arranges that the thread is woken when they change.
std::uint32_t poll_descriptor(Call& call, int descriptor) {
  const std::shared_ptr<File> file = call.file(descriptor);
  if (!file)
    return call.is_open(descriptor) ? POLLIN | POLLOUT | POLLRDNORM | POLLWRNORM : POLLNVAL;
  call.wait.files.push_back(file);
  return with_aliases(file->poll(call.thread));
}

Result poll_descriptors(Call& call, std::optional<Duration> timeout) {
  if (call[1] > kPolledMax) return -EINVAL;
  std::vector<pollfd> entries(call[1]);
  call.tracee.read(call[0], entries.data(), entries.size() * sizeof(pollfd));
  call.wait.files.clear();
  Result ready = 0;
  for (pollfd& entry : entries) {
    const auto wanted = static_cast<std::uint32_t>(entry.events | POLLERR | POLLHUP | POLLNVAL);
    entry.revents = static_cast<short>(entry.fd < 0 ? 0 : poll_descriptor(call, entry.fd) & wanted);
    if (entry.revents != 0) ++ready;
  }
  if (ready == 0 && call.block(timeout, 0) == kBlock) return kBlock;
  call.tracee.write(call[0],
                    {reinterpret_cast<char*>(entries.data()), entries.size() * sizeof(pollfd)});
  return ready;
}

Result sys_ppoll(Call& call) {
  call.wait.signal_mask = call[3];
  return poll_descriptors(call, call.timeout_at(call[2]));
}

Result select_descriptors(Call& call, std::optional<Duration> timeout) {
  constexpr std::uint32_t kEvents[] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if (call.integer(0) < 0) return -EINVAL;
  const std::size_t count = std::min<std::uint64_t>(static_cast<unsigned>(call[0]), kPolledMax);
  std::string sets[3];
  call.wait.files.clear();
  Result ready = 0;
  for (std::size_t i = 0; i < 3; ++i) {
    if (call[i + 1] == 0) continue;
    sets[i].resize((count + 63) / 64 * 8);
    call.tracee.read(call[i + 1], sets[i].data(), sets[i].size());
    for (std::size_t descriptor = 0; descriptor < 8 * sets[i].size(); ++descriptor) {
      char& byte = sets[i][descriptor / 8];
      const int bit = 1 << descriptor % 8;
      if ((byte & bit) == 0) continue;
      const std::uint32_t events =
          descriptor < count ? poll_descriptor(call, static_cast<int>(descriptor)) : 0;
      if (events & POLLNVAL) return -EBADF;
      if (events & kEvents[i]) {
        ++ready;
      } else {
        byte = static_cast<char>(byte & ~bit);
      }
    }
  }
  if (ready == 0 && call.block(timeout, 0) == kBlock) return kBlock;
  for (std::size_t i = 0; i < 3; ++i) call.tracee.write(call[i + 1], sets[i]);
  return ready;
}

// Both forms of select store the remaining time, in units of `unit_ns` below a second.
Result select_with_timeout(Call& call, std::int64_t unit_ns) {
  if (call[4] == 0) return select_descriptors(call, std::nullopt);
  const auto limit = call.tracee.get<timespec>(call[4]);
  const std::int64_t per_second = 1'000'000'000 / unit_ns;
  const Duration timeout = duration_of(
      {limit.tv_sec + limit.tv_nsec / per_second, limit.tv_nsec % per_second * unit_ns});
  const Result result = select_descriptors(call, timeout);
  if (!call.wait.deadline || call.wait.is_empty_poll) return result;
  // A blocked call also stores the time, because a signal may end it.
  const timespec left = timespec_of(*call.wait.deadline - call.system.monotonic());
  call.tracee.put(call[4], timespec{left.tv_sec, left.tv_nsec / unit_ns});
  return result;
}

Result sys_pselect6(Call& call) {
  if (call[5] != 0) call.wait.signal_mask = call.tracee.get<Address>(call[5]);
  return select_with_timeout(call, 1);
}

Result sys_epoll_ctl(Call& call) {
  const auto epoll = call.file_as<Epoll>(call.integer(0), EINVAL);
  const auto file = call.file_as<File>(call.integer(2), EPERM);
  if (file->type() == 0) return -EPERM;
  const int operation = call.integer(1);
  if (file == epoll || operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return -EINVAL;
  epoll_event event{};
  if (operation != EPOLL_CTL_DEL) event = call.tracee.get<epoll_event>(call[3]);
  return epoll->control(call.thread, operation, call.integer(2), *file,
                        {event.events, event.data.u64});
}

Result wait_for_events(Call& call, std::optional<Duration> timeout, Address signal_mask) {
  if (call.wait.files.empty()) call.wait.files = {call.file_as<Epoll>(call.integer(0), EINVAL)};
  if (call.integer(2) <= 0) return -EINVAL;
  auto& epoll = static_cast<Epoll&>(*call.wait.files.front());
  std::string out;
  for (const Epoll::Event& event : epoll.collect(call.thread, static_cast<unsigned>(call[2]))) {
    const epoll_event entry{event.events, {.u64 = event.user_value}};
    out.append(reinterpret_cast<const char*>(&entry), sizeof entry);
  }
  call.wait.signal_mask = signal_mask;
  if (out.empty()) return call.block(timeout, 0);
  call.tracee.write(call[1], out);
  return static_cast<Result>(out.size() / sizeof(epoll_event));
}

constexpr CallSpec kPollCalls[] = {
    {SYS_epoll_create,
     [](Call& call) {
       return call.integer(0) <= 0 ? -EINVAL : call.open(std::make_shared<Epoll>(call.system), 0);
     }},
    {SYS_epoll_create1,
     [](Call& call) {
       return call.integer(0) & ~EPOLL_CLOEXEC
                  ? -EINVAL
                  : call.open(std::make_shared<Epoll>(call.system), call[0]);
     }},
    {SYS_epoll_ctl, sys_epoll_ctl},
    {SYS_epoll_pwait,
     [](Call& call) {
       return wait_for_events(call, timeout_in_milliseconds(call.integer(3)), call[4]);
     }},
    {SYS_epoll_pwait2,
     [](Call& call) { return wait_for_events(call, call.timeout_at(call[3]), call[4]); }},
    {SYS_epoll_wait,
     [](Call& call) { return wait_for_events(call, timeout_in_milliseconds(call.integer(3)), 0); }},
    {SYS_poll,
     [](Call& call) { return poll_descriptors(call, timeout_in_milliseconds(call.integer(2))); }},
    {SYS_ppoll, sys_ppoll},
    {SYS_pselect6, sys_pselect6},
    {SYS_select, [](Call& call) { return select_with_timeout(call, 1000); }},
};

}  // namespace

std::span<const CallSpec> poll_calls() { return kPollCalls; }

}  // namespace ordeal::sim::process
