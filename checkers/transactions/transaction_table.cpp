#include "checkers/transactions/transaction_table.hpp"

#include <algorithm>

namespace ordeal::checkers {
namespace {

// Hashes a write so that eight consecutive values of a key are adjacent in the index, because
// values usually increase and are looked up in that order. The low bits of the upper half of the
// hash select the slot; see `InternIndex`.
std::uint64_t hash_of_write(std::uint32_t key, Value value) {
  if (!value.is_integer()) return mix64(value.hash() + key);
  constexpr std::uint64_t kLowBits = 7;
  const auto number = static_cast<std::uint64_t>(value.as_integer());
  const std::uint64_t hash = mix64(mix64(number / (kLowBits + 1)) + key);
  return (hash & ~(kLowBits << 32)) | (number & kLowBits) << 32;
}

// Returns true if some read returned a list. This determines the model of a history without writes.
bool reads_lists(const History& history) {
  const ValuePool& pool = history.values();
  const auto is_list = [&](Value micro) {
    return micro.is_list() && pool.elements_of(micro).size() == 3 &&
           pool.elements_of(micro)[2].is_list();
  };
  return std::ranges::any_of(history.operations(), [&](const Operation& operation) {
    return operation.is_ok() && operation.output.is_list() &&
           std::ranges::any_of(pool.elements_of(operation.output), is_list);
  });
}

}  // namespace

TxnModel txn_model_of(const History& history) {
  const ValuePool& pool = history.values();
  for (const Operation& operation : history.operations()) {
    if (!operation.input.is_list()) continue;
    for (const Value micro : pool.elements_of(operation.input)) {
      if (!micro.is_list() || pool.elements_of(micro).empty()) continue;
      const Value head = pool.elements_of(micro)[0];
      if (!head.is_string()) continue;
      const std::string_view head_text = pool.text_of(head);
      if (head_text == "append") return TxnModel::list_append;
      if (head_text == "w" || head_text == "write") return TxnModel::register_;
    }
  }
  return reads_lists(history) ? TxnModel::list_append : TxnModel::register_;
}

std::string_view name_of(TxnModel model) {
  return model == TxnModel::list_append ? "list-append" : "rw-register";
}

std::optional<TxnModel> txn_model_named(std::string_view name) {
  for (const TxnModel model : {TxnModel::list_append, TxnModel::register_}) {
    if (name_of(model) == name) return model;
  }
  return std::nullopt;
}

TransactionTable::TransactionTable(const History& history, TxnModel model, FailMeaning fail)
    : history_(&history), model_(model), fail_(fail) {
  const std::size_t count = history.operations().size();
  txns_.reserve(count);
  micro_.reserve(4 * count);
  for (TxnId txn = 0; txn < history.operations().size(); ++txn) {
    if (!read_transaction(txn)) return;
  }
}

TransactionTable::MicroName TransactionTable::micro_name_of(Value value) {
  for (const Spelling& known : spellings_) {
    if (known.text == value) return known.name;
  }
  if (!value.is_string()) return MicroName::unknown;
  const std::string_view text = history_->values().text_of(value);
  MicroName name = MicroName::unknown;
  if (text == "r" || text == "read") name = MicroName::read;
  if (text == "w" || text == "write") name = MicroName::write;
  if (text == "append") name = MicroName::append;
  if (name != MicroName::unknown) spellings_.push_back({value, name});
  return name;
}

bool TransactionTable::refuse(TxnId txn, const std::string& why) {
  refusal_ = "operation " + std::to_string(txn) + " (event " +
             std::to_string(history_->operation(txn).invoke_event) + "): " + why;
  return false;
}

bool TransactionTable::read_transaction(TxnId txn) {
  const Operation& operation = history_->operation(txn);
  if (operation.function != Function::txn) {
    return refuse(txn, "not a transaction but \"" +
                           std::string(history_->function_name(operation.function)) + '"');
  }
  const bool is_doubtful = operation.is_fail() && fail_ == FailMeaning::in_doubt;
  txns_.push_back({micro_end(), operation.process, operation.invoke_event, operation.complete_event,
                   is_doubtful ? Completion::info : operation.completion});
  const bool results_known = operation.is_ok() && operation.output.is_list();
  const Value list = results_known ? operation.output : operation.input;
  if (list.is_nil()) return true;
  if (!list.is_list()) {
    return refuse(txn, "expected a list of micro-operations, not " + history_->value_text(list));
  }
  for (const Value micro : history_->values().elements_of(list)) {
    if (!read_micro_operation(txn, micro, results_known)) return false;
  }
  mark_final_writes(txn);
  return true;
}

bool TransactionTable::read_micro_operation(TxnId txn, Value value, bool results_known) {
  const auto parts =
      value.is_list() ? history_->values().elements_of(value) : std::span<const Value>();
  const MicroName name = parts.empty() ? MicroName::unknown : micro_name_of(parts[0]);
  if (name == MicroName::unknown || parts.size() < 2 || parts.size() > 3) {
    return refuse(txn,
                  "expected [\"r\" KEY RESULT], [\"w\" KEY VALUE] or [\"append\" KEY VALUE], "
                  "not " +
                      history_->value_text(value));
  }
  const bool appends = model_ == TxnModel::list_append;
  if (name != MicroName::read && (name == MicroName::append) != appends) {
    return refuse(txn, history_->value_text(value) + " is not a micro-operation of the model " +
                           (appends ? "list-append" : "rw-register"));
  }
  MicroOperation micro;
  micro.key = keys_.id_of(parts[1]);
  if (micro.key == last_writer_.size()) last_writer_.push_back(kNone);
  const Value third = parts.size() == 3 ? parts[2] : Value::nil();
  if (name != MicroName::read) {
    read_write(txn, micro, third);
  } else if (!results_known) {
    micro.kind = MicroKind::unknown_read;
  } else if (!read_result(txn, micro, third)) {
    return false;
  }
  micro_.push_back(micro);
  return true;
}

void TransactionTable::read_write(TxnId txn, MicroOperation& micro, Value value) {
  micro.kind = MicroKind::write;
  micro.target = write_of(micro.key, value);
  WriteRecord& write = writes_[micro.target];
  // A value written again after its first writer failed is a retry, so the later writer counts.
  if (write.writer == kNone || is_failed(write.writer)) {
    write.writer = txn;
  } else if (!is_failed(txn)) {
    duplicates_.push_back({micro.target, txn});
  }
}

bool TransactionTable::read_result(TxnId txn, MicroOperation& micro, Value result) {
  if (result.is_nil()) return true;
  if (model_ == TxnModel::register_) {
    micro.target = write_of(micro.key, result);
    return true;
  }
  if (!result.is_list()) {
    return refuse(txn, "a read of a list returned " + history_->value_text(result));
  }
  if (history_->values().elements_of(result).empty()) return true;
  micro.target = static_cast<ListId>(lists_.size());
  lists_.push_back(result);
  return true;
}

WriteId TransactionTable::write_of(std::uint32_t key, Value value) {
  const auto next = write_count();
  const std::uint64_t hash = hash_of_write(key, value);
  const WriteId id = write_index_.find_or_insert(hash, next, [&](std::uint32_t known) {
    return writes_[known].key == key && writes_[known].value == value;
  });
  if (id == next) {
    writes_.push_back({kNone, key, value});
    final_.push_back(false);
  }
  return id;
}

void TransactionTable::mark_final_writes(TxnId txn) {
  for (std::uint32_t i = micro_end(); i-- > txns_[txn].first;) {
    const MicroOperation& micro = micro_[i];
    if (micro.kind != MicroKind::write || last_writer_[micro.key] == txn) continue;
    last_writer_[micro.key] = txn;
    if (writer(micro.target) == txn && !is_failed(txn)) final_[micro.target] = true;
  }
}

}  // namespace ordeal::checkers
