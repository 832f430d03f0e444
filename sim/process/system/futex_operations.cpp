#include "sim/process/system/futex_operations.hpp"

#include <linux/futex.h>

#include <tuple>

namespace ordeal::sim::process {
namespace {

// These locks never fail with EINTR: the kernel repeats the call after the signal's handler.
Result wait_for_owner(Call& call, Address word, Flags flags, Pointer<timespec> deadline) {
  if (call.thread.may_have_signals && call.tracee.has_deliverable_signal()) {
    call.tracee.restart_call();
    return kAnswered;
  }
  Wait& wait = call.wait;
  wait.is_interruptible = false;
  call.kernel.futexes.enqueue(wait, word, (flags & FUTEX_PRIVATE_FLAG) == 0,
                              FUTEX_BITSET_MATCH_ANY);
  if (!deadline) return kBlock;
  const bool is_wall_clock =
      (flags & FUTEX_CMD_MASK) == FUTEX_LOCK_PI || (flags & FUTEX_CLOCK_REALTIME) != 0;
  return call.block_until(duration_of(deadline.get()), is_wall_clock, -ETIMEDOUT);
}

// The device, inode number and path of a shared mapping's file, and an offset in it. The path
// distinguishes System V segments from anonymous memory, whose inode numbers may be the same.
using SharedLocation = std::tuple<dev_t, ino_t, std::string, std::uint64_t>;

std::optional<SharedLocation> shared_location(const Tracee& tracee, Address address) {
  for (const MemoryRegion& region : tracee.regions("s")) {
    if (region.begin <= address && address < region.end)
      return SharedLocation{region.device, region.inode, region.path,
                            region.offset + address - region.begin};
  }
  return std::nullopt;
}

// Returns true if `thread` waits for the futex that the caller has at `word`.
bool waits_for_word(const Thread& thread, const Call& call, Address word, bool is_shared) {
  const Wait& wait = thread.wait;
  if (wait.futex == 0 || wait.is_futex_shared != is_shared) return false;
  if (&thread.process == &call.process && wait.futex == word) return true;
  if (!is_shared || (wait.futex - word) % kPageBytes != 0) return false;
  const std::optional<SharedLocation> own = shared_location(call.tracee, word);
  return own && own == shared_location(thread.tracee, wait.futex);
}

}  // namespace

Result futex_lock(Call& call, Pointer<std::uint32_t> word, Flags flags,
                  Pointer<timespec> deadline) {
  const std::uint32_t value = word.get();
  const auto owner = static_cast<pid_t>(value & FUTEX_TID_MASK);
  if (owner == 0) {
    word.put(value | static_cast<std::uint32_t>(call.thread.id));
    return 0;
  }
  if (owner == call.thread.id) return call.wait.result.value_or(-EDEADLK);  // Or handed over.
  if (call.kernel.tasks.find_thread(owner) == nullptr) return -ESRCH;
  if ((flags & FUTEX_CMD_MASK) == FUTEX_TRYLOCK_PI) return -EAGAIN;
  word.put(value | FUTEX_WAITERS);
  return wait_for_owner(call, word.address(), flags, deadline);
}

// As in Linux, the oldest waiter gets the lock, so that its owner cannot starve the others.
Result futex_unlock(Call& call, const Process* scope, Pointer<std::uint32_t> word) {
  if (static_cast<pid_t>(word.get() & FUTEX_TID_MASK) != call.thread.id) return -EPERM;
  Thread* next = nullptr;
  for (Thread& each : call.kernel.tasks.threads()) {
    if (each.process.is_stopped || !waits_for_word(each, call, word.address(), scope == nullptr))
      continue;
    if (next == nullptr || each.wait.futex_order < next->wait.futex_order) next = &each;
  }
  if (next == nullptr) {
    word.put(0U);
    call.kernel.futexes.wake(scope, word.address(), 1);  // A file may be mapped under two names.
    return 0;
  }
  word.put(static_cast<std::uint32_t>(next->id) | FUTEX_WAITERS);
  call.kernel.futexes.release(*next);
  return 0;
}

bool apply_futex_operation(Pointer<int> word, std::uint32_t encoded) {
  const std::uint32_t operation = encoded >> 28 & 7, comparison = encoded >> 24 & 15;
  if (operation > FUTEX_OP_XOR || comparison > FUTEX_OP_CMP_GE) throw CallError{ENOSYS};
  // Both operands are signed numbers of 12 bits.
  int operand = static_cast<int>(encoded << 8) >> 20;
  const int bound = static_cast<int>(encoded << 20) >> 20;
  if (encoded >> 28 & FUTEX_OP_OPARG_SHIFT) operand = 1 << (operand & 31);
  const int old = word.get();
  const int results[] = {operand, static_cast<int>(std::int64_t{old} + operand), old | operand,
                         old & ~operand, old ^ operand};
  word.put(results[operation]);
  const bool outcomes[] = {old == bound, old != bound,  (old < bound),
                           old <= bound, (old > bound), old >= bound};
  return outcomes[comparison];
}

}  // namespace ordeal::sim::process
