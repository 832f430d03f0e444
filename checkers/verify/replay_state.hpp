#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checkers/verify/access_table.hpp"

namespace ordeal::checkers {

struct HashOfValue {
  std::size_t operator()(Value value) const { return static_cast<std::size_t>(value.hash()); }
};

/// The contents of all registers or lists at one point of a replay: for each key, the latest value
/// or the whole list.
class ReplayState {
 public:
  /// REQUIRES: `steps` outlives this object.
  explicit ReplayState(const AccessTable& steps) : steps_(steps) {}

  void write(const KeyAccess& step);
  /// Returns true if this state and the operation's own writes explain all reads of operation `id`.
  bool explains(OperationId id) const;
  bool has(Value key) const { return held_.contains(key); }
  std::vector<Value>& held(Value key) { return held_[key]; }

 private:
  bool explains(const KeyAccess& read, std::span<const KeyAccess> before) const;

  const AccessTable& steps_;
  std::unordered_map<Value, std::vector<Value>, HashOfValue> held_;  // never iterated
};

/// Returns true if two reads of a key observed the same version, ignoring the reader's own appends.
/// Nil counts as the initial value.
bool observe_same_version(const AccessTable& steps, const KeyAccess& left, const KeyAccess& right);
/// Returns true if the transaction has two external reads of a key that differ (a non-repeatable
/// read).
bool has_non_repeatable_read(const AccessTable& steps, OperationId id);
/// Returns true if the transaction has a non-repeatable read or misses its own write.
bool contradicts_itself(const AccessTable& steps, OperationId id);
/// Checks that no transaction in `order` misses its own write and, if `requires_repeatable_reads`
/// is true, that none has a non-repeatable read.
MaybeError check_internal_consistency(const AccessTable& steps,
                                      const std::vector<OperationId>& order,
                                      bool requires_repeatable_reads);
/// Checks that every list that was read is a prefix of the list produced by the appends in `order`.
MaybeError check_list_prefixes(const AccessTable& steps, const std::vector<OperationId>& order);

}  // namespace ordeal::checkers
