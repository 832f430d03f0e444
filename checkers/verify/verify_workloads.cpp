#include "checkers/verify/order_checks.hpp"
#include "checkers/verify/reference_workloads.hpp"
#include "checkers/verify/verify_sessions.hpp"

namespace ordeal::checkers {
namespace {

// A workload's reference implementation. Exactly one function is set: `evaluate` checks any
// history, and `is_broken` checks a sub-history in the context of the full history.
struct ReferenceWorkload {
  std::string_view checker;
  CheckOutcome (*evaluate)(const History& history, const VerdictClaim& claim) = nullptr;
  bool (*is_broken)(const History& history, const VerdictClaim& claim,
                    const Members& members) = nullptr;
};
constexpr ReferenceWorkload kWorkloads[] = {
    {"unique-ids", &reference_check_unique_ids},
    {"echo", &reference_check_echo},
    {"write-skew", &reference_check_write_skew},
    {"bank", &reference_check_bank},
    {"counter", &reference_check_counter},
    {"long-fork", &reference_check_long_fork},
    {"causal-reverse", &reference_check_causal_reverse},
    {"sequential-inserts", &reference_check_sequential_inserts},
    {"atomic-commit", &reference_check_atomic_commit},
    {"set", &reference_check_set},
    {"set-full", &reference_check_set},
    {"queue", &reference_check_queue},
    {"total-queue", &reference_check_queue},
    {"semaphore", &reference_check_semaphore},
    {"rate-limit", &reference_check_rate_limit},
    {"monotonic-ids", &reference_check_monotonic_ids},
    {"replicated-set", &reference_check_replicated_set},
    {"kafka", nullptr, &has_kafka_violation},
    {"watch", nullptr, &has_watch_violation},
    {"lease", nullptr, &has_lease_violation},
    {"saga", nullptr, &has_saga_violation},
    {"mutex", nullptr, &has_lock_violation},
    {"eventual-consistency", nullptr, &has_eventual_consistency_violation},
    {"convergence", nullptr, &has_diverged}};

const ReferenceWorkload* find_reference_workload(std::string_view checker) {
  const auto found = std::ranges::find(kWorkloads, checker, &ReferenceWorkload::checker);
  return found == std::end(kWorkloads) ? nullptr : found;
}

CheckOutcome check_outcome_of(const ReferenceWorkload& workload, const History& history,
                              const VerdictClaim& claim, const std::vector<OperationId>* part) {
  if (workload.evaluate != nullptr) {
    return workload.evaluate(part == nullptr ? history : history.select(*part), claim);
  }
  Members members(history.operations().size(), part == nullptr);
  for (std::size_t i = 0; part != nullptr && i < part->size(); ++i) members[(*part)[i]] = true;
  return violated_if(workload.is_broken(history, claim, members));
}

}  // namespace

Verification verify_proof(const History& history, const VerdictClaim& claim,
                          const Certificate& proof) {
  if (claim.checker == "linearizable") return verify_linearizability(history, claim, proof);
  if (proof.is_of_objects) return verify_sequential_consistency(history, claim, proof);
  if (find_reference_workload(claim.checker) != nullptr)
    return verify_workload(history, claim, proof);
  if (find_session_model(claim.checker)) return verify_sessions(history, claim, proof);
  return verify_isolation(history, claim, proof);
}

Verification verify_workload(const History& history, const VerdictClaim& claim,
                             const Certificate& certificate) {
  const ReferenceWorkload* workload = find_reference_workload(claim.checker);
  if (workload == nullptr) return refused("the verifier does not know this workload");
  if (claim.verdict == Verdict::unknown)
    return refused("the certificate does not support the verdict");
  const CheckOutcome full = check_outcome_of(*workload, history, claim, nullptr);
  if (claim.verdict == Verdict::valid) {
    if (full != CheckOutcome::satisfied)
      return refused("the reference checker does not find the history valid");
    return verified_unless(std::nullopt);
  }
  if (auto problem = check_members(history, certificate.part)) return refused(*problem);
  if (full != CheckOutcome::violated) return refused("the reference checker finds no violation");
  if (check_outcome_of(*workload, history, claim, &certificate.part) != CheckOutcome::violated) {
    return refused("the subhistory alone has no violation");
  }
  return verified_unless(std::nullopt);
}

}  // namespace ordeal::checkers
