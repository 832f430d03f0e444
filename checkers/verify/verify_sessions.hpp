#pragma once

#include <optional>
#include <string_view>

#include "checkers/verify/access_table.hpp"

namespace ordeal::checkers {

/// The verifier's own enumeration of the session models. The four session guarantees come first.
enum class ReferenceSessionModel {
  read_your_writes,
  monotonic_reads,
  monotonic_writes,
  writes_follow_reads,
  causal,
  causal_convergence,
  causal_memory,
  pram,
  sequential,
};
/// Returns the model for the checker name `checker`, or nullopt if it is not a session model.
std::optional<ReferenceSessionModel> find_session_model(std::string_view checker);
constexpr bool is_guarantee(ReferenceSessionModel model) {
  return model < ReferenceSessionModel::causal;
}

/// Checks a certificate of a valid verdict that consists of a single order of all operations, or
/// one order per process, that explains the reads.
MaybeError check_session_orders(const AccessTable& steps, ReferenceSessionModel model,
                                const Certificate& certificate);
/// Checks a certificate that consists of one causal order, for causal convergence and causal
/// consistency.
MaybeError check_causal_order(const AccessTable& steps, ReferenceSessionModel model,
                              const Certificate& certificate);
/// Checks a session guarantee directly against its definition. Returns a message that names the
/// violating operation, if there is one.
MaybeError check_session_guarantee(const AccessTable& steps, ReferenceSessionModel model);

/// `subhistory_satisfies()` is used for invalid verdicts. It returns whether some order explains a
/// sub-history that has been extracted as a history of its own, or nullopt if there are too many
/// orders to try.
/// REQUIRES: the sub-history has at most `kSessionSubhistoryMax` operations.
inline constexpr std::size_t kSessionSubhistoryMax = 64;
std::optional<bool> subhistory_satisfies(const AccessTable& steps, ReferenceSessionModel model);

}  // namespace ordeal::checkers
