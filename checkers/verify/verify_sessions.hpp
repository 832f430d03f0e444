#pragma once

#include <optional>
#include <string_view>

#include "checkers/verify/plain_steps.hpp"

namespace ordeal::checkers {

// The session models, for the verifier alone. The four guarantees come first.
enum class PlainModel {
  kReadYourWrites,
  kMonotonicReads,
  kMonotonicWrites,
  kWritesFollowReads,
  kCausal,
  kCausalConvergence,
  kCausalMemory,
  kPram,
  kSequential,
};
// The model that a claim names; nullopt if it names something else.
std::optional<PlainModel> plain_model(std::string_view checker);
constexpr bool is_guarantee(PlainModel model) { return model < PlainModel::kCausal; }

// The verifiers of a session model's certificates. Valid: one order of all operations, or one for
// each process, that explains the reads.
Problem problem_with_session_orders(const PlainSteps& steps, PlainModel model,
                                    const Certificate& certificate);
// Or one that keeps the causal order, for causal convergence and causal consistency.
Problem problem_with_causal_order(const PlainSteps& steps, PlainModel model,
                                  const Certificate& certificate);
// Or the definition of a session guarantee: what breaks it.
Problem problem_with_guarantee(const PlainSteps& steps, PlainModel model);

// Invalid: whether some order explains a part of a history, which has become one of its own;
// nullopt if there are too many to try. Requires: at most kSessionPartMax operations.
inline constexpr std::size_t kSessionPartMax = 64;
std::optional<bool> is_part_of_model(const PlainSteps& steps, PlainModel model);

}  // namespace ordeal::checkers
