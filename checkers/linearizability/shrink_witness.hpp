#pragma once

#include <span>
#include <vector>

#include "checkers/linearizability/witness_closure.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

/// A set of operations known to be invalid, and the location of the violation within it.
struct ObjectViolation {
  std::span<const OperationId> ids;  ///< ascending; all operations on the object(s)
  /// A subset whose dependency closure is invalid. If the model does not declare dependencies, the
  /// subset must already be closed.
  std::vector<OperationId> suspects;
  ObjectOrder order = ObjectOrder::real_time;
  /// Used for models that do not declare dependencies. The suspects are the operations invoked
  /// before this event, and no order of them gets past the completions up to it. The witness must
  /// preserve that property, because a later completion may be impossible merely because its source
  /// was invoked after `end` and omitted.
  EventNumber end = kNever;
};

/// Sets report.witness to a small subhistory that is invalid on its own and also proves the full
/// history invalid, because it contains all dependencies of its members (see WitnessClosure). All
/// witnesses for linearizability and sequential consistency are minimized here. For example, for
/// the sequence write 1, write 2, write 3, read -> 1, the witness {write 1, write 3, read}
/// suffices.
///
/// If report.witness_is_minimal is set, removing any one member together with the operations tied
/// to it makes the rest valid, unless another member depends on the removed one. The budget is a
/// tenth of options.steps_max, but at least a million steps. If options.shrink is false, the
/// witness is just the closure of the suspects.
void shrink_witness(const History& history, const ModelSpec& model, const CheckOptions& options,
                    const ObjectViolation& violation, Report& report);

}  // namespace ordeal::checkers
