#include "checkers/verify/verify_isolation.hpp"

#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {
namespace {

Verification verified(const History& history, const VerdictClaim& claim,
                      const Certificate& certificate) {
  const ReferenceLevel* level = find_reference_level(claim.checker);
  if (level == nullptr) return refused("unknown isolation level");
  const bool are_lists = claim.model == "list-append";
  if (!are_lists && claim.model != "rw-register")
    return refused("the verifier does not know this model");
  using enum AccessTable::Kind;
  const AccessTable txns(history, claim.switches, are_lists ? list_transactions : transactions);
  if (!txns.has_supported_operations()) return refused("not all operations are transactions");
  if (claim.verdict == Verdict::valid) {
    if (certificate.is_commit_order) return verify_commit_order(txns, *level, certificate);
    return verified_unless(check_transaction_order(txns, *level, certificate));
  }
  if (claim.verdict != Verdict::invalid)
    return refused("the certificate does not support the verdict");
  if (!certificate.part.empty()) return verify_no_order(txns, *level, certificate.part);
  if (!certificate.cases.empty()) {
    return verified_unless(check_case_analysis(txns, *level, certificate));
  }
  if (certificate.cycle.empty()) {
    return verified_unless(check_anomaly_certificate(txns, *level, certificate));
  }
  return verified_unless(
      check_cycle_certificate(txns, *level, certificate.cycle, certificate.evidence, {}));
}

}  // namespace

Verification verify_isolation(const History& history, const VerdictClaim& claim,
                              const Certificate& certificate) {
  Verification verification = verified(history, claim, certificate);
  // Assumptions about keys are not verified: an order may violate them, and a cycle may depend on
  // them. Only a violation that is proved without them counts as verified.
  const bool assumes =
      claim.model == "rw-register" && (claim.switches.sequential_keys == KeyAssumption::yes ||
                                       claim.switches.linearizable_keys == KeyAssumption::yes);
  const bool is_proved =
      claim.verdict == Verdict::invalid && verification.outcome == Verification::Outcome::verified;
  return assumes && !is_proved ? not_verified("per-key ordering assumptions are not verified")
                               : verification;
}

}  // namespace ordeal::checkers
