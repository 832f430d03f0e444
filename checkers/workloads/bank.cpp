// Checks the bank workload: every read of all accounts must sum to the same total.

#include <map>
#include <optional>
#include <set>

#include "checkers/models/wide_integer.hpp"
#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if `value` is a list of [account balance] pairs, where each balance is an integer
// or, if `allows_nil` is true, nil.
bool is_balances(const History& history, Value value, bool allows_nil) {
  return value.is_list() && std::ranges::all_of(list_items(history, value), [&](Value account) {
           const auto pair = list_items(history, account);
           return pair.size() == 2 && (pair[1].is_integer() || (allows_nil && pair[1].is_nil()));
         });
}

bool is_bank_operation(const History& history, const Operation& operation) {
  if (operation.function != Function::read) return has_function(history, operation, "transfer");
  return !operation.is_ok() || operation.output.is_nil() ||
         is_balances(history, operation.output, true);
}

class BankCheck : WorkloadCheck {
 public:
  BankCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(
            history, options,
            {"bank",
             "totals",
             &is_bank_operation,
             "a bank has transfers, and reads that return [account balance] pairs of 64-bit "
             "balances",
             {kBankNilBalance, kBankUnexpectedAccount, kBankWrongTotal, kBankNegativeBalance}}) {}

  Report run() {
    for (const OperationId id : ids()) {
      const Operation& op = operation(id);
      if (op.function == Function::read) {
        if (op.is_ok() && op.output.is_list()) reads_.push_back({id, total_of(op.output)});
        continue;
      }
      const auto parts = items(op.input);
      for (std::size_t i = 0; i < parts.size() && i < 2; ++i) accounts_.insert(name_of(parts[i]));
    }
    settle_total();
    const bool allows_debts = options_.semantics.negative_balance == NegativeBalance::allowed;
    allow(kBankNegativeBalance, allows_debts);
    report_.switches = {
        {"total", decimal_text(total_) + (options_.total ? "" : " (of most reads)")},
        {"negative-balance", allows_debts ? "allowed" : "forbidden"}};
    for (const Read& read : reads_) evaluate(read);
    const auto with_balances = static_cast<std::uint64_t>(std::ranges::count_if(
        reads_, [&](const Read& read) { return !items(operation(read.id).output).empty(); }));
    report_.evidence = {{"reads with balances", with_balances}};
    return finish(with_balances == 0 ? "no read returned balances" : "");
  }

 private:
  struct Read {
    OperationId id;
    std::optional<WideInteger> total;
  };

  // Account 7 is also account "7", because that is how a JSON object spells an integer key.
  std::string name_of(Value account) const { return history_.values().plain(account); }

  // Returns the exact sum, or nullopt if a balance is missing.
  std::optional<WideInteger> total_of(Value balances) const {
    WideInteger total = 0;
    for (const Value pair : items(balances)) {
      if (items(pair)[1].is_nil()) return std::nullopt;
      total += items(pair)[1].as_integer();
    }
    return total;
  }

  // Determines the expected total and accounts. The total is the configured one, or else the most
  // frequent sum, with ties going to the earliest. The accounts are those in the first read with
  // the correct sum, plus those named by transfers.
  void settle_total() {
    std::map<std::optional<WideInteger>, std::uint64_t> votes;
    for (const Read& read : reads_) votes[read.total] += read.total.has_value();
    std::optional<WideInteger> most;
    for (const Read& read : reads_) {
      if (votes[read.total] > votes[most]) most = read.total;
    }
    total_ = options_.total ? *options_.total : most.value_or(0);
    for (const Read& read : reads_) {
      if (read.total == total_) right_reads_.push_back(read.id);
    }
    if (right_reads_.empty()) return;
    for (const Value pair : items(operation(right_reads_[0]).output)) {
      accounts_.insert(name_of(items(pair)[0]));
    }
  }

  void evaluate(const Read& read) {
    const OperationId id = read.id;
    for (const Value pair : items(operation(id).output)) {
      const Value balance = items(pair)[1];
      const auto name = [&] { return name_of(items(pair)[0]); };
      if (balance.is_nil()) {
        report(kBankNilBalance, {id}, "It shows no balance for account " + name() + '.');
      } else if (balance.as_integer() < 0) {
        report(kBankNegativeBalance, {id},
               "It shows " + history_.value_text(balance) + " in account " + name() + '.');
      }
      if (right_reads_.empty() || accounts_.contains(name())) continue;
      report(kBankUnexpectedAccount, beside_right_read(id),
             "It shows an account " + name() +
                 ", which is neither in the first read that adds up nor in any transfer.");
    }
    if (!read.total || *read.total == total_) return;
    found(kBankWrongTotal, [&] { return wrong_total(read); });
  }

  Occurrence wrong_total(const Read& read) const {
    const OperationId id = read.id;
    Occurrence shown{
        kBankWrongTotal,
        options_.total ? Ids{id} : beside_right_read(id),
        {opening(id) + " is wrong. Its balances add up to " + decimal_text(*read.total) + '.',
         "All accounts together hold " + decimal_text(total_) +
             (options_.total ? "." : " according to most reads, such as the other one here.")}};
    std::optional<OperationId> good;
    for (const OperationId each : right_reads_) {
      if (operation(each).complete_event < operation(id).invoke_event) good = each;
    }
    if (good) shown.operations = {id, *good};
    add_races(shown, good, [&](const Operation& first, const Operation& second) {
      const bool is_first_read = first.function == Function::read;
      const bool conflicts = !is_first_read && second.function != Function::read
                                 ? share_account(first, second)
                                 : first.function != second.function &&
                                       (is_first_read ? &first : &second) == &operation(id);
      return conflicts ? Fit::likely : Fit::none;
    });
    return shown;
  }

  bool share_account(const Operation& transfer, const Operation& other) const {
    const auto accounts = [this](const Operation& each) {
      return items(each.input).first(std::min<std::size_t>(items(each.input).size(), 2));
    };
    return std::ranges::find_first_of(accounts(transfer), accounts(other)) !=
           accounts(transfer).end();
  }

  void report(std::string_view code, Ids shown, const std::string& why) {
    found(code, [&] {
      return Occurrence{code, shown, {opening(shown.front()) + " is wrong. " + why}};
    });
  }

  // Returns a witness: read `id` and a read with the correct total. Adds a second correct read if
  // `id` would otherwise win the tie for the total by being earlier.
  Ids beside_right_read(OperationId id) const {
    Ids shown = {id, right_reads_[0]};
    const bool is_outvoted = !options_.total && id < right_reads_[0] && right_reads_.size() > 1;
    if (is_outvoted) shown.push_back(right_reads_[1]);
    return shown;
  }

  std::vector<Read> reads_;  // reads that returned balances
  Ids right_reads_;          // reads with the correct total
  WideInteger total_ = 0;
  std::set<std::string> accounts_;
};

}  // namespace

Report check_bank(const History& history, const CheckOptions& options) {
  return BankCheck(history, options).run();
}

bool fits_bank(const History& history) {
  bool transfers = false;
  bool returns_balances = false;
  bool returns_other = false;
  for (const Operation& operation : history.operations()) {
    if (operation.function != Function::read) {
      if (!has_function(history, operation, "transfer")) return false;
      transfers = true;
    } else if (operation.is_ok()) {
      const bool has_some = !list_items(history, operation.output).empty();
      (has_some && is_balances(history, operation.output, false) ? returns_balances
                                                                 : returns_other) = true;
    }
  }
  return transfers || (returns_balances && !returns_other);
}

}  // namespace ordeal::checkers
