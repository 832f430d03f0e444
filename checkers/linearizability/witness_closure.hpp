#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_row.hpp"

namespace ordeal::checkers {

// Which operations a part of a history must contain to prove something about the whole: every legal
// order of the whole, restricted to the part, has to be legal. The model tells which operation
// needs which (Uses).
//   write 1, write 1, write 2, read -> 1: a witness with the read has both writes of 1, unless they
//   were certainly overwritten; then it has the write of 2.
// Requires: all arguments outlive this.
class WitnessClosure {
 public:
  using Ids = std::vector<OperationId>;  // ascending

  WitnessClosure(const History& history, const ModelRow& model, const Semantics& semantics,
                 std::span<const OperationId> ids, ObjectOrder order = ObjectOrder::kRealTime);

  // Adds all that the members need. With `overwritten`, also the sources that a member certainly
  // overwrote. A value that has no source brings the writes that come closest, for the explanation.
  Ids closed(std::span<const OperationId> members, bool overwritten = false) const;
  // Whether the members need no others. Requires: ascending.
  bool is_proof(std::span<const OperationId> members) const;

  // The members that can be left out one by one: of those that need each other, only the first.
  Ids units_of(std::span<const OperationId> members) const;
  // What is left without an operation and those that need each other with it.
  Ids without(std::span<const OperationId> members, OperationId id) const;
  // Whether a member depends on what `id` changes, or may do so if real time is ignored.
  bool is_needed(std::span<const OperationId> members, OperationId id) const;

  bool takes_part(OperationId id) const { return model_.part(op(id), semantics_) != Part::kNone; }
  const Uses& uses(OperationId id) const;

  // The operations that the observer may depend on for a value that it needs.
  Ids sources(OperationId observer, const Uses::Name& need) const;
  // The latest to begin of the certain writes to a register before the observer began, or kNobody;
  // and whether it came certainly after another write.
  OperationId overwriter(OperationId observer, Value place) const;
  bool is_overwritten(OperationId writer, OperationId by) const;

 private:
  struct Change {
    KeyId object{};
    Uses::Name name;
    OperationId id = 0;
    friend auto operator<=>(const Change&, const Change&) = default;
  };

  const Operation& op(OperationId id) const { return history_.operation(id); }
  EventNumber end_of(OperationId id) const;
  bool is_grouped(OperationId id) const;
  std::span<const Change> changes_of(OperationId observer, const Uses::Name& need) const;
  std::vector<Uses::Name> parts_of(Value text) const;
  Ids needed_for(OperationId observer, const Uses::Name& need, bool overwritten) const;

  const History& history_;
  const ModelRow& model_;
  const Semantics& semantics_;
  bool keeps_time_;
  std::map<OperationId, Value> held_;  // by operation on a lock: which time it was held
  std::vector<Change> changes_;        // ascending; those of failed operations too
  std::vector<Change> by_place_;       // the same without values, if they are written over
  // These two are filled when they are first asked for.
  mutable std::map<OperationId, Uses> uses_;
  mutable std::vector<std::pair<std::string, Value>> written_texts_;  // ascending
};

}  // namespace ordeal::checkers
