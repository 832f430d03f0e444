#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "checkers/history/operation.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

// A node of a proof by cases, in preorder. A leaf has a cycle. Otherwise `first` and `second` have
// both written to a register, or appended to a list: the proof for the case that `first` did so
// first comes next, then the one for the other case.
struct CertifiedCase {
  OperationId first = 0;
  OperationId second = 0;
  std::vector<DependencyStep> cycle;
};

// The proof of a verdict. verify.hpp says which fields prove what.
struct Certificate {
  // Valid: orders in which the operations can have taken effect, one for each key. Operations that
  // did not happen are left out.
  std::vector<std::vector<OperationId>> orders;
  // Sessions, valid: there is one order for each process, which explains the reads of that process;
  // a cas is in it twice, where it reads and where it writes. Otherwise one order explains all.
  bool is_by_process = false;
  // Or one order of all operations that keeps the causal order; a cas is in it once.
  bool is_causal_order = false;
  // Or the history alone is enough: the model is a condition on single reads.
  bool is_by_definition = false;
  // The orders or the part are about objects of a model: see verify_linearizability().
  bool is_of_objects = false;
  // Sessions, valid: reads with several possible sources, each with its source; ~0 for the initial
  // value. Needed where the orders do not show it.
  std::vector<std::pair<OperationId, OperationId>> sources;

  // Invalid: operations, ascending, that no order explains, with all that could explain them. What
  // began after `until` is left out; what was not over by then may have happened or not. That is
  // sound because every beginning of a history with an order has one.
  std::vector<OperationId> part;
  EventNumber until = kNever;

  // Transactions, valid: a single order. With `has_snapshots` each transaction is in it twice,
  // where it reads and where it writes.
  bool has_snapshots = false;
  // Or the order in which they commit, if the level allows stale reads.
  bool is_commit_order = false;
  // Transactions, invalid: a cycle, in which each transaction precedes the next.
  std::vector<DependencyStep> cycle;
  std::vector<CertifiedCase> cases;   // or a proof by cases with such cycles
  std::vector<OperationId> evidence;  // others whose reads of lists show the version order
  // Or an anomaly that needs no cycle, and its transactions: the reader first; of a dirty update
  // the one that failed, the one that built on it, and the reader.
  std::string anomaly;
  std::vector<OperationId> shown_by;
};

// The largest part that is tried in all orders.
inline constexpr std::size_t kPartMax = 1'000;

// The verifier's answer to a certificate.
struct Verification {
  enum class Outcome : std::uint8_t { kVerified, kRefused, kNotVerified };
  Outcome outcome = Outcome::kNotVerified;
  std::string why;  // refused: what is wrong; not verified: why that was not tried
};

}  // namespace ordeal::checkers
