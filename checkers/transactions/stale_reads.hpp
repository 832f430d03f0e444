#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/graphs/order_solver.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/order_rule.hpp"

namespace ordeal::checkers {

/// Returns the transactions that the read may have observed; `kNone` stands for the initial
/// version.
std::vector<TxnId> possible_sources(const TransactionFacts& facts, const ExternalRead& read);

/// Checks whether a commit order explains reads that may be stale and may have several possible
/// sources.
///
/// A reader must miss no write of a known writer (known_writes.hpp); at these levels, the known
/// writers do not depend on other readers. Each read starts with its latest possible source. If
/// another read of the same transaction missed a write of that source, the source is replaced by
/// the next older candidate. Sources only get older, so a missed write stays missed, and this finds
/// a valid assignment if one exists.
///   T1: write x=1     T2: write x=1, write y=2     T3: read x -> 1, read y -> nil
/// T3 missed T2's write of y, so under read atomic it must have read x from T1.
class StaleReads {
 public:
  /// The solver's first nodes must be the transactions; its `order()` is the commit order.
  /// REQUIRES: `facts` describes a register history, and `facts` and `solver` outlive this object.
  StaleReads(const TransactionFacts& facts, const OrderRule& rule, const OrderSolver& solver);

  /// Returns the transactions whose reads have no valid sources in the current commit order.
  std::vector<TxnId> unexplained();

  /// A known writer that committed after the source of one of the reader's reads of its keys.
  struct Miss {
    TxnId writer = kNone;
    std::uint32_t read = 0;  ///< index among the transaction's reads
    /// The read that observed the writer; `kNone` for process order.
    std::uint32_t known_by = kNone;
  };
  /// Returns all misses of `reader` if its reads have the given `sources`, where `kNone` stands for
  /// the initial version.
  std::vector<Miss> misses(TxnId reader, std::span<const TxnId> sources);

  /// Returns the number of reads and writes visited so far.
  std::uint64_t steps() const { return steps_; }

 private:
  // A committed final write, linked to the previous write of the same key and value.
  struct Committed {
    TxnId writer = kNone;
    std::uint32_t earlier = kNone;
  };

  bool has_sources(TxnId reader);

  const TransactionFacts& facts_;
  const OrderSolver& solver_;
  VisibilityRule visibility_;
  std::vector<TxnId> own_writer_;      // by read: the latest writer of its key in its process
  std::vector<std::uint32_t> by_key_;  // the reads of each transaction, sorted by key
  std::vector<Committed> committed_;   // in commit order
  std::vector<std::uint32_t> latest_;  // by `WriteId`: index into `committed_`
  std::uint64_t steps_ = 0;
};

}  // namespace ordeal::checkers
