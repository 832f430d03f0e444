#pragma once

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

/// Checks linearizability (Herlihy and Wing 1990) one key at a time. By locality (their Theorem 1),
/// a history is linearizable if and only if the subhistory of every key is.
///   c0: write x=1          c1: read x -> 0, invoked after the write completed
/// This example is invalid because the write must precede the read. The witness is {write, read}.
///
/// An ok operation took effect between its invocation and its completion. An operation that ended
/// in info or never completed took effect at any time after its invocation, or not at all. A failed
/// operation had no effect, unless Semantics says otherwise. `options` limits the budget per key,
/// and a key that exceeds it gets the verdict unknown.
///
/// The object model is `options.model` or, if that is empty, the first model that supports every
/// function in the history.
Report check_linearizable(const History& history, const CheckOptions& options);

/// As above, with a user-defined model:
///   check_linearizable(history, options,
///                      make_model_spec<Counter>("counter", "counts", kFunctions))
Report check_linearizable(const History& history, const CheckOptions& options,
                          const ModelSpec& model);

}  // namespace ordeal::checkers
