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

// Reads that returned nothing although something had certainly been written to their key before.
std::size_t reads_of_nothing(const checkers::History& history) {
  std::map<checkers::KeyId, checkers::EventNumber> written;  // when the first write was over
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

// The verdict by another convention; unknown where that takes long.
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

// Many recorders call a timeout a failure.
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

void tell_initial_values(const checkers::Judge& judge, checkers::Report& report) {
  constexpr std::array kUnwritten = {checkers::kUnwrittenValue, checkers::kUnwrittenRegister};
  const checkers::Semantics& semantics = judge.options().semantics;
  if (report.verdict == Verdict::kValid && semantics.initial_of_keys != nullptr) {
    report.warnings.push_back(
        {kRestsOnReading,
         "valid, if keys held at first what was read of them before anybody wrote it: initial " +
             checkers::initial_text(semantics, judge.history()) +
             ". Invalid if they were empty (--initial nil)"});
  }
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

}  // namespace

checkers::Value parse_history_value(const std::string& word, checkers::History& history) {
  return value_of(word, history);
}

bool may_hold_something(const std::string& model) {
  return model.ends_with("register") || model == "counter";
}

void set_initial(const std::vector<std::string>& words, checkers::History& history,
                 checkers::Semantics& semantics) {
  for (const std::string& word : words) {
    const std::size_t sign = word.find('=');
    if (word == "unknown") {
      find_initial_values(history, checkers::FirstReads::kAll);
    } else if (sign != std::string::npos && !word.starts_with('"')) {
      history.set_initial_value(value_of(word.substr(0, sign), history),
                                value_of(word.substr(sign + 1), history));
    } else {
      history.forget_initial_values();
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
  const bool is_told = judge.options().semantics.is_initial_told;
  if (!is_told || report.verdict == Verdict::kInvalid) tell_initial_values(judge, report);
}

}  // namespace ordeal::tools
