#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// A transaction is identified by the index of its operation in the history.
using TxnId = OperationId;
inline constexpr std::uint32_t kNone = kNoNode;
using WriteId = std::uint32_t;
using ListId = std::uint32_t;

/// The data type of the keys: append-only lists, whose reads also reveal all earlier versions, or
/// read-write registers.
enum class TxnModel : std::uint8_t { list_append, register_ };

enum class MicroKind : std::uint8_t {
  read,          ///< the result is known
  unknown_read,  ///< the transaction is not ok, or no result was recorded
  write,         ///< a write or an append
};

/// One read, write or append within a transaction. For a write, `target` is its `WriteId`. For a
/// read, it is the `WriteId` (register) or `ListId` (list-append) of the result, or `kNone` for the
/// initial version.
struct MicroOperation {
  std::uint32_t key = 0;
  std::uint32_t target = kNone;
  MicroKind kind = MicroKind::read;
};

/// One value of a key and its writer. `writer` is `kNone` if the value was read but never written.
struct WriteRecord {
  TxnId writer = kNone;
  std::uint32_t key = 0;
  Value value;
};

/// A columnar representation of the transactions in a history. Keys, writes and micro-operations
/// are numbered in order of first appearance, and there are no per-transaction allocations. Uses 20
/// bytes per transaction, 12 per micro-operation and 33 per write.
///
/// REQUIRES: the history outlives this object, and all its operations are `Function::txn`.
class TransactionTable {
 public:
  /// Parses `history`. A micro-operation is a list `["r" KEY RESULT]`, `["w" KEY VALUE]` or
  /// `["append" KEY VALUE]`, taken from the output of an ok transaction and from the input of any
  /// other. If one is malformed, `refusal()` describes the error and the table must not be used.
  /// `fail` selects whether failed transactions are treated as indeterminate.
  TransactionTable(const History& history, TxnModel model,
                   FailMeaning fail = FailMeaning::never_happened);

  const History& history() const { return *history_; }
  TxnModel model() const { return model_; }
  const std::string& refusal() const { return refusal_; }

  std::uint32_t size() const { return static_cast<std::uint32_t>(txns_.size()); }
  std::uint32_t key_count() const { return static_cast<std::uint32_t>(keys_.size()); }
  Completion completion(TxnId txn) const { return txns_[txn].completion; }
  bool is_ok(TxnId txn) const { return completion(txn) == Completion::ok; }
  bool is_failed(TxnId txn) const { return completion(txn) == Completion::fail; }
  ProcessId process(TxnId txn) const { return txns_[txn].process; }
  EventNumber invoked(TxnId txn) const { return txns_[txn].invoked; }
  EventNumber completed(TxnId txn) const { return txns_[txn].completed; }
  std::span<const MicroOperation> micro_operations(TxnId txn) const {
    const std::uint32_t end = txn + 1 < size() ? txns_[txn + 1].first : micro_end();
    return {micro_.data() + txns_[txn].first, end - txns_[txn].first};
  }
  /// Returns the total number of micro-operations.
  std::uint32_t micro_end() const { return static_cast<std::uint32_t>(micro_.size()); }

  Value key_value(std::uint32_t key) const { return keys_.value_of(key); }
  std::uint32_t write_count() const { return static_cast<std::uint32_t>(writes_.size()); }
  const WriteRecord& write(WriteId id) const { return writes_[id]; }
  TxnId writer(WriteId id) const { return writes_[id].writer; }
  /// Returns true if a transaction that did not fail wrote this value.
  bool is_written(WriteId id) const {
    return is_final(id) || (writer(id) != kNone && !is_failed(writer(id)));
  }
  /// Returns true if `is_written(id)` and the write is its transaction's last write to the key.
  bool is_final(WriteId id) const { return final_[id]; }
  /// Returns the id of the write of `value` to `key`, adding one without a writer if none exists.
  WriteId write_of(std::uint32_t key, Value value);
  /// These return a list that was read, as a value or as its elements.
  /// REQUIRES: `list` is the `target` of a list read, and is not `kNone`.
  Value list_value(ListId list) const { return lists_[list]; }
  std::span<const Value> elements(ListId list) const {
    return history_->values().elements_of(lists_[list]);
  }

  /// A write of a value that had already been written to the same key. `again` is the repeating
  /// transaction.
  struct DuplicateWrite {
    WriteId write;  ///< the first occurrence
    TxnId again;
  };
  const std::vector<DuplicateWrite>& duplicate_writes() const { return duplicates_; }

 private:
  struct TxnEntry {
    std::uint32_t first = 0;  // index of the first micro-operation
    ProcessId process{};
    EventNumber invoked = 0;
    EventNumber completed = kNever;
    Completion completion = Completion::info;
  };

  enum class MicroName : std::uint8_t { unknown, read, write, append };
  struct Spelling {
    Value text;
    MicroName name = MicroName::unknown;
  };

  MicroName micro_name_of(Value value);
  bool refuse(TxnId txn, const std::string& why);
  bool read_transaction(TxnId txn);
  bool read_micro_operation(TxnId txn, Value value, bool results_known);
  bool read_result(TxnId txn, MicroOperation& micro, Value result);
  void read_write(TxnId txn, MicroOperation& micro, Value value);
  void mark_final_writes(TxnId txn);

  const History* history_;
  TxnModel model_;
  FailMeaning fail_;
  std::vector<Spelling> spellings_;  // cache of the operation names seen so far
  std::string refusal_;
  std::vector<TxnEntry> txns_;
  std::vector<MicroOperation> micro_;
  std::vector<Value> lists_;
  std::vector<WriteRecord> writes_;
  std::vector<bool> final_;
  std::vector<DuplicateWrite> duplicates_;
  ValueIndex keys_;
  InternIndex write_index_;
  std::vector<TxnId> last_writer_;  // by key: the latest writer, during parsing
};

/// Infers the model from the history's first write: list-append if it is an append. Without writes,
/// returns list-append if some read returned a list.
TxnModel txn_model_of(const History& history);

/// These convert between a model and its name, `list-append` or `rw-register`. `txn_model_named()`
/// returns nullopt for any other name.
std::string_view name_of(TxnModel model);
std::optional<TxnModel> txn_model_named(std::string_view name);

}  // namespace ordeal::checkers
