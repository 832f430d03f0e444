#include "checkers/formats/register_transactions.hpp"

#include <string>
#include <utility>

namespace ordeal::checkers {

RegisterTransactions::RegisterTransactions(std::uint64_t bytes) {
  constexpr std::uint64_t kShortTransactionBytes = 32;
  builder_.reserve(bytes / kShortTransactionBytes);
  builder_.forget_real_time();
}

Value RegisterTransactions::number(std::uint64_t number) {
  if (std::in_range<std::int64_t>(number)) return Value::integer(static_cast<std::int64_t>(number));
  return values().string(std::to_string(number));
}

Value RegisterTransactions::session_called(std::string_view name) {
  return name.empty() ? Value::integer(0) : values().string(name);
}

void RegisterTransactions::end(Value session, bool commits) {
  if (commits) add_complete(session, true, done_);
  done_.insert(done_.end(), failed_.begin(), failed_.end());
  failed_.clear();
  add_complete(session, false, done_);
}

// The input of a transaction can be derived from its output, so both share one list. The builder
// cannot reject these events, because there are no times and no operation stays pending or
// indeterminate.
void RegisterTransactions::add_complete(Value session, bool commits, std::vector<Value>& parts) {
  if (parts.empty()) return;
  const Value done = values().unindexed_list(parts);
  parts.clear();
  builder_.invoke({.process = session, .function = Function::txn, .input = done});
  builder_.complete(
      {0, session, commits ? Completion::ok : Completion::fail, commits ? done : Value::nil()});
}

HistoryFile RegisterTransactions::finish(Value initial) {
  HistoryFile file = file_of(builder_.finish());
  file.semantics.initial = initial;
  return file;
}

}  // namespace ordeal::checkers
