#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {

/// Whether a history satisfies a workload's invariants. `undetermined` means that the history does
/// not determine this.
enum class CheckOutcome : std::uint8_t { satisfied, undetermined, violated };

/// By operation: true if it belongs to the sub-history named by a certificate.
using Members = std::vector<bool>;

/// The verifier's reference implementations of the workload checkers, independent of the checkers
/// themselves. Each examines the whole history in the simplest possible way.
/// REQUIRES: the checker of the same name accepted the history as input.
CheckOutcome reference_check_unique_ids(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_echo(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_write_skew(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_atomic_commit(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_long_fork(const History& history, const VerdictClaim& claim);
/// These are defined in reference_rows.cpp, reference_bank.cpp, reference_amounts.cpp,
/// reference_collections.cpp and reference_queues.cpp.
CheckOutcome reference_check_causal_reverse(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_sequential_inserts(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_bank(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_counter(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_set(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_queue(const History& history, const VerdictClaim& claim);
/// These are defined in reference_limits.cpp and reference_replicated_set.cpp.
CheckOutcome reference_check_semaphore(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_rate_limit(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_monotonic_ids(const History& history, const VerdictClaim& claim);
CheckOutcome reference_check_replicated_set(const History& history, const VerdictClaim& claim);

/// Reference implementations for the workloads whose witnesses need the rest of the history as
/// context: Kafka-style logs, watches, leases, sagas, locks and replica convergence. Each returns
/// true if `members` exhibits a violation, and has its own source file.
bool has_kafka_violation(const History& history, const VerdictClaim& claim, const Members& members);
bool has_watch_violation(const History& history, const VerdictClaim& claim, const Members& members);
bool has_lease_violation(const History& history, const VerdictClaim& claim, const Members& members);
bool has_saga_violation(const History& history, const VerdictClaim& claim, const Members& members);
bool has_lock_violation(const History& history, const VerdictClaim& claim, const Members& members);
bool has_diverged(const History& history, const VerdictClaim& claim, const Members& members);
bool has_eventual_consistency_violation(const History& history, const VerdictClaim& claim,
                                        const Members& members);

inline bool is_called(const History& history, const Operation& operation, std::string_view name) {
  return history.function_name(operation.function) == name;
}
inline bool may_have_happened(const Operation& operation, const VerdictClaim& claim) {
  return !operation.is_fail() || claim.switches.fail == FailMeaning::in_doubt;
}
inline std::span<const Value> elements_in(const History& history, Value list) {
  return list.is_list() ? history.values().elements_of(list) : std::span<const Value>();
}
constexpr CheckOutcome violated_if(bool is_broken) {
  return is_broken ? CheckOutcome::violated : CheckOutcome::satisfied;
}

}  // namespace ordeal::checkers
