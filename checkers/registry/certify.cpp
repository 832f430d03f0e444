#include "checkers/registry/certify.hpp"

#include "checkers/linearizability/proof.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {

Certification certify(const History& history, const CheckOptions& options, const Report& report) {
  HistoryChecker history_checker(history, options);
  return certify(history_checker, report);
}

Certification certify(HistoryChecker& history_checker, const Report& report) {
  constexpr auto kUnproved = Verification::Outcome::not_verified;
  if (report.verdict == Verdict::unknown) return {{}, {kUnproved, "there is no verdict"}};
  CheckOptions options = history_checker.options();
  std::shared_ptr<const Certificate> proof = report.proof;
  if (proof == nullptr && !options.keep_order) {
    options.keep_order = true;
    options.model = report.model;
    proof = history_checker.check(*find_checker(report.checker), options).proof;
  }
  if (proof == nullptr) return {{}, {kUnproved, "no proof was found"}};
  const History& history = history_checker.history();
  VerdictClaim claim{report.checker, report.model,  options.semantics,
                     report.verdict, options.total, options.quota};
  claim.switches.values = &history.values();
  // The verifier has no built-in semantics for the operations of a user-defined model.
  const bool is_own = proof->is_of_objects && !has_reference_model(history, claim.model);
  return {*proof, is_own ? verify_by_model(history, claim, *proof, *find_model(claim.model))
                         : verify_proof(history, claim, *proof)};
}

}  // namespace ordeal::checkers
