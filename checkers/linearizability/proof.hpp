#pragma once

#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/options/check_options.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {

// Builds certificates for linearizability and sequential consistency verdicts. For example, for
// write 1 followed by read -> 0, the certificate is the subhistory {write, read}: it has no legal
// order and omits nothing that could explain the read.

/// Sets report.proof if options.keep_order is true. A valid verdict is proved by `orders`. An
/// invalid verdict is proved by the witness plus every other operation that could explain one of
/// its members.
void attach_proof(const History& history, const ModelSpec& model, const CheckOptions& options,
                  ObjectOrder order, std::vector<std::vector<OperationId>> orders, Report& report);

/// Verifies a certificate for a model that the verifier does not implement. The orders are replayed
/// on the model itself, so the result trusts the model but no other code that produced the verdict.
Verification verify_by_model(const History& history, const VerdictClaim& claim,
                             const Certificate& certificate, const ModelSpec& model);

}  // namespace ordeal::checkers
