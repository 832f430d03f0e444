#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checkers/graphs/flat_rows.hpp"
#include "checkers/transactions/anomaly_log.hpp"
#include "checkers/transactions/transaction_table.hpp"

namespace ordeal::checkers {

/// An external read: a transaction's observation of other transactions' writes. It is the first
/// read of a key, or a later read with a different result. The transaction's own writes and appends
/// are excluded.
struct ExternalRead {
  TxnId txn = kNone;
  std::uint32_t key = 0;
  /// The version read (for a list, its last element). `kNone` if it can only be the initial
  /// version.
  WriteId version = kNone;
  /// Indexes of the first and last micro-operations that returned this result.
  std::uint32_t first_at = 0;
  std::uint32_t last_at = 0;
  std::uint32_t length = kNone;  ///< list length; `kNone` if inconsistent with the version order
  bool may_be_initial = false;
  bool is_replaced = false;  ///< the transaction's first write to the key follows this read

  /// Returns true if the read is explained by `latest`, the latest write to its key (`kNone` if
  /// there was no write yet).
  bool sees(WriteId latest) const { return latest == kNone ? may_be_initial : latest == version; }
};

/// A transaction's last write to a key, which is the only one that other transactions may observe.
struct FinalWrite {
  std::uint32_t key = 0;
  WriteId version = kNone;
};

/// Everything that can be inferred from a transactional history without search: external reads,
/// final writes and version orders. `table` must outlive this object.
struct TransactionFacts {
  const TransactionTable& table;
  /// By transaction: true if it counts as committed, because it is ok, or is indeterminate and was
  /// observed. An unobserved indeterminate transaction is omitted, since every explanation of the
  /// history also holds without it.
  std::vector<bool> happened = {};
  FlatRows<ExternalRead> reads = {};  ///< by transaction
  FlatRows<FinalWrite> writes = {};   ///< by transaction, sorted by key; see `gather_writes()`
  FlatRows<TxnId> writers = {};       ///< by key, sorted

  /// For lists: the version order of each key, oldest first, taken from its longest read.
  FlatRows<WriteId> versions = {};
  /// by `WriteId`: index in `versions`; `kNone` if unobserved
  std::vector<std::uint32_t> position = {};
  std::vector<TxnId> longest_reader = {};  ///< by key
  /// By key, sorted: writers of unobserved appends, which follow all observed versions.
  FlatRows<TxnId> unobserved = {};

  /// For registers:
  std::vector<AssumedOrder> assumed = {};  ///< sorted by (from, to, key)
  bool is_ambiguous = false;               ///< a read may have several sources
  FlatRows<TxnId> writers_of_value = {};   ///< by `WriteId`; set only if there are duplicate writes
  /// If true, a read of an initial value that was also written counts as observing that write.
  bool takes_initial_as_written = false;

  bool has_lists() const { return table.model() == TxnModel::list_append; }
  /// Returns the writer of the version that `read` observed, or `kNone` if there is none.
  /// REQUIRES: the facts are not ambiguous.
  TxnId source_of(const ExternalRead& read) const {
    return read.version == kNone ? kNone : table.writer(read.version);
  }
  /// Returns the non-failed transactions whose final write to the key is the value that was read.
  std::span<const TxnId> sources_of(const ExternalRead& read) const;
  /// Returns the final write of `txn` to `key`, or `kNone` if it did not write the key.
  WriteId final_write(TxnId txn, std::uint32_t key) const;
  /// Returns true if `writer` read the same version as `read` and also wrote the key.
  bool replaces(TxnId writer, const ExternalRead& read) const;
};

/// Computes the facts of a list-append history. Takes the version order of each key from its
/// longest read (Kingsbury and Alvaro 2020, "Elle"), and checks every read against that order and
/// against the earlier micro-operations of its transaction.
///
/// Logs all non-cycle anomalies except lost updates. Adds values that were read but never written
/// to `table`. Leaves `writes` and `writers` empty. Takes time linear in the number of elements
/// read.
///   c0: read x -> [1 2]     c1: read x -> [1 2 3]     c2: append 4 to x (never read)
/// The version order of x is 1, 2, 3; the unobserved 4 follows them.
TransactionFacts analyze_lists(TransactionTable& table, AnomalyLog& log);

/// Links a sub-history to the history from which its transactions were selected.
struct ParentHistory {
  const TransactionFacts& full;
  std::span<const TxnId> ids;  ///< ids in the original history, sorted
};

/// Like `analyze_lists()`, but for registers; also fills in `writes` and `writers`. Aborted,
/// garbage and future reads are logged but omitted from the facts. If `selected` is not null, reads
/// that a transaction outside the selection may explain are omitted too.
///   T1: write x=1, write x=2     T2: read x -> 1
/// T2 observed a value that T1 itself overwrote, which is G1b (intermediate read).
TransactionFacts analyze_registers(const TransactionTable& table, const Semantics& semantics,
                                   const ParentHistory* selected, AnomalyLog& log);

/// Returns a copy of the ambiguous `facts` without the reads that have several possible sources,
/// and without the indeterminate transactions that only those reads observed. Any anomaly in the
/// result is also an anomaly of the full history.
TransactionFacts certain_facts(const TransactionFacts& facts);

/// Fills in `facts.writes` and `facts.writers` from the committed transactions.
void gather_writes(TransactionFacts& facts);

/// Logs a lost update whenever two transactions read the same version and both overwrite it.
void find_lost_updates(const TransactionFacts& facts, AnomalyLog& log);

/// Infers version orders for registers from the process order (`Semantics::sequential_keys`) and
/// real-time order (`linearizable_keys`) of the accesses to each key, and stores them in
/// `facts.assumed`. If the version order of a key is cyclic, logs `cyclic-versions` and skips the
/// key. Takes O(n log n) time, multiplied by the number of overlapping operations on a key.
///
/// For example, with `sequential_keys`, if one process reads x -> 1 and then x -> 2, the write of 1
/// precedes the write of 2.
void assume_orders(TransactionFacts& facts, const Semantics& semantics, AnomalyLog& log);

/// Returns the pairs of indexes into `transactions` such that the first transaction completed
/// before the second began. Omits pairs implied by transitivity, so the number of predecessors of a
/// transaction is bounded by the concurrency.
/// REQUIRES: `transactions` is sorted.
std::vector<std::pair<std::uint32_t, std::uint32_t>> real_time_pairs(
    const TransactionTable& table, std::span<const TxnId> transactions);

}  // namespace ordeal::checkers
