// Implements lock acquisition and deadlock resolution. Locks keep transactions away from
// uncommitted data. The isolation levels differ in how long read locks are held (Berenson et al.
// 1995, table 2).
#include "protocols/isolation/facts.hpp"
#include "protocols/isolation/store.hpp"

namespace ordeal::protocols::isolation {

// Tries to acquire the locks for `part`, breaking any deadlock. Returns true if the transaction may
// proceed or has been aborted, and false if it must wait.
bool Store::lock(const TransactionId& id, const MicroOperation& part) {
  while (find(id) != nullptr && !acquire(id, part)) {
    if (options_.rules.circles_are_broken && break_a_circle()) continue;
    node_.note(Blocked{id});
    return false;
  }
  return true;
}

// A read locks the existing rows (item lock) and the range that it scanned (predicate lock). An
// append inserts a row without changing existing rows, so it conflicts with readers only through
// the range lock. Any other write replaces the key's entire contents and needs both locks.
bool Store::acquire(const TransactionId& id, const MicroOperation& part) {
  const Isolation& isolation = options_.isolation;
  if (isolation.view != View::in_place) return true;
  const Lockable rows{part.key, Span::rows};
  const Lockable range{part.key, Span::range};
  if (part.function == MicroFunction::read) {
    return acquire(id, rows, false, isolation.read_rows) &&
           acquire(id, range, false, isolation.read_range);
  }
  const Held held = options_.rules.writes_stay_locked ? Held::to_the_end : Held::for_a_moment;
  const bool inserts = part.function == MicroFunction::append;
  return (inserts || acquire(id, rows, true, held)) && acquire(id, range, true, held);
}

bool Store::acquire(const TransactionId& id, const Lockable& item, bool exclusive, Held held) {
  switch (held) {
    case Held::never:
      return true;
    case Held::for_a_moment:  // short lock: the statement runs without yielding
      return locks_.is_free_for(id, item, exclusive);
    case Held::to_the_end:
      return locks_.acquire(id, item, exclusive);
  }
  return false;
}

// Aborts the youngest transaction in a waits-for cycle, since it has done the least work. Returns
// true if there was a deadlock.
bool Store::break_a_circle() {
  const auto edges = locks_.edges();
  for (const auto& [waiter, holder] : edges) {
    if (!is_youngest_in_a_circle(edges, waiter)) continue;
    abort(waiter, Status::deadlock);
    return true;
  }
  return false;
}

}  // namespace ordeal::protocols::isolation
