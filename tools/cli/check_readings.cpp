#include "tools/cli/check_readings.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "checkers/codes.hpp"
#include "checkers/formats/initial_values.hpp"
#include "checkers/stop.hpp"
#include "tools/report/numbers.hpp"
#include "tools/scenario/whole_number.hpp"

namespace ordeal::tools {
namespace {

using checkers::NilRead;
using checkers::Verdict;

constexpr const char* kRestsOnReading = "EVD005";
constexpr std::uint64_t kStepsOfOtherReading = 5'000'000;

checkers::Value value_of(const std::string& word, checkers::History& history) {
  if (word == "nil") return checkers::Value::nil();
  std::int64_t number = 0;
  if (parse_integer(word, number)) return checkers::Value::integer(number);
  const bool quoted = word.size() >= 2 && word.front() == '"' && word.back() == '"';
  return history.text_value(quoted ? word.substr(1, word.size() - 2) : word);
}

// Counts the reads that returned nil although a write to their key had completed before they began.
std::size_t reads_of_nothing(const checkers::History& history) {
  std::map<checkers::KeyId, checkers::EventNumber> written;  // earliest write completion
  std::size_t count = 0;
  for (const checkers::Operation& operation : history.operations()) {
    const auto first = written.try_emplace(operation.key, checkers::kNever).first;
    if (!operation.is_ok()) continue;
    if (operation.function != checkers::Function::kRead) {
      first->second = std::min(first->second, operation.complete_event);
    } else if (operation.output.is_nil() && first->second < operation.invoke_event) {
      ++count;
    }
  }
  return count;
}

// Returns the verdict under other `semantics`, or unknown if the check exceeds a small step budget.
Verdict verdict_if(checkers::Judge& judge, const checkers::CheckerRow& checker,
                   const checkers::Semantics& semantics) {
  checkers::CheckOptions options = judge.options();
  options.semantics = semantics;
  options.shrink = false;
  options.keep_order = false;
  options.steps_max = std::min(options.steps_max, kStepsOfOtherReading);
  return checker.check(judge.history(), options).verdict;
}

void tell_nil_reads(checkers::Judge& judge, const checkers::CheckerRow& checker,
                    checkers::Report& report) {
  const std::size_t count = reads_of_nothing(judge.history());
  if (count == 0 || report.verdict == Verdict::kUnknown || checkers::is_stopped()) return;
  checkers::Semantics semantics = judge.options().semantics;
  const bool is_nothing = semantics.nil_read == NilRead::kNothingThere;
  semantics.nil_read = is_nothing ? NilRead::kMatchesAnything : NilRead::kNothingThere;
  const Verdict other = verdict_if(judge, checker, semantics);
  if (other == Verdict::kUnknown || other == report.verdict) return;
  const std::string found =
      counted(count, "read") + " found nothing where something had been written: ";
  const bool is_valid = report.verdict == Verdict::kValid;
  report.warnings.push_back(
      {kRestsOnReading,
       is_valid ? "valid, but " + found +
                      "taken for reads that learned nothing. Invalid if "
                      "there was nothing (--nil-read nothing-there)"
                : found + "that decides it. Valid if these reads learned nothing (--nil-read "
                          "matches-anything)"});
}

// Warns if the history would be valid with failed writes treated as indeterminate. Many recorders
// report a timeout as a failure.
void tell_failed(checkers::Judge& judge, const checkers::CheckerRow& checker,
                 checkers::Report& report) {
  const auto& all = judge.history().operations();
  const auto wrote_in_vain = [](const checkers::Operation& operation) {
    return operation.is_fail() && operation.function != checkers::Function::kRead;
  };
  checkers::Semantics semantics = judge.options().semantics;
  const bool may_matter = report.verdict == Verdict::kInvalid &&
                          semantics.fail == checkers::FailMeaning::kNeverHappened &&
                          std::ranges::any_of(all, wrote_in_vain) && !checkers::is_stopped();
  if (!may_matter) return;
  semantics.fail = checkers::FailMeaning::kInDoubt;
  if (verdict_if(judge, checker, semantics) != Verdict::kValid) return;
  report.warnings.push_back({kRestsOnReading,
                             "valid if what failed may have happened all the same, as after a "
                             "timeout (--fail in-doubt)"});
}

void tell_initial_values(checkers::Report& report) {
  constexpr std::array kUnwritten = {checkers::kUnwrittenValue, checkers::kUnwrittenRegister};
  const bool is_unwritten = std::ranges::find(kUnwritten, report.code) != kUnwritten.end() ||
                            std::ranges::any_of(report.anomalies, [](const auto& anomaly) {
                              return anomaly.is_forbidden && anomaly.name == "garbage-read";
                            });
  if (is_unwritten && may_hold_something(report.model)) {
    report.warnings.push_back(
        {kRestsOnReading,
         "if the key held that value before the history began, say so: "
         "--initial KEY=VALUE, or --initial unknown for what was read first"});
  }
}

// Returns whether a valid history is valid only with the initial values that its reader guessed,
// and adds a warning if so.
bool needs_guessed_initial(checkers::Judge& judge, const checkers::CheckerRow& checker,
                           checkers::Report& report) {
  checkers::Semantics semantics = judge.options().semantics;
  if (semantics.is_initial_told || semantics.initial_of_keys == nullptr) return false;
  const std::string guess = checkers::initial_text(semantics, judge.history());
  semantics.initial_of_keys = nullptr;
  if (verdict_if(judge, checker, semantics) == Verdict::kValid) return false;
  report.warnings.push_back(
      {kRestsOnReading,
       "reads returned values that no operation had written. The history is valid only if the keys "
       "held them before it began (initial " +
           guess +
           "). If they did, pass --initial VALUE, --initial KEY=VALUE or --initial unknown; if "
           "they were empty, pass --initial nil"});
  return true;
}

// Without --total, the bank checker verifies only that reads agree with each other. Adds a warning
// about that, and returns whether there was just one read, so that nothing was verified.
bool needs_guessed_total(const checkers::Judge& judge, checkers::Report& report) {
  if (report.checker != "bank" || judge.options().total) return false;
  const auto has_balances = [](const checkers::Operation& operation) {
    return operation.function == checkers::Function::kRead && operation.output.is_list();
  };
  const bool is_single = std::ranges::count_if(judge.history().operations(), has_balances) < 2;
  report.warnings.push_back(
      {kRestsOnReading,
       std::string(is_single ? "the total was taken from the only read, so it was not checked"
                             : "all reads have the same total, but the initial total is not "
                               "known, so money lost before the first read goes unnoticed") +
           ". Pass --total NUMBER"});
  return is_single;
}

}  // namespace

checkers::Value parse_history_value(const std::string& word, checkers::History& history) {
  return value_of(word, history);
}

bool may_hold_something(const std::string& model) {
  return model.ends_with("register") || model == "counter";
}

void set_initial(const std::vector<std::string>& words, checkers::History& history,
                 checkers::Semantics& semantics) {
  history.forget_initial_values();  // the reader's guesses
  if (std::ranges::count(words, "unknown") > 0) {
    find_initial_values(history, checkers::FirstReads::kBeforeAnyWrite);
    find_initial_values(history, checkers::FirstReads::kAll);
  }
  for (const std::string& word : words) {
    if (word == "unknown") continue;
    const std::size_t sign = word.find('=');
    if (sign != std::string::npos && !word.starts_with('"')) {
      history.set_initial_value(value_of(word.substr(0, sign), history),
                                value_of(word.substr(sign + 1), history));
    } else {
      semantics.initial = value_of(word, history);
    }
  }
  const bool has_own = !history.initial_values().by_key.empty();
  semantics.initial_of_keys = has_own ? &history.initial_values() : nullptr;
  semantics.is_initial_told = true;
}

void tell_missing_times(const checkers::Judge& judge, checkers::Report& report) {
  if (report.verdict != Verdict::kValid || judge.history().has_real_time()) return;
  report.warnings.push_back({kRestsOnReading,
                             "valid as far as each client by itself goes: the file has no times of "
                             "calls and returns, so nobody can tell whether a read was stale"});
}

void tell_readings(checkers::Judge& judge, const checkers::CheckerRow& checker,
                   checkers::Report& report) {
  if (!report.refusal.empty()) return;
  tell_nil_reads(judge, checker, report);
  tell_failed(judge, checker, report);
  tell_initial_values(report);
}

bool withhold_guessed_verdict(checkers::Judge& judge, const checkers::CheckerRow& checker,
                              checkers::Report& report) {
  if (report.verdict != Verdict::kValid) return false;
  if (!needs_guessed_initial(judge, checker, report) && !needs_guessed_total(judge, report)) {
    return false;
  }
  report.verdict = Verdict::kUnknown;
  for (checkers::KeyReport& key : report.keys) key.verdict = Verdict::kUnknown;
  report.models_satisfied.clear();
  return true;
}

}  // namespace ordeal::tools
