// Handles poll(2), select(2) and epoll(7).

#include <sys/epoll.h>
#include <sys/select.h>

#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"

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

Result poll_descriptors(Call& call, Pointer<pollfd> polled, nfds_t count,
                        std::optional<Duration> timeout) {
  if (count > kPolledMax) return -EINVAL;
  std::vector<pollfd> entries(count);
  polled.read(entries.data(), entries.size() * sizeof(pollfd));
  call.wait.files.clear();
  Result ready = 0;
  for (pollfd& entry : entries) {
    const auto wanted = static_cast<std::uint32_t>(entry.events | POLLERR | POLLHUP | POLLNVAL);
    entry.revents = static_cast<short>(entry.fd < 0 ? 0 : poll_descriptor(call, entry.fd) & wanted);
    if (entry.revents != 0) ++ready;
  }
  if (ready == 0 && call.block(timeout, 0) == kBlock) return kBlock;
  polled.write({reinterpret_cast<char*>(entries.data()), entries.size() * sizeof(pollfd)});
  return ready;
}

Result sys_poll(Call& call, Pointer<pollfd> polled, unsigned count, int timeout_ms) {
  return poll_descriptors(call, polled, count, timeout_in_milliseconds(timeout_ms));
}

Result sys_ppoll(Call& call, Pointer<pollfd> polled, unsigned count, Pointer<timespec> timeout,
                 Pointer<SignalSet> mask, std::size_t /*mask_size*/) {
  call.wait.signal_mask = mask.address();
  return poll_descriptors(call, polled, count, timeout_at(timeout));
}

// The descriptors to check for reading, for writing and for exceptional conditions.
using SelectedSets = std::array<Pointer<fd_set>, 3>;

Result select_descriptors(Call& call, int end, const SelectedSets& selected,
                          std::optional<Duration> timeout) {
  constexpr std::uint32_t kEvents[] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if (end < 0) return -EINVAL;
  const std::size_t count = std::min<std::uint64_t>(static_cast<unsigned>(end), kPolledMax);
  std::string sets[3];
  call.wait.files.clear();
  Result ready = 0;
  for (std::size_t i = 0; i < 3; ++i) {
    if (!selected[i]) continue;
    sets[i].resize((count + 63) / 64 * 8);
    selected[i].read(sets[i].data(), sets[i].size());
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
  for (std::size_t i = 0; i < 3; ++i) selected[i].write(sets[i]);
  return ready;
}

// Both forms of select store the remaining time, in units of `unit_ns` below a second.
Result select_with_timeout(Call& call, int end, const SelectedSets& selected,
                           Pointer<timespec> time, std::int64_t unit_ns) {
  if (!time) return select_descriptors(call, end, selected, std::nullopt);
  const timespec limit = time.get();
  const std::int64_t per_second = 1'000'000'000 / unit_ns;
  const Duration timeout = duration_of(
      {limit.tv_sec + limit.tv_nsec / per_second, limit.tv_nsec % per_second * unit_ns});
  const Result result = select_descriptors(call, end, selected, timeout);
  if (!call.wait.deadline || call.wait.is_empty_poll) return result;
  // A blocked call also stores the time, because a signal may end it.
  const timespec left = timespec_of(*call.wait.deadline - call.kernel.clock.monotonic());
  time.put(timespec{left.tv_sec, left.tv_nsec / unit_ns});
  return result;
}

Result sys_select(Call& call, int end, Pointer<fd_set> readable, Pointer<fd_set> writable,
                  Pointer<fd_set> exceptional, Pointer<timeval> timeout) {
  return select_with_timeout(call, end, {readable, writable, exceptional}, timeout.as<timespec>(),
                             1000);
}

// `mask` points to the address of a signal set, which is followed by its size.
Result sys_pselect6(Call& call, int end, Pointer<fd_set> readable, Pointer<fd_set> writable,
                    Pointer<fd_set> exceptional, Pointer<timespec> timeout, Pointer<Address> mask) {
  if (mask) call.wait.signal_mask = mask.get();
  return select_with_timeout(call, end, {readable, writable, exceptional}, timeout, 1);
}

Result sys_epoll_create1(Call& call, Flags flags) {
  if (flags & ~EPOLL_CLOEXEC) return -EINVAL;
  return call.open(std::make_shared<Epoll>(call.kernel), flags);
}

Result sys_epoll_create(Call& call, int size) {
  return size <= 0 ? -EINVAL : sys_epoll_create1(call, Flags{0});
}

Result sys_epoll_ctl(Call& call, Fd instance, int operation, Fd descriptor,
                     Pointer<epoll_event> interest) {
  const auto epoll = call.file_as<Epoll>(instance, EINVAL);
  const auto file = call.file_as<File>(descriptor, EPERM);
  if (file->type() == 0) return -EPERM;
  if (file == epoll || operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return -EINVAL;
  epoll_event event{};
  if (operation != EPOLL_CTL_DEL) event = interest.get();
  return epoll->control(call.thread, operation, descriptor, *file, {event.events, event.data.u64});
}

Result wait_for_events(Call& call, Fd instance, Pointer<epoll_event> events, int limit,
                       std::optional<Duration> timeout, Address signal_mask) {
  const auto epoll = call.awaited_file_as<Epoll>(instance, EINVAL);
  call.wait.files = {epoll};
  if (limit <= 0) return -EINVAL;
  std::string out;
  for (const Epoll::Event& event : epoll->collect(call.thread, static_cast<unsigned>(limit))) {
    const epoll_event entry{event.events, {.u64 = event.user_value}};
    out.append(reinterpret_cast<const char*>(&entry), sizeof entry);
  }
  call.wait.signal_mask = signal_mask;
  if (out.empty()) return call.block(timeout, 0);
  events.write(out);
  return static_cast<Result>(out.size() / sizeof(epoll_event));
}

Result sys_epoll_wait(Call& call, Fd instance, Pointer<epoll_event> events, int limit,
                      int timeout_ms) {
  return wait_for_events(call, instance, events, limit, timeout_in_milliseconds(timeout_ms), 0);
}

Result sys_epoll_pwait(Call& call, Fd instance, Pointer<epoll_event> events, int limit,
                       int timeout_ms, Pointer<SignalSet> mask, std::size_t /*mask_size*/) {
  return wait_for_events(call, instance, events, limit, timeout_in_milliseconds(timeout_ms),
                         mask.address());
}

Result sys_epoll_pwait2(Call& call, Fd instance, Pointer<epoll_event> events, int limit,
                        Pointer<timespec> timeout, Pointer<SignalSet> mask,
                        std::size_t /*mask_size*/) {
  return wait_for_events(call, instance, events, limit, timeout_at(timeout), mask.address());
}

constexpr CallSpec kPollCalls[] = {
    handled<sys_epoll_create>(SYS_epoll_create),
    handled<sys_epoll_create1>(SYS_epoll_create1),
    handled<sys_epoll_ctl>(SYS_epoll_ctl),
    handled<sys_epoll_pwait>(SYS_epoll_pwait),
    handled<sys_epoll_pwait2>(SYS_epoll_pwait2),
    handled<sys_epoll_wait>(SYS_epoll_wait),
    handled<sys_poll>(SYS_poll),
    handled<sys_ppoll>(SYS_ppoll),
    handled<sys_pselect6>(SYS_pselect6),
    handled<sys_select>(SYS_select),
};

}  // namespace

std::span<const CallSpec> poll_calls() { return kPollCalls; }

}  // namespace ordeal::sim::process
