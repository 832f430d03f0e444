#pragma once

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/verify/certificate.hpp"
#include "checkers/verify/reference_model.hpp"

namespace ordeal::checkers {

/// Finds the operations that a sub-history (`certificate.part`) must also contain before it can
/// refute the full history: those that could explain one of its members.
///
/// For example, if c0 writes x=1 and c1 reads x -> 1, the read alone has no legal order, but this
/// proves nothing because the write is missing from the sub-history.
///
/// REQUIRES: the sub-history is not empty, and the constructor's arguments outlive this object.
class SubhistoryClosure {
 public:
  /// Uses process order alone if `is_sequential` is true, and real-time order otherwise.
  SubhistoryClosure(const History& history, const ReferenceModel& rules,
                    const Certificate& certificate, bool is_sequential);

  /// Returns the missing operations, sorted.
  std::vector<OperationId> missing() const;

  /// Returns the event by which `operation` had certainly taken effect, or `kNever` if it had not
  /// done so by the end of the sub-history.
  EventNumber end_of(const Operation& operation) const;

 private:
  using LockGroup = std::pair<ProcessId, std::size_t>;

  void find_lock_groups();
  bool is_needed(OperationId id) const;
  bool saw_some(const Operation& observer, const Operation& writer) const;
  bool writes(const Operation& operation, Value key, std::optional<Value> value) const;
  bool could_see(const Operation& observer, const Operation& writer) const;
  bool is_overwritten(const Operation& writer, const Operation& observer) const;

  const History& history_;
  const ReferenceModel& rules_;
  const std::vector<OperationId>& part_;
  EventNumber until_ = 0;
  std::vector<const Operation*> members_;
  std::set<KeyId> keys_;  // keys of the members
  // For locks: the group of each operation (see `find_lock_groups()`). `held_` has the members'
  // groups.
  std::vector<LockGroup> lock_group_of_;
  std::set<LockGroup> held_;
  std::set<Value> values_;    // values of the members, including list elements read
  EventNumber last_end_ = 0;  // operations invoked later cannot explain a member
};

}  // namespace ordeal::checkers
