#pragma once

#include <optional>
#include <string_view>

#include "checkers/verify/plain_steps.hpp"

namespace ordeal::checkers {

// The verifier's own enumeration of the session models. The four session guarantees come first.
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
// Returns the model for the checker name `checker`, or nullopt if it is not a session model.
std::optional<PlainModel> plain_model(std::string_view checker);
constexpr bool is_guarantee(PlainModel model) { return model < PlainModel::kCausal; }

// Checks a certificate of a valid verdict that consists of a single order of all operations, or one
// order per process, that explains the reads.
Problem problem_with_session_orders(const PlainSteps& steps, PlainModel model,
                                    const Certificate& certificate);
// Checks a certificate that consists of one causal order, for causal convergence and causal
// consistency.
Problem problem_with_causal_order(const PlainSteps& steps, PlainModel model,
                                  const Certificate& certificate);
// Checks a session guarantee directly against its definition. Returns a message that names the
// violating operation, if there is one.
Problem problem_with_guarantee(const PlainSteps& steps, PlainModel model);

// `is_part_of_model()` is used for invalid verdicts. It returns whether some order explains a
// sub-history that has been extracted as a history of its own, or nullopt if there are too many
// orders to try.
// REQUIRES: the sub-history has at most `kSessionPartMax` operations.
inline constexpr std::size_t kSessionPartMax = 64;
std::optional<bool> is_part_of_model(const PlainSteps& steps, PlainModel model);

}  // namespace ordeal::checkers
