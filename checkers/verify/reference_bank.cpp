#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/reference_model.hpp"
#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

using Balances = std::vector<std::pair<Value, Value>>;

Balances balances_of(const History& history, const Operation& read) {
  Balances all;
  for (const Value account : elements_in(history, read.output)) {
    const auto pair = elements_in(history, account);
    if (pair.size() == 2) all.emplace_back(pair[0], pair[1]);
  }
  return all;
}

std::optional<ExactSum> sum_of(const Balances& balances) {
  ExactSum sum = 0;
  for (const auto& [account, balance] : balances) {
    if (!balance.is_integer()) return std::nullopt;
    sum += balance.as_integer();
  }
  return sum;
}

}  // namespace

// Every read must sum to the total, and may contain only accounts that appear in a transfer or in
// the first read with the correct sum. If no total was configured, the most frequent sum is used;
// ties go to the sum that was read first.
CheckOutcome reference_check_bank(const History& history, const VerdictClaim& claim) {
  std::vector<Balances> reads;
  std::set<std::string> accounts;  // as text, because JSON quotes the integer keys of an object
  const auto name_of = [&](Value account) { return history.values().plain(account); };
  for (const Operation& operation : history.operations()) {
    if (operation.function == Function::read) {
      const bool is_informative = operation.is_ok() && operation.output.is_list();
      if (is_informative) reads.push_back(balances_of(history, operation));
      continue;
    }
    const auto parts = elements_in(history, operation.input);
    for (std::size_t i = 0; i < parts.size() && i < 2; ++i) accounts.insert(name_of(parts[i]));
  }
  std::map<ExactSum, std::uint64_t> votes;
  for (const Balances& read : reads) {
    if (const auto sum = sum_of(read)) ++votes[*sum];
  }
  std::optional<ExactSum> total = claim.total;
  for (const Balances& read : reads) {
    const auto sum = claim.total ? std::nullopt : sum_of(read);
    if (sum && (!total || votes[*sum] > votes[*total])) total = sum;
  }
  const auto model = std::ranges::find_if(
      reads, [&](const Balances& read) { return total && sum_of(read) == total; });
  const bool knows_accounts = model != reads.end();
  if (knows_accounts) {
    for (const auto& [account, balance] : *model) accounts.insert(name_of(account));
  }
  const bool forbids_debts = claim.switches.negative_balance == NegativeBalance::forbidden;
  return violated_if(std::ranges::any_of(reads, [&](const Balances& read) {
    const bool is_wrong = std::ranges::any_of(read, [&](const auto& entry) {
      return entry.second.is_nil() || (forbids_debts && entry.second.as_integer() < 0) ||
             (knows_accounts && !accounts.contains(name_of(entry.first)));
    });
    const auto sum = sum_of(read);
    return is_wrong || (sum && sum != total);
  }));
}

}  // namespace ordeal::checkers
