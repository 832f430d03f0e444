#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checkers/graphs/flat_rows.hpp"
#include "checkers/transactions/finding.hpp"
#include "checkers/transactions/transaction_table.hpp"

namespace ordeal::checkers {

// What a transaction observed of others: its first read of a key, or a later one with another
// result. Its own writes and appends are left out.
struct ExternalRead {
  TxnId txn = kNone;
  std::uint32_t key = 0;
  WriteId version = kNone;  // of a list its last element; kNone if it can only be the initial one
  // The first and the last micro-operation with this result.
  std::uint32_t first_at = 0;
  std::uint32_t last_at = 0;
  std::uint32_t length = kNone;  // of a list; kNone if it contradicts the order of its key
  bool may_be_initial = false;
  bool is_replaced = false;  // the transaction's first write to the key comes next

  // Whether the latest write to the key explains the read; kNone if there was none yet.
  bool sees(WriteId latest) const { return latest == kNone ? may_be_initial : latest == version; }
};

// The last write of a transaction to a key: the only one that others may observe.
struct FinalWrite {
  std::uint32_t key = 0;
  WriteId version = kNone;
};

// What a history of transactions shows without any search. The table must outlive it.
struct TransactionFacts {
  const TransactionTable& table;
  // By transaction: whether it is ok, or in doubt and observed. A transaction in doubt that nobody
  // observed is left out, since every explanation of the history holds without it.
  std::vector<bool> happened = {};
  FlatRows<ExternalRead> reads = {};  // by transaction
  FlatRows<FinalWrite> writes = {};   // by transaction, ascending by key; see gather_writes()
  FlatRows<TxnId> writers = {};       // by key, ascending

  // Lists: the versions of each key as its longest list shows them, oldest first.
  FlatRows<WriteId> versions = {};
  std::vector<std::uint32_t> place = {};   // by WriteId: in its key's versions; kNone if unobserved
  std::vector<TxnId> longest_reader = {};  // by key
  FlatRows<TxnId> unobserved = {};         // by key, ascending: their appends follow all versions

  // Registers.
  std::vector<AssumedOrder> assumed = {};  // ascending by (from, to, key)
  bool is_ambiguous = false;               // a read may have several sources
  FlatRows<TxnId> writers_of_value = {};   // by WriteId, if a value was written twice to a key
  bool takes_initial_as_written = false;   // a written initial value is not the initial version

  bool has_lists() const { return table.model() == TxnModel::kListAppend; }
  // The writer of the version read; kNone if there is none. Requires: the facts are not ambiguous.
  TxnId source_of(const ExternalRead& read) const {
    return read.version == kNone ? kNone : table.writer(read.version);
  }
  // The transactions that left the value read in its key, and did not fail.
  std::span<const TxnId> sources_of(const ExternalRead& read) const;
  // The version of a key that a transaction wrote, or kNone.
  WriteId final_write(TxnId txn, std::uint32_t key) const;
  // Whether the writer read the same version as this read did, and wrote the key.
  bool replaces(TxnId writer, const ExternalRead& read) const;
};

//   c0: read x -> [1 2]     c1: read x -> [1 2 3]     c2: append 4 to x, and no later read
//   The versions of x are 1, 2, 3 in this order; 4 was not observed and comes after them.
//
// Takes the version order of each key from its longest list (Kingsbury and Alvaro 2020, "Elle"),
// and compares every read with that order and with what its transaction did before. Logs the
// anomalies that need no cycle, but for lost updates. Adds values that nobody wrote to the table.
// Leaves `writes` and `writers` empty. Time: linear in the elements read.
TransactionFacts examine_lists(TransactionTable& table, FindingLog& log);

// The transactions of another history that a selection consists of.
struct SelectedFrom {
  const TransactionFacts& whole;
  std::span<const TxnId> ids;  // ascending
};

//   T1: write x=1, write x=2     T2: read x -> 1
//   T2 observed a value that its writer itself replaced: G1b.
//
// The same for registers, with `writes` and `writers`. An aborted, garbage or future read is no
// fact. If `selected` is not null, neither is a read that a transaction outside may explain.
TransactionFacts examine_registers(const TransactionTable& table, const Semantics& semantics,
                                   const SelectedFrom* selected, FindingLog& log);

// Ambiguous facts without the reads that have several possible sources, and without the
// transactions in doubt that only these observed. What is wrong with them is wrong with all.
TransactionFacts certain_facts(const TransactionFacts& facts);

// Fills `writes` and `writers` with those of the transactions that happened.
void gather_writes(TransactionFacts& facts);

// Logs each two transactions that read one version and both replace it.
void find_lost_updates(const TransactionFacts& facts, FindingLog& log);

//   c0: read x -> 1, then read x -> 2     with sequential_keys
//   The write of 1 precedes the write of 2.
//
// Derives version orders of registers from process order (Semantics::sequential_keys) and real-time
// order (linearizable_keys) of the accesses to each key. If the versions of a key precede each
// other in a cycle, logs cyclic-versions and omits the key. Time: n log n, times the operations of
// a key that overlap.
void assume_orders(TransactionFacts& facts, const Semantics& semantics, FindingLog& log);

// Lists the pairs of positions in `transactions` of which the first completed before the second
// began. Omits pairs that follow from others, so a transaction has at most as many as ran
// concurrently. Requires: ascending ids.
std::vector<std::pair<std::uint32_t, std::uint32_t>> real_time_pairs(
    const TransactionTable& table, std::span<const TxnId> transactions);

}  // namespace ordeal::checkers
