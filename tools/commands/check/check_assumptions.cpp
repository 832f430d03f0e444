#include "tools/commands/check/check_assumptions.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "checkers/core/codes.hpp"
#include "checkers/core/stop.hpp"
#include "checkers/formats/initial_values.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/options/observations.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

using checkers::NilRead;
using checkers::Verdict;

// Counts the reads that returned nil although a write to their key had completed before they began.
std::size_t reads_of_nothing(const checkers::History& history) {
  // by key: the earliest completion of a write
  std::vector<checkers::EventNumber> written(history.key_count(), checkers::kNever);
  std::size_t count = 0;
  for (const checkers::Operation& operation : history.operations()) {
    checkers::EventNumber& first = written[static_cast<std::size_t>(operation.key)];
    if (!operation.is_ok()) continue;
    if (operation.function != checkers::Function::read) {
      first = std::min(first, operation.complete_event);
    } else if (operation.output.is_nil() && first < operation.invoke_event) {
      ++count;
    }
  }
  return count;
}

void report_nil_reads(checkers::HistoryChecker& history_checker,
                      const checkers::CheckerSpec& checker, checkers::Report& report) {
  const std::size_t count = reads_of_nothing(history_checker.history());
  if (count == 0 || report.verdict == Verdict::unknown || checkers::is_stopped()) return;
  checkers::Semantics semantics = history_checker.options().semantics;
  const bool is_nothing = semantics.nil_read == NilRead::value_was_nil;
  semantics.nil_read = is_nothing ? NilRead::matches_anything : NilRead::value_was_nil;
  const Verdict other = verdict_if(history_checker, checker, semantics);
  if (other == Verdict::unknown || other == report.verdict) return;
  const std::string found =
      counted(count, "read") + " found nothing where something had been written: ";
  const bool is_valid = report.verdict == Verdict::valid;
  report.warnings.push_back(
      {kDependsOnAssumption, is_valid
                                 ? "valid, but " + found +
                                       "assumed to give no information. Invalid if the key was "
                                       "empty (--nil-read nothing-there)"
                                 : found + "the verdict depends on this. Valid if these reads give "
                                           "no information (--nil-read "
                                           "matches-anything)"});
}

// Warns if the history would be valid with failed writes treated as indeterminate. Many recorders
// report a timeout as a failure.
void report_failed(checkers::HistoryChecker& history_checker, const checkers::CheckerSpec& checker,
                   checkers::Report& report) {
  const auto& all = history_checker.history().operations();
  const auto is_failed_write = [](const checkers::Operation& operation) {
    return operation.is_fail() && operation.function != checkers::Function::read;
  };
  checkers::Semantics semantics = history_checker.options().semantics;
  const bool may_matter = report.verdict == Verdict::invalid &&
                          semantics.fail == checkers::FailMeaning::never_happened &&
                          std::ranges::any_of(all, is_failed_write) && !checkers::is_stopped();
  if (!may_matter) return;
  semantics.fail = checkers::FailMeaning::in_doubt;
  if (verdict_if(history_checker, checker, semantics) != Verdict::valid) return;
  report.warnings.push_back({kDependsOnAssumption,
                             "valid if failed operations may still have taken effect, as after a "
                             "timeout (--fail in-doubt)"});
}

void report_initial_values(checkers::Report& report) {
  constexpr std::array kUnwritten = {checkers::kUnwrittenValue, checkers::kUnwrittenRegister};
  const bool is_unwritten = std::ranges::find(kUnwritten, report.code) != kUnwritten.end() ||
                            std::ranges::any_of(report.anomalies, [](const auto& anomaly) {
                              return anomaly.is_forbidden && anomaly.name == "garbage-read";
                            });
  if (is_unwritten && accepts_initial_values(report.model)) {
    report.warnings.push_back(
        {kDependsOnAssumption,
         "if the key held that value before the history began, pass "
         "--initial KEY=VALUE, or --initial unknown to use the first value read"});
  }
}

// Returns whether a valid history is valid only with the initial values that its reader guessed,
// and adds a warning if so.
bool needs_guessed_initial(checkers::HistoryChecker& history_checker,
                           const checkers::CheckerSpec& checker, checkers::Report& report) {
  checkers::Semantics semantics = history_checker.options().semantics;
  if (semantics.is_initial_specified || semantics.initial_of_keys == nullptr) return false;
  const std::string guess = checkers::initial_text(semantics, history_checker.history());
  semantics.initial_of_keys = nullptr;
  if (verdict_if(history_checker, checker, semantics) == Verdict::valid) return false;
  report.warnings.push_back(
      {kDependsOnAssumption,
       "reads returned values that no operation had written. The history is valid only if the keys "
       "held them before it began (initial " +
           guess +
           "). If they did, pass --initial VALUE, --initial KEY=VALUE or --initial unknown; if "
           "they were empty, pass --initial nil"});
  return true;
}

// Without --total, the bank checker verifies only that reads agree with each other. Adds a warning
// about that, and returns whether there was just one read, so that nothing was verified.
bool needs_guessed_total(const checkers::HistoryChecker& history_checker,
                         checkers::Report& report) {
  if (report.checker != "bank" || history_checker.options().total) return false;
  const auto has_balances = [](const checkers::Operation& operation) {
    return operation.function == checkers::Function::read && operation.output.is_list();
  };
  const bool is_single =
      std::ranges::count_if(history_checker.history().operations(), has_balances) < 2;
  report.warnings.push_back(
      {kDependsOnAssumption,
       std::string(is_single ? "the total was taken from the only read, so it was not checked"
                             : "all reads have the same total, but the initial total is not "
                               "known, so money lost before the first read goes unnoticed") +
           ". Pass --total NUMBER"});
  return is_single;
}

// A bank does not start empty, so only two different balances of an account show a transfer.
bool has_transfer(const checkers::History& history) {
  std::map<std::string, checkers::Value> balances;
  for (const checkers::Operation& operation : history.operations()) {
    if (!operation.is_ok()) continue;
    if (operation.function != checkers::Function::read) return true;
    if (!operation.output.is_list()) continue;
    for (const checkers::Value account : history.values().elements_of(operation.output)) {
      const auto pair = history.values().elements_of(account);
      if (balances.emplace(history.values().plain(pair[0]), pair[1]).first->second != pair[1])
        return true;
    }
  }
  return false;
}

// A single id cannot be a duplicate. A simulated run does not need a second one, because it has
// properties too, but a history has nothing else.
bool has_single_id(const checkers::History& history, checkers::Report& report) {
  const auto has_id = [](const checkers::Operation& operation) {
    return !operation.output.is_nil();
  };
  if (report.checker != "unique-ids" || std::ranges::count_if(history.operations(), has_id) > 1)
    return false;
  report.warnings.push_back(checkers::Warning::of(
      checkers::kTooLittleEvidence, "only one id was generated", "there is nothing to compare"));
  return true;
}

}  // namespace

checkers::Value parse_history_value(const std::string& argument, checkers::History& history) {
  if (argument == "nil") return checkers::Value::nil();
  std::int64_t number = 0;
  if (parse_integer(argument, number)) return checkers::Value::integer(number);
  const bool quoted = argument.size() >= 2 && argument.front() == '"' && argument.back() == '"';
  return history.text_value(quoted ? argument.substr(1, argument.size() - 2) : argument);
}

bool accepts_initial_values(const std::string& model) {
  return model.ends_with("register") || model == "counter";
}

Verdict verdict_if(const checkers::HistoryChecker& history_checker,
                   const checkers::CheckerSpec& checker, const checkers::Semantics& semantics,
                   const checkers::History* other) {
  constexpr std::uint64_t kStepsMax = 5'000'000;
  checkers::CheckOptions options = history_checker.options();
  options.semantics = semantics;
  options.shrink = options.keep_order = false;
  options.steps_max = std::min(options.steps_max, kStepsMax);
  return checker.check(other != nullptr ? *other : history_checker.history(), options).verdict;
}

void set_initial(const std::vector<std::string>& arguments, checkers::History& history,
                 checkers::Semantics& semantics) {
  history.forget_initial_values();  // the reader's guesses
  if (std::ranges::contains(arguments, "unknown")) {
    find_initial_values(history, checkers::FirstReads::before_any_write);
    find_initial_values(history, checkers::FirstReads::all);
  }
  for (const std::string& argument : arguments) {
    if (argument == "unknown") continue;
    const std::size_t sign =
        argument.find('=', argument.starts_with('"') ? argument.find('"', 1) : 0);
    if (sign != std::string::npos) {
      history.set_initial_value(parse_history_value(argument.substr(0, sign), history),
                                parse_history_value(argument.substr(sign + 1), history));
    } else {
      semantics.initial = parse_history_value(argument, history);
    }
  }
  const bool has_own = !history.initial_values().by_key.empty();
  semantics.initial_of_keys = has_own ? &history.initial_values() : nullptr;
  semantics.is_initial_specified = true;
}

void warn_about_missing_times(const checkers::HistoryChecker& history_checker,
                              checkers::Report& report) {
  if (report.verdict != Verdict::valid || history_checker.history().has_real_time()) return;
  report.warnings.push_back({kDependsOnAssumption,
                             "valid for the order within each client only: the file has no "
                             "invocation and completion times, so stale reads cannot be detected"});
}

void warn_about_assumptions(checkers::HistoryChecker& history_checker,
                            const checkers::CheckerSpec& checker, checkers::Report& report) {
  if (!report.refusal.empty()) return;
  report_nil_reads(history_checker, checker, report);
  report_failed(history_checker, checker, report);
  report_initial_values(report);
}

bool downgrade_guessed_verdict(checkers::HistoryChecker& history_checker,
                               const checkers::CheckerSpec& checker, checkers::Report& report) {
  if (report.verdict != Verdict::valid) return false;
  if (!needs_guessed_initial(history_checker, checker, report) &&
      !needs_guessed_total(history_checker, report) &&
      !has_single_id(history_checker.history(), report)) {
    return false;
  }
  make_unknown(report);
  return true;
}

bool downgrade_without_update(const checkers::HistoryChecker& history_checker,
                              checkers::Report& report) {
  const checkers::History& history = history_checker.history();
  if (report.verdict != Verdict::valid || checkers::has_users_model(report)) return false;
  if (report.checker == "bank"
          ? has_transfer(history)
          : checkers::observations_of(history, history_checker.options().semantics).has_data())
    return false;
  report.warnings.insert(
      report.warnings.begin(),
      checkers::Warning::of(checkers::kTooLittleEvidence, "no update succeeded or was read",
                            "there is nothing to check"));
  make_unknown(report);
  return true;
}

}  // namespace ordeal::tools
