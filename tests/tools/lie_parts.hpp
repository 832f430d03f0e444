#pragma once
// Provides building blocks for mutations (`Lie`), which copy a history with one thing changed.

#include <functional>
#include <optional>
#include <vector>

#include "tests/tools/simulated_histories.hpp"

namespace ordeal::tools::simulated {

using checkers::Conclusion;
using checkers::Function;
using checkers::Operation;
using checkers::OperationId;
using checkers::Value;
using checkers::ValuePool;

/// A mutated history, or nullopt if the mutation does not apply.
using Forged = std::optional<History>;
// Maps an operation's output to its replacement. Values belong to the given pool.
using Rewrite = std::function<Value(ValuePool&, Value)>;

/// A value that no workload writes.
inline constexpr std::int64_t kValueNeverWritten = 987'654'321;

/// Returns a copy of `good`, calling `change` on each completion so that it can modify it.
History retold(const History& good,
               const std::function<void(ValuePool&, OperationId, Conclusion&)>& change);
/// Returns a copy of `good` with `rewrite` applied to the output of operation `changed`.
History with_output(const History& good, OperationId changed, const Rewrite& rewrite);
/// Returns a copy of `good` in which operation `changed` failed, although others observed its
/// effect.
History failed(const History& good, OperationId changed);

/// Returns a random operation that satisfies `fits`, or nullopt if there is none.
std::optional<OperationId> any_of_them(const History& history, Splitmix& rng,
                                       const std::function<bool(const Operation&)>& fits);
bool some(const History& history, const std::function<bool(const Operation&)>& fits);
bool precedes(const Operation& a, const Operation& b);
/// Returns the elements of `list`. Empty if the value is not a list.
std::vector<Value> elements(const ValuePool& pool, Value list);

/// Returns the mutations of transactional histories.
std::vector<Lie> transaction_lies();

}  // namespace ordeal::tools::simulated
