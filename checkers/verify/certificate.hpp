#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/operation.hpp"
#include "checkers/core/verdict.hpp"

namespace ordeal::checkers {

/// A node of a proof by cases; the nodes are stored in preorder. A leaf has a `cycle`. In an inner
/// node, `first` and `second` both wrote the same register or appended to the same list. It is
/// followed by the subproof for the version order in which `first` comes first, and then by the
/// subproof for the opposite order.
struct CertifiedCase {
  OperationId first = 0;
  OperationId second = 0;
  std::vector<DependencyStep> cycle;
};

/// The proof of a verdict, which the verifier checks independently of the checker. verify.hpp
/// describes what each kind of certificate proves.
struct Certificate {
  /// For a valid verdict: orders in which the operations can have taken effect, one per key.
  /// Operations that did not take effect are omitted.
  std::vector<std::vector<OperationId>> orders;
  /// For a valid session verdict: if true, there is one order per process, which explains the reads
  /// of that process. A cas appears twice, for its read and for its write. If false, a single order
  /// explains all reads.
  bool is_by_process = false;
  /// Alternatively, there is a single order of all operations that respects the causal order. A cas
  /// appears once.
  bool is_causal_order = false;
  /// Alternatively, no order is needed, because the model is a condition on individual reads.
  bool is_by_definition = false;
  /// True if `orders` or `part` refers to objects of a model; see `verify_linearizability()`.
  bool is_of_objects = false;
  /// For a valid session verdict: (read, source) pairs for the reads with several possible sources,
  /// with ~0 for the initial value. Needed when the orders do not determine the source.
  std::vector<std::pair<OperationId, OperationId>> sources;

  /// For an invalid verdict: a sorted sub-history that no order explains, including every operation
  /// that could explain one of its members. Operations invoked after `until` are omitted, and those
  /// still pending at `until` are treated as indeterminate. This is sound because every prefix of a
  /// history with a valid order also has one.
  std::vector<OperationId> part;
  EventNumber until = kNever;

  /// For a valid transactional verdict, `orders` holds a single order. If `has_snapshots` is true,
  /// each transaction appears twice: at its snapshot and at its commit.
  bool has_snapshots = false;
  /// Alternatively, the order is the commit order; for levels that allow stale reads.
  bool is_commit_order = false;
  /// For an invalid transactional verdict: a dependency cycle, in which each transaction precedes
  /// the next.
  std::vector<DependencyStep> cycle;
  std::vector<CertifiedCase> cases;  ///< or a proof by cases, made of such cycles
  /// Other transactions whose list reads show the version order.
  std::vector<OperationId> evidence;
  /// Alternatively, the name of a non-cycle anomaly and its transactions, reader first. For a dirty
  /// update they are the aborted transaction, the transaction that built on it, and the reader.
  std::string anomaly;
  std::vector<OperationId> shown_by;
};

/// The size of the largest `part` whose orders the verifier enumerates.
inline constexpr std::size_t kSubhistoryMax = 1'000;

/// The result of checking a certificate.
struct Verification {
  enum class Outcome : std::uint8_t { verified, refused, not_verified };
  Outcome outcome = Outcome::not_verified;
  std::string why;  ///< why the certificate was refused, or why it was not checked
};

}  // namespace ordeal::checkers
