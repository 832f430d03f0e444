#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/models/semantics.hpp"
#include "checkers/verdict.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

// What a certificate has to prove of a history.
struct Claim {
  std::string_view checker;  // "linearizable", "snapshot-isolation", ...
  std::string_view model;    // "register", "queue", ...
  Semantics switches;
  Verdict verdict = Verdict::kValid;       // never unknown
  std::optional<std::int64_t> total = {};  // of a bank, if it was set
};

//   c0: write x=1     c1: read x -> 0, after the write was over
//   Claim: not linearizable. Certificate: the part {write, read}, which no order explains.
//
// Verifies that a history is linearizable, or is not, by the history and the definitions alone. It
// shares no code with what searches, decides, shrinks or explains, nor the models that these use
// (plain_object.hpp defines them again).
//
// Valid: every order is replayed. Each operation that happened is in one of them once, and no
// other; none precedes one that was over before it began; and each result is what the object would
// have returned. O(n log n).
// Invalid: the part is tried in every order, and none explains it. Nothing is missing from it that
// could explain a member. So an order of the whole, restricted to the part, would be one of the
// part, and the whole has none either.
//
// Promises: verified only if the claim is proved. Not verified: the part has too many orders.
Verification verify_linearizability(const History& history, const Claim& claim,
                                    const Certificate& certificate);

// A model of the caller's own, by what it does: the verifier does not know its operations.
struct OwnModel {
  // Whether its object can do these one after the other, from its initial state.
  std::function<bool(std::span<const OperationId>)> can_do;
  std::function<bool(OperationId)> must_happen;
  std::function<bool(OperationId)> may_happen;  // true if it must happen, too
  std::function<bool(OperationId)> changes;     // it may change the state of the object
};

// The same for such a model, which replays the orders itself. The orders of a part are tried one
// after the other, and nothing may be missing from it that changes anything.
Verification verify_own_model(const History& history, const Claim& claim,
                              const Certificate& certificate, const OwnModel& model);

// The same for an isolation level, of transactions on lists or registers.
//
// Valid: one order is replayed. Each transaction reads the current state at one moment (for
// serializable levels, the one at which it writes), and the order keeps what the level asks for.
// O(n log n). Below consistent view it may be an order of commits, in which no transaction misses a
// write that it depends on. O(n log n), for causal times the number of processes.
// Invalid: a cycle that the level forbids, of which each step is looked up in what the transactions
// wrote and read, O(n) a step. Or a proof by cases, with such a cycle in each; or an anomaly that
// needs no cycle; or, if values repeat, a few transactions that are tried in all orders.
Verification verify_isolation(const History& history, const Claim& claim,
                              const Certificate& certificate);

// The same for the session models of registers: sequential consistency, causal consistency and its
// kin, pram, the session guarantees.
//
// Valid: an order of all operations is replayed that keeps process order and explains every read,
// which proves each of these models. Or one for each process, which explains the reads of that
// process and, for causal memory, causal consistency and writes follow reads, keeps the causal
// order. O(n log n) an order. Or, for causal convergence and causal consistency, one causal order
// of all: O(n log n) times the number of processes. A session guarantee needs none: its definition
// is checked read by read.
// Invalid: the part is tried in all orders that the definition of the model allows, and none
// explains it. Process order and reads within the part are those of the whole, so the whole has
// none either. Reads from outside the part do not count.
Verification verify_sessions(const History& history, const Claim& claim,
                             const Certificate& certificate);

// Sequential consistency of objects of any model, all together.
//
// Valid: one order that keeps process order is replayed. O(n log n).
// Invalid: the part is tried in every such order, and none explains it. What is left out of it
// changed nothing, or is of other objects, or wrote to a register what no member observed.
Verification verify_sequential_consistency(const History& history, const Claim& claim,
                                           const Certificate& certificate);

// The same for workloads: unique-ids, write-skew, bank, counter, long-fork, causal-reverse,
// sequential-inserts, atomic-commit, set, set-full, queue, total-queue, kafka, mutex, convergence.
// Their definitions need no search. Valid: the history keeps the definition. Invalid: the history
// breaks it, and so does the part by itself; for the last three, the part beside all the others.
Verification verify_workload(const History& history, const Claim& claim,
                             const Certificate& certificate);

// Verifies Report::proof by the one of these definitions that the claim names.
Verification verify_proof(const History& history, const Claim& claim, const Certificate& proof);

// Whether the verifier knows this model of an object. If not, see verify_own_model().
bool is_plain_object(const History& history, std::string_view model);

// Returns what a part lacks before it proves anything: operations that could explain a member.
// Ascending. Requires: the part is not empty, its ids are valid, and in real time of one key.
std::vector<OperationId> missing_from_part(const History& history, const Claim& claim,
                                           const Certificate& certificate);

}  // namespace ordeal::checkers
