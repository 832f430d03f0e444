#include "checkers/verify/plain_order.hpp"
#include "checkers/verify/plain_workloads.hpp"
#include "checkers/verify/verify_sessions.hpp"

namespace ordeal::checkers {
namespace {

// A workload's reference implementation. Exactly one function is set: `evaluate` checks any
// history, and `is_broken` checks a sub-history in the context of the full history.
struct PlainWorkload {
  std::string_view checker;
  CheckOutcome (*evaluate)(const History& history, const Claim& claim) = nullptr;
  bool (*is_broken)(const History& history, const Claim& claim, const Members& members) = nullptr;
};
constexpr PlainWorkload kWorkloads[] = {{"unique-ids", &reference_check_unique_ids},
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
                                        {"kafka", nullptr, &are_logs_broken},
                                        {"mutex", nullptr, &are_locks_broken},
                                        {"convergence", nullptr, &has_diverged}};

const PlainWorkload* plain_workload(std::string_view checker) {
  const auto row = std::ranges::find(kWorkloads, checker, &PlainWorkload::checker);
  return row == std::end(kWorkloads) ? nullptr : row;
}

CheckOutcome check_outcome_of(const PlainWorkload& workload, const History& history,
                              const Claim& claim, const std::vector<OperationId>* part) {
  if (workload.evaluate != nullptr) {
    return workload.evaluate(part == nullptr ? history : history.select(*part), claim);
  }
  Members members(history.operations().size(), part == nullptr);
  for (std::size_t i = 0; part != nullptr && i < part->size(); ++i) members[(*part)[i]] = true;
  return broken_if(workload.is_broken(history, claim, members));
}

}  // namespace

Verification verify_proof(const History& history, const Claim& claim, const Certificate& proof) {
  if (claim.checker == "linearizable") return verify_linearizability(history, claim, proof);
  if (proof.is_of_objects) return verify_sequential_consistency(history, claim, proof);
  if (plain_workload(claim.checker) != nullptr) return verify_workload(history, claim, proof);
  if (plain_model(claim.checker)) return verify_sessions(history, claim, proof);
  return verify_isolation(history, claim, proof);
}

Verification verify_workload(const History& history, const Claim& claim,
                             const Certificate& certificate) {
  const PlainWorkload* workload = plain_workload(claim.checker);
  if (workload == nullptr) return refused("nothing is known of that workload");
  if (claim.verdict == Verdict::kUnknown) return refused("it proves nothing");
  const CheckOutcome whole = check_outcome_of(*workload, history, claim, nullptr);
  if (claim.verdict == Verdict::kValid) {
    if (whole != CheckOutcome::kKept) return refused("by its definition it is not valid");
    return verified_unless(std::nullopt);
  }
  if (auto problem = problem_with_members(history, certificate.part)) return refused(*problem);
  if (whole != CheckOutcome::kBroken) return refused("by its definition it is not invalid");
  if (check_outcome_of(*workload, history, claim, &certificate.part) != CheckOutcome::kBroken) {
    return refused("nothing is wrong with the part alone");
  }
  return verified_unless(std::nullopt);
}

}  // namespace ordeal::checkers
