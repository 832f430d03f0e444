#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "checkers/history/occurrence.hpp"
#include "checkers/sessions/session_table.hpp"
#include "checkers/sessions/sessions.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

// This header declares one decision procedure ("decider") per session consistency model. A decider
// checks a `SessionTable`, in which every read has exactly one source. The operations of a reported
// violation are sufficient to show it, provided that they took effect.

struct SessionQuery;

/// The result of a decider.
struct SessionResult {
  std::optional<Occurrence> violation = {};
  bool is_undecided = false;  ///< the step budget ran out
  std::uint64_t steps = 0;    ///< steps used beyond one visit to each node
  /// Set if the model holds and `options.keep_order` is true, unless the certificate would be too
  /// long.
  std::optional<Certificate> proof = {};
};

/// The model to check, its decider and the options for the check.
struct SessionQuery {
  SessionModel model;
  std::string_view checker;
  std::string_view code;  ///< anomaly code to report for a violation
  SessionResult (*decide)(const SessionTable& table, const SessionQuery& query);
  bool is_hard = false;  ///< deciding is much slower than one pass over the operations
  CheckOptions options = {};
  bool needs_explanation = true;  ///< false if the explanation of a violation will not be used
};

/// Decides one of the four session guarantees, selected by `query.model`.
SessionResult decide_guarantee(const SessionTable& table, const SessionQuery& query);
SessionResult decide_causal(const SessionTable& table, const SessionQuery& query);
SessionResult decide_causal_convergence(const SessionTable& table, const SessionQuery& query);
/// Decides PRAM or causal memory, selected by `query.model`.
SessionResult decide_reader_orders(const SessionTable& table, const SessionQuery& query);
SessionResult decide_sequential(const SessionTable& table, const SessionQuery& query);

}  // namespace ordeal::checkers
