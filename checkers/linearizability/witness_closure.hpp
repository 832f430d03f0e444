#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_spec.hpp"

namespace ordeal::checkers {

/// Computes which operations a subhistory must contain for its invalidity to imply that of the full
/// history. The condition is that every legal order of the full history remains legal when
/// restricted to the subhistory. The model declares the dependencies between operations (see
/// ValueDependencies).
///
/// For example, given write 1, write 1, write 2, read -> 1, a witness that contains the read must
/// contain both writes of 1. If they were certainly overwritten, it contains write 2 instead.
/// REQUIRES: all constructor arguments outlive this object.
class WitnessClosure {
 public:
  using Ids = std::vector<OperationId>;  ///< ascending

  WitnessClosure(const History& history, const ModelSpec& model, const Semantics& semantics,
                 std::span<const OperationId> ids, ObjectOrder order = ObjectOrder::real_time);

  /// Returns `members` plus their transitive dependencies. If `overwritten` is true, also includes
  /// sources that a member certainly overwrote. For a value with no source, includes the closest
  /// candidate writes, for use in the explanation.
  Ids closed(std::span<const OperationId> members, bool overwritten = false) const;
  /// Returns true if `members` depend on no other operations.
  /// REQUIRES: `members` is ascending.
  bool is_proof(std::span<const OperationId> members) const;

  /// Returns the members that can be removed individually. A group of mutually dependent operations
  /// is represented by its first member.
  Ids units_of(std::span<const OperationId> members) const;
  /// Returns `members` without `id` and its group of mutually dependent operations.
  Ids without(std::span<const OperationId> members, OperationId id) const;
  /// Returns true if a member depends on an update by `id`, or could if real time were ignored.
  bool is_needed(std::span<const OperationId> members, OperationId id) const;

  bool takes_part(OperationId id) const {
    return model_.part(op(id), semantics_) != Participation::none;
  }
  const ValueDependencies& uses(OperationId id) const;

  /// Returns the operations that may have supplied the value `need` to `observer`.
  Ids sources(OperationId observer, const ValueDependencies::Name& need) const;
  /// overwriter() returns the last-invoked write to `register_name` that certainly took effect
  /// before `observer` was invoked, or kNoOperationId. is_overwritten() returns true if `by`
  /// certainly took effect after `writer`.
  OperationId overwriter(OperationId observer, Value register_name) const;
  bool is_overwritten(OperationId writer, OperationId by) const;

 private:
  struct Change {
    KeyId object{};
    ValueDependencies::Name name;
    OperationId id = 0;
    friend auto operator<=>(const Change&, const Change&) = default;
  };

  const Operation& op(OperationId id) const { return history_.operation(id); }
  EventNumber end_of(OperationId id) const;
  bool is_grouped(OperationId id) const;
  std::span<const Change> changes_of(OperationId observer,
                                     const ValueDependencies::Name& need) const;
  std::vector<ValueDependencies::Name> parts_of(Value text) const;
  Ids needed_for(OperationId observer, const ValueDependencies::Name& need, bool overwritten) const;

  const History& history_;
  const ModelSpec& model_;
  const Semantics& semantics_;
  bool keeps_time_;
  std::map<OperationId, Value> held_;  // per lock operation: index of its critical section
  std::vector<Change> changes_;        // sorted; includes failed operations
  std::vector<Change> by_register_;    // the same without values, for overwritten models
  // Computed lazily.
  mutable std::map<OperationId, ValueDependencies> uses_;
  mutable std::vector<std::pair<std::string, Value>> written_texts_;  // sorted
};

}  // namespace ordeal::checkers
