#include "tools/backends/drivers/sql_operation.hpp"

#include <charconv>
#include <string_view>

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::Outcome;

constexpr const char* kTables[] = {
    "create table if not exists sim_registers (k varchar(80) primary key, v bigint)",
    "create table if not exists sim_sets (k varchar(80), v bigint, primary key (k, v))",
    "create table if not exists sim_lists (k varchar(80) primary key, v text)",
    "create table if not exists sim_logs (k varchar(80), n bigint, v bigint, primary key (k, n))",
    "create table if not exists sim_ids (k varchar(80) primary key, v serial)",
    "create table if not exists sim_results (k varchar(80) primary key, v text)",
};

// Appends the numbers of a text such as "17,23".
void add_numbers(std::string_view text, std::vector<std::int64_t>& numbers) {
  while (!text.empty()) {
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc()) return;
    numbers.push_back(number);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (!text.empty()) text.remove_prefix(1);
  }
}

Outcome ok_with_first(const std::vector<std::int64_t>& numbers) {
  return numbers.empty() ? Outcome::ok() : Outcome::ok(numbers.front());
}

std::string where_key(const std::string& key) { return " where k = '" + key + '\''; }

// The result of a write as numbers: its value, if any, and each of its parts, each preceded by its
// length.
std::string encode_result(const Outcome& outcome) {
  std::string text = outcome.value ? "1," + std::to_string(*outcome.value) : "0";
  for (const std::vector<std::int64_t>& part : outcome.parts) {
    text += ',' + std::to_string(part.size());
    for (const std::int64_t number : part) text += ',' + std::to_string(number);
  }
  return text;
}

Outcome decode_result(std::span<const std::int64_t> numbers) {
  std::vector<std::vector<std::int64_t>> lists;
  while (!numbers.empty() && static_cast<std::size_t>(numbers[0]) < numbers.size()) {
    const auto list = numbers.subspan(1, static_cast<std::size_t>(numbers[0]));
    lists.emplace_back(list.begin(), list.end());
    numbers = numbers.subspan(1 + list.size());
  }
  if (lists.empty()) return Outcome::in_doubt("the saved result of an earlier attempt is missing");
  Outcome outcome = ok_with_first(lists.front());
  outcome.parts.assign(lists.begin() + 1, lists.end());
  return outcome;
}

}  // namespace

std::span<const char* const> sql_tables() { return kTables; }

bool has_several_statements(const Operation& operation) {
  return operation.function == Function::transaction || operation.function == Function::send ||
         operation.function == Function::generate;
}

SqlOperation::Numbers SqlOperation::query(const std::string& statement) {
  Numbers numbers;
  if (last_result_.end != SqlResult::End::done) return numbers;
  last_result_ = link_.execute(statement);
  for (const std::string& value : last_result_.values) add_numbers(value, numbers);
  return numbers;
}

// Returns whether the statement changed a row.
bool SqlOperation::change(const std::string& statement) {
  query(statement);
  return last_result_.has_changed_rows;
}

// Inserts a row, or sets its value to the expression `existing`.
void SqlOperation::upsert(const std::string& table, const std::string& key, std::int64_t value,
                          const std::string& existing) {
  change("insert into " + table + " values ('" + key + "', '" + std::to_string(value) + "') " +
         dialect_.on_conflict + " v = " + existing);
}

SqlOperation::Numbers SqlOperation::read(const std::string& key) {
  const std::string table = workload_ == "list-append" ? "sim_lists"
                            : workload_ == "set"       ? "sim_sets"
                                                       : "sim_registers";
  return query("select v from " + table + where_key(key));
}

Outcome SqlOperation::run(const Operation& operation, const std::string& id) {
  const std::string value = std::to_string(operation.value);
  switch (operation.function) {
    case Function::read: {
      const Numbers numbers = read(operation.key);
      Outcome outcome = workload_ == "set" ? Outcome::ok() : ok_with_first(numbers);
      outcome.values = numbers;
      return outcome;
    }
    case Function::write:
      upsert("sim_registers", operation.key, operation.value, dialect_.inserted_value);
      return Outcome::ok();
    case Function::cas:
      return change("update sim_registers set v = " + value + where_key(operation.key) +
                    " and v = " + std::to_string(operation.expected))
                 ? Outcome::ok()
                 : Outcome::refused("not the expected value");
    case Function::add:
      change("insert into sim_sets values ('" + operation.key + "', " + value + ')');
      return Outcome::ok();
    case Function::generate:
      change("insert into sim_ids (k) values ('" + id + "')");
      return ok_with_first(query("select v from sim_ids" + where_key(id)));
    case Function::send:
      return send(operation);
    case Function::poll:
      return poll(operation);
    case Function::other:  // a user's command
      query(operation.key);
      return Outcome::ok_with(
          protocols::Value::List(last_result_.values.begin(), last_result_.values.end()));
    default:
      return run_parts(operation);
  }
}

// The insert waits for an earlier attempt that is still in progress. It comes first, so that the
// snapshot of the transaction includes that attempt's result.
Outcome SqlOperation::run_once(const Operation& operation, const std::string& id) {
  upsert("sim_results", id, -1, "sim_results.v");
  const Numbers saved = query("select v from sim_results" + where_key(id) + " for update");
  if (saved != Numbers{-1}) return decode_result(saved);
  Outcome outcome = run(operation, id);
  change("update sim_results set v = '" + encode_result(outcome) + '\'' + where_key(id));
  return outcome;
}

Outcome SqlOperation::run_parts(const Operation& transaction) {
  const std::string inserted = dialect_.inserted_value;
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : transaction.parts) {
    outcome.parts.emplace_back();
    if (part.function == MicroFunction::read) {
      outcome.parts.back() = read(part.key);
    } else if (part.function == MicroFunction::write) {
      upsert("sim_registers", part.key, part.value, inserted);
    } else if (part.function == MicroFunction::append) {
      upsert("sim_lists", part.key, part.value, "concat(sim_lists.v, ',', " + inserted + ')');
    } else {
      const std::string sum = "v + " + std::to_string(part.value);
      if (!change("update sim_registers set v = " + sum + where_key(part.key) + " and " + sum +
                  " >= 0")) {
        return Outcome::refused("insufficient funds");
      }
    }
  }
  return outcome;
}

// The lock on the log's counter makes messages commit in the order of their offsets.
Outcome SqlOperation::send(const Operation& operation) {
  upsert("sim_registers", operation.key, 0, "sim_registers.v + 1");
  Outcome outcome = ok_with_first(read(operation.key));
  change("insert into sim_logs values ('" + operation.key + "', " +
         std::to_string(outcome.value.value_or(0)) + ", " + std::to_string(operation.value) + ')');
  return outcome;
}

Outcome SqlOperation::poll(const Operation& operation) {
  const Numbers numbers =
      query("select concat(n, ',', v) from sim_logs" + where_key(operation.key) +
            " and n >= " + std::to_string(operation.value) + " order by n limit " +
            std::to_string(kPollMessagesMax));
  Outcome outcome = Outcome::ok();
  for (std::size_t i = 0; i + 1 < numbers.size(); i += 2) {
    outcome.parts.push_back({numbers[i], numbers[i + 1]});
  }
  return outcome;
}

}  // namespace ordeal::tools
