#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "checkers/history/describe.hpp"
#include "checkers/transactions/explain_transactions.hpp"

namespace ordeal::checkers {

inline std::string key_text(const TransactionTable& table, std::uint32_t key) {
  return table.history().values().plain(table.key_value(key));
}

/// Formats a write, e.g. `9 to key 233` or `"a" to key "x"`.
inline std::string write_text(const TransactionTable& table, WriteId write) {
  return table.history().value_text(table.write(write).value) + " to key " +
         key_text(table, table.write(write).key);
}

/// A base class with formatting helpers for explanations. Transactions are named T1, T2, ... in the
/// order in which they are passed to `introduce()`, which must precede any use of the name.
/// REQUIRES: the facts outlive this object.
class TransactionFormatter {
 protected:
  explicit TransactionFormatter(const TransactionFacts& facts)
      : facts_(facts), table_(facts.table), history_(table_.history()) {}

  std::string name(TxnId txn) const { return 'T' + std::to_string(numbers_.at(txn)); }
  std::string key(std::uint32_t id) const { return "key " + key_text(table_, id); }
  std::string value(WriteId id) const { return history_.value_text(table_.write(id).value); }
  std::string verb() const { return facts_.has_lists() ? "append" : "write"; }
  std::string written(WriteId id) const { return verb() + " of " + write_text(table_, id); }
  /// Formats a write with its writer, e.g. "T2's write of 1 to key x".
  std::string attributed_write(WriteId id) const {
    return name(table_.writer(id)) + "'s " + written(id);
  }
  std::string attributed_write(TxnId txn, std::uint32_t of_key) const {
    return name(txn) + "'s " + written(facts_.final_write(txn, of_key));
  }

  /// Names `txn`, unless it is already named, and adds a sentence such as "T1 is operation 12, by
  /// c3: append 5 to key 4, read key 233 -> [1 2]".
  void introduce(TxnId txn) {
    if (!numbers_.emplace(txn, numbers_.size() + 1).second) return;
    explained_.named.push_back(txn);
    std::string text = name(txn) + " is operation " + std::to_string(txn) + ", by " +
                       history_.process_text(table_.process(txn)) + ':';
    if (!table_.is_ok(txn)) text += table_.is_failed(txn) ? " (failed)" : " (in doubt)";
    const auto all = table_.micro_operations(txn);
    for (std::size_t i = 0; i < std::min(all.size(), kMicroOperationsMax); ++i) {
      text += (i == 0 ? " " : ", ") + text_of(all[i]);
    }
    explained_.reasons.push_back(all.size() > kMicroOperationsMax ? text + ", ..." : text);
  }

  const TransactionFacts& facts_;
  const TransactionTable& table_;
  const History& history_;
  Explanation explained_;

 private:
  static constexpr std::size_t kMicroOperationsMax = 8;  // printed per transaction

  std::string text_of(const MicroOperation& micro) const {
    if (micro.kind == MicroKind::write) return verb() + ' ' + write_text(table_, micro.target);
    const std::string read = "read " + key(micro.key);
    if (micro.kind == MicroKind::unknown_read) return read;
    if (!facts_.has_lists())
      return read + " -> " + (micro.target == kNone ? "nil" : value(micro.target));
    return read + " -> " +
           (micro.target == kNone ? "[]" : short_text(history_, table_.list_value(micro.target)));
  }

  std::map<TxnId, std::size_t> numbers_;  // 1 for T1, and so on
};

}  // namespace ordeal::checkers
