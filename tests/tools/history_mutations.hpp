#pragma once
// Provides building blocks for mutations (`Mutation`), which copy a history with one thing changed.

#include <functional>
#include <optional>
#include <vector>

#include "tests/tools/simulated_histories.hpp"

namespace ordeal::tools::simulated {

using checkers::CompletionEvent;
using checkers::Function;
using checkers::Operation;
using checkers::OperationId;
using checkers::Value;
using checkers::ValuePool;

/// A mutated history, or nullopt if the mutation does not apply.
using Mutated = std::optional<History>;
// Maps an operation's output to its replacement. Values belong to the given pool.
using Rewrite = std::function<Value(ValuePool&, Value)>;

/// A value that no workload writes.
inline constexpr std::int64_t kValueNeverWritten = 987'654'321;

/// Returns a copy of `good`, calling `change` on each completion so that it can modify it.
History with_completions(
    const History& good,
    const std::function<void(ValuePool&, OperationId, CompletionEvent&)>& change);
/// Returns a copy of `good` with `rewrite` applied to the output of operation `changed`.
History with_output(const History& good, OperationId changed, const Rewrite& rewrite);
/// Returns a copy of `good` in which operation `changed` failed, although others observed its
/// effect.
History failed(const History& good, OperationId changed);

/// Returns a random operation that satisfies `fits`, or nullopt if there is none.
std::optional<OperationId> random_operation(const History& history, Splitmix& rng,
                                            const std::function<bool(const Operation&)>& fits);
bool any_operation(const History& history, const std::function<bool(const Operation&)>& fits);
bool precedes(const Operation& a, const Operation& b);
/// Returns the elements of `list`. Empty if the value is not a list.
std::vector<Value> elements(const ValuePool& pool, Value list);

/// Returns the mutations of transactional histories.
std::vector<Mutation> transaction_mutations();

}  // namespace ordeal::tools::simulated
