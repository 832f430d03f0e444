// The bank workload transfers money between accounts; the total must stay constant. A transfer is a
// transaction that adds -n to one account and n to another, recorded as "transfer" [from to n]. A
// read is a transaction that reads every account, recorded as "read" with [account balance] pairs.

#include <algorithm>
#include <array>

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;

bool is_transfer(const Operation& operation) {
  const std::vector<MicroOperation>& parts = operation.parts;
  return operation.function == Function::transaction && parts.size() == 2 &&
         parts[0].function == MicroFunction::add && parts[1].function == MicroFunction::add &&
         parts[0].value == -parts[1].value;
}

bool is_audit(const Operation& operation) {
  return operation.function == Function::transaction &&
         std::all_of(
             operation.parts.begin(), operation.parts.end(),
             [](const MicroOperation& part) { return part.function == MicroFunction::read; });
}

class Bank final : public Generator {
 public:
  Bank(const Workload& workload, std::size_t /*clients*/)
      : accounts_(static_cast<std::size_t>(workload.number("accounts"))),
        payer_(workload, accounts_),
        payee_(workload, accounts_ - 1),
        balance_(workload.number("balance")),
        transfer_max_(static_cast<std::uint64_t>(workload.number("transfer_max"))),
        read_percent_(workload.percent("read")) {}

  // Each attempt uses new account names (a1.., b1..). Otherwise an indeterminate earlier attempt
  // could take effect later and create money.
  std::optional<Operation> setup_operation(int attempt) override {
    series_ = static_cast<char>('a' + (attempt - 1) % 26);
    return over_all_accounts(MicroFunction::write, balance_);
  }

  // One transaction opens all accounts, so a read that misses only some of them is an anomaly.
  bool is_read_before_setup(const Operation& operation,
                            const protocols::Outcome& outcome) const override {
    return outcome.type == protocols::OutcomeType::ok && is_audit(operation) &&
           outcome.parts.size() == accounts_ &&
           std::ranges::all_of(outcome.parts, [](const auto& seen) { return seen.empty(); });
  }

  bool shows_setup_state(const protocols::Outcome& outcome) const override {
    return std::ranges::all_of(outcome.parts,
                               [this](const auto& seen) { return seen == std::vector{balance_}; });
  }

  Operation next(const RequestContext& context) override {
    const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
    if (percent < read_percent_) return over_all_accounts(MicroFunction::read, 0);
    const std::uint64_t from = payer_.draw(context.machine, "from");
    std::uint64_t to = payee_.draw(context.machine, "to");
    if (to >= from) ++to;
    const auto amount =
        static_cast<std::int64_t>(context.machine.draw_below("amount", transfer_max_)) + 1;
    Operation transfer{Function::transaction, "", 0, 0};
    transfer.parts = {{MicroFunction::add, account(from), -amount},
                      {MicroFunction::add, account(to), amount}};
    return transfer;
  }

  std::vector<Operation> final_reads() const override {
    return {over_all_accounts(MicroFunction::read, 0)};
  }

  checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                  const Operation& operation) const override {
    checkers::Invocation invocation = recorded_invocation(history, operation);
    if (is_transfer(operation)) {
      const std::array<checkers::Value, 3> words = {
          history.values().string(operation.parts[0].key),
          history.values().string(operation.parts[1].key),
          checkers::Value::integer(operation.parts[1].value)};
      invocation.function = history.function("transfer");
      invocation.input = history.values().list(words);
    } else if (is_audit(operation)) {
      invocation.function = checkers::Function::read;
      invocation.input = checkers::Value::nil();
    }
    return invocation;
  }

  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const protocols::Outcome& outcome) const override {
    if (is_transfer(operation)) return checkers::Value::nil();
    if (!is_audit(operation) || outcome.type != protocols::OutcomeType::ok) {
      return recorded_output(history, operation, outcome);
    }
    std::vector<checkers::Value> pairs;
    for (std::size_t i = 0; i < operation.parts.size() && i < outcome.parts.size(); ++i) {
      const std::vector<std::int64_t>& seen = outcome.parts[i];
      const std::array<checkers::Value, 2> pair = {history.values().string(operation.parts[i].key),
                                                   seen.empty() ? checkers::Value::nil()
                                                   : seen.size() == 1
                                                       ? checkers::Value::integer(seen.front())
                                                       : list_of_integers(history, seen)};
      pairs.push_back(history.values().list(pair));
    }
    return history.values().list(pairs);
  }

  std::string function_name(const Operation& operation) const override {
    if (is_audit(operation)) return "read";
    return is_transfer(operation) ? "transfer" : Generator::function_name(operation);
  }

  std::string text(const Operation& operation) const override {
    if (is_audit(operation)) return "read all accounts";
    if (!is_transfer(operation)) return format_request(operation);
    return "transfer " + operation.parts[0].key + " -> " + operation.parts[1].key + " " +
           std::to_string(operation.parts[1].value);
  }

 private:
  std::string account(std::uint64_t index) const { return series_ + std::to_string(index + 1); }

  Operation over_all_accounts(MicroFunction function, std::int64_t value) const {
    Operation operation{Function::transaction, "", 0, 0};
    for (std::size_t i = 0; i < accounts_; ++i) {
      operation.parts.push_back({function, account(i), value});
    }
    return operation;
  }

  std::size_t accounts_;
  KeyChooser payer_;
  KeyChooser payee_;  // Chooses among the other accounts.
  std::int64_t balance_;
  std::uint64_t transfer_max_;
  int read_percent_;
  char series_ = 'a';
};

}  // namespace

WorkloadSpec bank_workload() {
  return {.name = "bank",
          .about = "moves money between accounts, and reads all of them at once",
          .records = "transfer, read",
          .functions = {Function::transaction},
          .parts = {MicroFunction::read, MicroFunction::write, MicroFunction::add},
          .checkers = {"bank"},
          .numbers = {{"accounts", 5, 2, 10'000, "the number of accounts"},
                      {"balance", 100, 0, 1'000'000'000, "the initial balance of each account"},
                      {"transfer_max", 5, 1, 1'000'000, "the maximum amount of a transfer"}},
          .mix = {{"read", 40}, {"transfer", 60}},
          .make = &make_generator<Bank>};
}

}  // namespace ordeal::tools
