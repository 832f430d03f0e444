#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/quota.hpp"
#include "checkers/options/semantics.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

/// The statement about a history that a certificate must prove.
struct VerdictClaim {
  std::string_view checker;  ///< e.g. "linearizable", "snapshot-isolation"
  std::string_view model;    ///< e.g. "register", "queue"
  Semantics switches;
  Verdict verdict = Verdict::valid;        ///< never `unknown`
  std::optional<std::int64_t> total = {};  ///< the bank's total balance, if configured
  Quota quota = {};                        ///< the parameters of a semaphore or a rate limit
};

/// Verifies a certificate that `history` is, or is not, linearizable, using only the history and
/// the definitions. The verifier shares no code with the checker's search, decision procedures,
/// shrinking, explanations or models (reference_model.hpp redefines the models).
///
/// For a valid verdict, it replays every order in O(n log n) time. Each operation that took effect
/// must appear exactly once, no operation that did not may appear, real-time order must be
/// respected, and each result must match the model.
///
/// For an invalid verdict, it tries all orders of the sub-history `certificate.part` and checks
/// that none is legal, and that no operation that could explain a member is missing. A
/// linearization of the full history would restrict to one of the sub-history, so the full history
/// has none either. For example, if c1 reads x -> 0 after c0's write x=1 has completed, the
/// certificate is {write, read}.
///
/// Returns `verified` only if the claim is proved, `refused` if the certificate does not prove it,
/// and `not_verified` if the sub-history has too many orders to try.
Verification verify_linearizability(const History& history, const VerdictClaim& claim,
                                    const Certificate& certificate);

/// A user-defined object model, described by callbacks because the verifier does not know its
/// operations.
struct CustomModel {
  /// Returns true if the given operations form a legal sequence from the initial state.
  std::function<bool(std::span<const OperationId>)> can_do;
  std::function<bool(OperationId)> must_happen;
  std::function<bool(OperationId)> may_happen;  ///< also true if `must_happen` is
  std::function<bool(OperationId)> changes;     ///< true if it may modify the object
};

/// Like `verify_linearizability()`, but for a user-defined model, which replays the orders itself.
/// The orders of a sub-history are tried one by one, and the sub-history must include every
/// relevant operation that may modify its objects.
Verification verify_custom_model(const History& history, const VerdictClaim& claim,
                                 const Certificate& certificate, const CustomModel& model);

/// Verifies a certificate for an isolation level, for transactions on lists or registers. The
/// outcomes are those of `verify_linearizability()`.
///
/// For a valid verdict, it replays a single order in O(n log n) time. Each transaction must read
/// the current state at one point (for serializable levels, the point at which it writes), and the
/// order must meet the level's constraints. For levels below consistent view, the order may be a
/// commit order in which no transaction misses a write that it depends on. That also takes O(n log
/// n) time, multiplied by the number of processes for causal consistency.
///
/// For an invalid verdict, the certificate is one of:
/// - a cycle that the level forbids, each edge of which is checked against the transactions' reads
///   and writes in O(n) time;
/// - a proof by cases, with such a cycle in each case;
/// - a non-cycle anomaly;
/// - if values repeat, a small set of transactions whose orders are all tried.
Verification verify_isolation(const History& history, const VerdictClaim& claim,
                              const Certificate& certificate);

/// Verifies a certificate for a session model of registers: sequential consistency, the causal
/// models, PRAM or a session guarantee. The outcomes are those of `verify_linearizability()`.
///
/// For a valid verdict, the certificate is one of:
/// - a single order that respects process order and explains every read, which proves all these
///   models;
/// - one order per process, which explains that process's reads and, for causal memory, causal
///   consistency and writes follow reads, respects the causal order;
/// - for causal convergence and causal consistency, a single causal order of all operations;
/// - for a session guarantee, no order: the definition is checked read by read.
///
/// Each order takes O(n log n) time to replay; a single causal order takes that times the number of
/// processes.
///
/// For an invalid verdict, it tries all orders of the sub-history that the model's definition
/// allows, and checks that none explains it. Process order and wr dependencies within the
/// sub-history are those of the full history, so the full history has no valid order either. Reads
/// whose source may lie outside the sub-history are ignored.
Verification verify_sessions(const History& history, const VerdictClaim& claim,
                             const Certificate& certificate);

/// Verifies a certificate for sequential consistency of objects of any model, considering all
/// objects together.
///
/// For a valid verdict, it replays a single order that respects process order, in O(n log n) time.
/// For an invalid verdict, it tries every such order of the sub-history and checks that none is
/// legal. Each omitted operation must be read-only, belong to another object, or write a register
/// value that no member observed.
Verification verify_sequential_consistency(const History& history, const VerdictClaim& claim,
                                           const Certificate& certificate);

/// Verifies a certificate for a workload checker: `unique-ids`, `write-skew`, `bank`, `counter`,
/// `long-fork`, `causal-reverse`, `sequential-inserts`, `atomic-commit`, `set`, `set-full`,
/// `queue`, `total-queue`, `semaphore`, `rate-limit`, `monotonic-ids`, `replicated-set`, `kafka`,
/// `mutex` or `convergence`. None of these needs a search.
///
/// For a valid verdict, the history must satisfy the workload's invariants. For an invalid verdict,
/// both the history and the sub-history must violate them. The sub-history is checked on its own,
/// except for the last three workloads, which use the full history as context.
Verification verify_workload(const History& history, const VerdictClaim& claim,
                             const Certificate& certificate);

/// Verifies a `Report::proof` by calling whichever function above matches the claim.
Verification verify_proof(const History& history, const VerdictClaim& claim,
                          const Certificate& proof);

/// Returns true if the verifier has its own definition of the object model `model`. For other
/// models, use `verify_custom_model()`.
bool has_reference_model(const History& history, std::string_view model);

/// Returns, sorted, the operations that `certificate.part` must also contain to prove anything:
/// those that could explain one of its members.
/// REQUIRES: the part is not empty, its ids are valid and, for linearizability, it has a single
/// key.
std::vector<OperationId> missing_from_subhistory(const History& history, const VerdictClaim& claim,
                                                 const Certificate& certificate);

}  // namespace ordeal::checkers
