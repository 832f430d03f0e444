#pragma once

#include <span>
#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/linearizability/witness_closure.hpp"

namespace ordeal::checkers {

// Operations that are known to be invalid, and where.
struct ObjectViolation {
  std::span<const OperationId> ids;  // ascending: all of the object, or of all objects
  // A part of them that is invalid once it is closed. If the model does not tell which operations
  // need which, the part must have all that its members need.
  std::vector<OperationId> suspects;
  ObjectOrder order = ObjectOrder::kRealTime;
  // For such a model: the suspects are what was invoked before this event, and no order of them
  // gets past the completions up to it. The same then holds of the witness. (A later completion may
  // be impossible only because its source was invoked after the end and left out.)
  EventNumber end = kNever;
};

// Fills report.witness with a small part that is invalid by itself *and proves that the whole is*:
// it has all that its members need (WitnessClosure). This is the only place where witnesses of
// objects are made small, for linearizability and for sequential consistency.
//   write 1, write 2, write 3, read -> 1, one after the other: {write 1, write 3, read} is enough.
//
// Promises: if report.witness_is_minimal, the rest is valid without any one member and what needs
// it, unless another member depends on that one. Bound: a tenth of options.steps_max, but at least
// a million steps. Without options.shrink the suspects are only closed.
void shrink_witness(const History& history, const ModelRow& model, const CheckOptions& options,
                    const ObjectViolation& violation, Report& report);

}  // namespace ordeal::checkers
