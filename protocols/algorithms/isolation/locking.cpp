// Implements lock acquisition and deadlock resolution. Locks keep transactions away from
// uncommitted data. The isolation levels differ in how long read locks are held (Berenson et al.
// 1995, table 2).
#include "protocols/algorithms/isolation/events.hpp"
#include "protocols/algorithms/isolation/store.hpp"

namespace ordeal::protocols::isolation {

// Tries to acquire the locks for `part`, breaking any deadlock. Returns true if the transaction may
// proceed or has been aborted, and false if it must wait.
bool Store::lock(const TransactionId& id, const MicroOperation& part) {
  while (find(id) != nullptr && !acquire(id, part)) {
    if (options_.rules.resolve_deadlocks && resolve_deadlock()) continue;
    node_.emit(Blocked{id});
    return false;
  }
  return true;
}

// A read locks the existing rows (item lock) and the range that it scanned (predicate lock). An
// append inserts a row without changing existing rows, so it conflicts with readers only through
// the range lock. Any other write replaces the key's entire contents and needs both locks.
bool Store::acquire(const TransactionId& id, const MicroOperation& part) {
  const Isolation& isolation = options_.isolation;
  if (isolation.view != ReadView::in_place) return true;
  const Lockable rows{part.key, LockScope::rows};
  const Lockable range{part.key, LockScope::range};
  if (part.function == MicroFunction::read) {
    return acquire(id, rows, false, isolation.read_rows) &&
           acquire(id, range, false, isolation.read_range);
  }
  const LockDuration duration =
      options_.rules.writes_stay_locked ? LockDuration::transaction : LockDuration::statement;
  const bool inserts = part.function == MicroFunction::append;
  return (inserts || acquire(id, rows, true, duration)) && acquire(id, range, true, duration);
}

bool Store::acquire(const TransactionId& id, const Lockable& item, bool exclusive,
                    LockDuration duration) {
  switch (duration) {
    case LockDuration::never:
      return true;
    case LockDuration::statement:  // short lock: the statement runs without yielding
      return locks_.is_free_for(id, item, exclusive);
    case LockDuration::transaction:
      return locks_.acquire(id, item, exclusive);
  }
  return false;
}

// Aborts the youngest transaction in a waits-for cycle, since it has done the least work. Returns
// true if there was a deadlock.
bool Store::resolve_deadlock() {
  const auto edges = locks_.edges();
  for (const auto& [waiter, holder] : edges) {
    if (!is_deadlock_victim(edges, waiter)) continue;
    abort(waiter, Status::deadlock);
    return true;
  }
  return false;
}

}  // namespace ordeal::protocols::isolation
