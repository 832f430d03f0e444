#pragma once

#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_row.hpp"
#include "checkers/verdict.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {

// The proof of a verdict on objects, of linearizability or of sequential consistency.
//   write 1, read -> 0: invalid; the part {write, read} has no order, and lacks nothing.

// Fills report.proof, if options.keep_order asks for it. A valid verdict is proved by `orders`; an
// invalid one by the witness, with all else that could explain a member.
void attach_proof(const History& history, const ModelRow& model, const CheckOptions& options,
                  ObjectOrder order, std::vector<std::vector<OperationId>> orders, Report& report);

// Verifies such a proof with a model that the verifier does not know. The model itself replays the
// orders, so the answer relies on the model, but on nothing else that found the verdict.
Verification verify_by_model(const History& history, const Claim& claim,
                             const Certificate& certificate, const ModelRow& model);

}  // namespace ordeal::checkers
