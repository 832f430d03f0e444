#include "tools/core/report/run_report.hpp"

#include <algorithm>
#include <array>

#include "tools/core/report/exhaustion_text.hpp"
#include "tools/core/report/headline.hpp"
#include "tools/core/report/lattice_text.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/report/witness_table.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/failure_sections.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kFaultLinesMax = 8;
constexpr std::size_t kRoleLinesMax = 6;
constexpr std::size_t kEventLinesMax = 40;
constexpr std::size_t kStackLinesMax = 16;
constexpr std::size_t kOutputLinesMax = 8;
constexpr std::size_t kSanitizerLinesMax = 40;

struct VerdictSign {
  std::string sign;
  std::string word;
  Tint tint;
};

VerdictSign sign_of(const Style& style, const Scenario& scenario, const RunRecord& record) {
  if (record.regression_status == RegressionStatus::fails && record.expected &&
      !record.failures.empty())
    return {"?", "FAILS, as known", Tint::doubt};
  if (record.regression_status == RegressionStatus::fails)
    return {style.cross(), "FAILS", Tint::bad};
  if (record.regression_status == RegressionStatus::fixed)
    return {style.tick(), "FIXED", Tint::good};
  if (record.regression_status == RegressionStatus::not_reproduced)
    return {"?", "NOT REPRODUCED", Tint::doubt};
  if (record.regression_status == RegressionStatus::stale) return {"?", "STALE", Tint::doubt};
  const FailurePattern& wanted = scenario.expect.failure;
  switch (record.verdict) {
    case RunVerdict::pass:
      if (record.is_known_failure()) return {"~", "KNOWN FAILURE", Tint::doubt};
      if (record.expected) return {style.tick(), "", Tint::good};
      return {style.cross(),
              scenario.expect.inconclusive ? "PASSED, but an inconclusive run was expected"
                                           : "PASSED, but a violation was expected",
              Tint::bad};
    case RunVerdict::violation:
      if (record.expected) return {style.tick(), "VIOLATION, as expected", Tint::good};
      if (!scenario.expect.violation || wanted.empty())
        return {style.cross(), "VIOLATION", Tint::bad};
      return {style.cross(), "VIOLATION, not the expected " + wanted.text(), Tint::bad};
    case RunVerdict::inconclusive:
      if (record.expected) return {style.tick(), "INCONCLUSIVE, as expected", Tint::good};
      return {"?", "INCONCLUSIVE", Tint::doubt};
    case RunVerdict::broken:
      return {"!", "BROKEN", Tint::bad};
  }
  return {"?", "", Tint::doubt};
}

// Returns the source location of the check in the scenario:
//   --> file:21:5  check: linearizable (key "x")
std::string place_line(const Scenario& scenario, const CheckResult& check) {
  SourceLocation place = check.check.location;
  if (place.file.empty()) place.file = scenario.location.file;
  const std::string line = "  --> " + (place.line == 0 ? place.file : place.text());
  std::string asked = "check: " + check.name;
  if (check.report && !check.report->key.empty()) asked += " (key \"" + check.report->key + "\")";
  return columns_of(line) + 2 + columns_of(asked) <= terminal().columns
             ? line + "  " + asked + '\n'
             : line + "\n      " + asked + '\n';
}

// Returns the headline, then `location`, and then the rest of a long title.
std::string error_line(const Style& style, const std::string& code, const std::string& title,
                       const std::string& location = "") {
  const std::string lead = "error[" + code + "]:";
  const auto [headline, rest] =
      headline_of(title, std::max(terminal().columns, 2 * lead.size()) - lead.size() - 1);
  return hanging(style.painted(Tint::bad, lead) + ' ', headline) + location +
         (rest.empty() ? "" : '\n' + hanging("  ", rest));
}

// Returns the checks that held, such as "linearizable ✓ 3 keys   election-safety ✓", and a line
// with those that were not evaluated.
std::string checks_lines(const Style& style, const RunResult& result) {
  std::vector<std::string> held;
  std::vector<std::string> unevaluated;
  for (const CheckResult& check : result.checks) {
    if (check.is_about_run || check.is_known) continue;
    if (check.evaluation() != Evaluation::held) {
      unevaluated.push_back(check.name);
      continue;
    }
    const bool is_plain = check.property || check.summary.empty();
    held.push_back(check.name + ' ' + style.painted(Tint::good, style.tick()) +
                   (is_plain ? "" : ' ' + check.summary));
  }
  if (held.empty()) return not_evaluated_line(style, unevaluated);
  held.front().insert(0, 2, ' ');
  return facts_line(held, 2) + not_evaluated_line(style, unevaluated);
}

// Lists the failures other than the leading one, unless they are known.
std::string other_failures_text(const RunRecord& record) {
  std::string out;
  for (const RunFailure& failure : record.failures) {
    if (failure.key == record.key || failure.is_known) continue;
    const std::string& code = failure.key.code;
    out += hanging("  also" + (code.empty() ? "" : ' ' + code) + ": ", failure.description);
  }
  return out.empty() ? out : '\n' + out;
}

std::string commands_text(const Style& style, const std::vector<NextCommand>& commands) {
  std::string out;
  for (const NextCommand& next : commands) {
    out += command_lines("  " + padded(next.purpose, 9), style.painted(Tint::strong, next.command));
  }
  return out;
}

// Prefixes a non-empty section with a blank line.
std::string part(const std::string& text) { return text.empty() ? text : '\n' + text; }

std::string property_text(const RunReportInput& input, const protocols::Property& property) {
  const std::string out =
      hanging("  ", "First violated at " + instant_text(property.first_violation().at) +
                        (property.first_violation().event == 0
                             ? ""
                             : ", event " + grouped(property.first_violation().event)) +
                        "; checked " + counted(property.checks, "time") + ", false " +
                        counted(property.violations, "time") + '.');
  return out + part(causes_text(input.result));
}

std::string violation_text(const RunReportInput& input) {
  const CheckResult& check = *input.result.leading_check();
  std::string out =
      '\n' + error_line(input.style, check.code, check.title, place_line(input.scenario, check));
  if (check.report) out += part(witness_text(input.style, input.result.history, *check.report));
  if (check.property) out += part(property_text(input, *check.property));
  const Window window = window_of(input.result, check);
  if (input.scenario.randomness == sim::Randomness::none) {
    out += part(event_summary_text(input.style, input.result, window, kEventLinesMax));
    return out + other_failures_text(input.record) + part(input.counterexample);
  }
  out += part(faults_text(input.style, input.result, window, input.attributions, kFaultLinesMax));
  if (check.report || check.property || check.outage) {
    out += part(roles_text(input.scenario, input.result, check, window, kRoleLinesMax));
  }
  return out + other_failures_text(input.record) + part(input.counterexample);
}

std::string certificates_text(const RunResult& result) {
  std::string out;
  for (const CheckResult& check : result.checks) {
    if (!check.certificate.empty()) out += hanging("  " + check.name + ": ", check.certificate);
  }
  return out;
}

// Lists the weakest violated and strongest satisfied models for the checks that request them
// (`classify`) and for the reported violation. Identical lists are printed once.
std::string model_bounds_text(const RunResult& result) {
  std::vector<std::string> bounds_texts;
  const CheckResult* leading = result.leading_check();
  for (const CheckResult& check : result.checks) {
    const bool is_explained = &check == leading && check.verdict == RunVerdict::violation;
    if (!check.report || (!is_explained && !check.check.get_if<HistoryCheck>()->classify)) continue;
    const std::string bounds = lattice_text(*check.report);
    if (std::ranges::find(bounds_texts, bounds) == bounds_texts.end())
      bounds_texts.push_back(bounds);
  }
  return joined(bounds_texts, "");
}

std::string spin_text(const RunReportInput& input) {
  return '\n' + error_line(input.style, input.record.key.code, input.record.title) +
         hanging("  ", "The run stopped at " + instant_text(input.result.failure->time) +
                           ". The thread is in an endless loop or in a long computation. If it "
                           "waits for another one, turn off the program's busy polling.");
}

// Returns every reason why the run is inconclusive.
std::string inconclusive_text(const RunReportInput& input) {
  std::string out;
  for (const CheckResult& check : input.result.checks) {
    if (check.verdict != RunVerdict::inconclusive) continue;
    const bool is_exhausted = check.report && check.report->exhausted;
    out += hanging("  " + check.name + ": ",
                   is_exhausted ? exhaustion_text(*check.report->exhausted) + '.' : check.title);
  }
  return out;
}

// Returns a section with the first `head` and the last `tail` of `lines`, which are not wrapped.
std::string listing(const std::string& title, const std::vector<std::string>& lines,
                    std::size_t head, std::size_t tail) {
  std::string out = lines.empty() ? "" : "  " + title + '\n';
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (i < head || i + tail >= lines.size()) {
      out += "    " + lines[i] + '\n';
    } else if (i == head) {
      out += "    (" + counted(lines.size() - head - tail, "more line") + ")\n";
    }
  }
  return out;
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  for (const std::string& line : split_at(text, '\n')) {
    if (line.find_first_not_of("= ") != std::string::npos) lines.push_back(line);
  }
  return lines;
}

// Returns the sanitizer's report, or the last output of the node that crashed.
std::string crash_output_text(const RunResult& result) {
  const sim::Failure& failure = *result.failure;
  if (failure.kind == sim::FailureKind::sanitizer) {
    const std::string report = failure.output.substr(0, failure.output.find("Shadow bytes"));
    std::vector<std::string> lines = lines_of(report);
    std::erase_if(lines, [](const std::string& line) {  // the simulator's frames
      constexpr std::array kMarks = {"ordeal::sim::", "/include/ordeal/", "make_fcontext"};
      const auto has = [&](const char* mark) { return line.contains(mark); };
      return has("    #") && std::ranges::any_of(kMarks, has);
    });
    return listing("The sanitizer's report:", lines, kSanitizerLinesMax, 1);
  }
  const auto log = std::ranges::find(result.protocol.logs, failure.node, &protocols::NodeLog::node);
  const std::string& text = log != result.protocol.logs.end() ? log->text : failure.output;
  return listing("Last output of " + failure.node + ':', lines_of(text), 0, kOutputLinesMax);
}

// Returns the stack, the output and the history that led to a crash.
std::string crash_context_text(const RunReportInput& input) {
  const sim::Failure& failure = *input.result.failure;
  std::string out = part(listing("Stack:", failure.stack, kStackLinesMax, 0)) +
                    part(crash_output_text(input.result)) + part(causes_text(input.result));
  const Window window{failure.time, failure.time};
  out += part(
      input.scenario.randomness == sim::Randomness::none
          ? event_summary_text(input.style, input.result, window, kEventLinesMax)
          : faults_text(input.style, input.result, window, input.attributions, kFaultLinesMax));
  return out + part(input.counterexample);
}

std::string broken_text(const RunReportInput& input) {
  if (!input.result.failure) return {};
  const sim::Failure& failure = *input.result.failure;
  if (failure.kind == sim::FailureKind::program) {
    return '\n' + error_line(input.style, failure.code, failure.message) +
           (failure.details.empty() ? "" : failure.details + '\n');
  }
  if (failure.kind == sim::FailureKind::script) {
    std::string out = "\n";
    for (const std::string& line : lines_of(failure.reason() + '\n' + failure.details))
      out += hanging("  ", line);
    return out;
  }
  const bool has_crashed = input.result.has_crashed();
  std::string out =
      '\n' + (has_crashed ? error_line(input.style, input.record.key.code, input.record.title)
                          : hanging("  ", failure.reason()));
  out += "    node   " + failure.node + '\n';
  out += "    fiber  " + failure.fiber + '\n';
  out += "    event  " + grouped(failure.event) + ", at " + instant_text(failure.time) + '\n';
  out += "    seed   " + std::to_string(failure.seed) + '\n';
  return has_crashed ? out + crash_context_text(input) : out;
}

}  // namespace

std::string header_text(const Style& style, const Scenario& scenario, const RunRecord& record) {
  const VerdictSign verdict = sign_of(style, scenario, record);
  std::string head = style.painted(verdict.tint, verdict.sign) + ' ' + scenario.name + "  seed " +
                     std::to_string(record.seed);
  if (!verdict.word.empty()) head += "  " + style.painted(verdict.tint, verdict.word);
  std::vector<std::string> facts = {head};
  if (record.events == 0) return facts_line(facts, 2);
  facts.push_back(simulated_text(record.simulated_ns) + " simulated in " +
                  wall_text(record.wall_ns));
  if (record.operations != 0) {
    facts.push_back(counted(record.operations, "op") + " (" +
                    percent_text(record.ok, record.operations) + " ok)");
  }
  if (!record.faults.empty()) facts.push_back(counted(record.faults.size(), "fault"));
  facts.push_back("trace " + short_digest(record.digest));
  if (record.determinism == protocols::Determinism::same_machine) {
    facts.back() += " on this machine";
  } else if (record.determinism != protocols::Determinism::full) {
    facts.push_back(determinism_text(record.determinism));
  }
  return facts_line(facts, 2);
}

std::string not_evaluated_line(const Style& style, const std::vector<std::string>& names) {
  if (names.empty()) return "";
  return hanging("  " + style.painted(Tint::doubt, "not evaluated:") + ' ', comma_list(names));
}

std::string warnings_text(const Style& style, const RunRecord& record) {
  std::string out;
  for (const auto& [code, text] : record.warnings) {
    const std::string lead = code.empty() ? "warning:" : "warning[" + code + "]:";
    out += hanging("  " + style.painted(Tint::doubt, lead) + ' ', text);
  }
  return out;
}

std::string expectation_text(const Expectation& expectation) {
  if (expectation.inconclusive) return "expected an inconclusive run";
  if (!expectation.violation) return "expected a pass";
  return expectation.failure.empty() ? "expected a violation"
                                     : "expected violation " + expectation.failure.text();
}

std::string unmatched_text(const KnownFailure& known, std::uint64_t runs) {
  return known.location.text() + ": the known failure " + known.pattern.text() + " (" +
         known.reason + ") did not occur " +
         (known.needs.empty() ? "" : "with " + known.needs + ' ') + "in " + counted(runs, "run") +
         "; remove it if it is fixed";
}

std::string known_failure_text(const Scenario& scenario, const FailureKey& key,
                               const std::string& description) {
  std::vector<std::string> reasons;
  for (const KnownFailure& known : scenario.known_failures) {
    if (known.matches(key)) reasons.push_back(known.reason);
  }
  return "known (" + joined(reasons, "; ") + "): " + description;
}

std::string run_report(const RunReportInput& input) {
  std::string out = header_text(input.style, input.scenario, input.record);
  switch (input.record.verdict) {
    case RunVerdict::pass:
      out += checks_lines(input.style, input.result);
      break;
    case RunVerdict::inconclusive:
      if (input.result.failure && input.result.failure->kind == sim::FailureKind::spin) {
        out += spin_text(input);
        break;
      }
      out += inconclusive_text(input) + checks_lines(input.style, input.result);
      break;
    case RunVerdict::broken:
      out += broken_text(input) + other_failures_text(input.record);
      break;
    case RunVerdict::violation:
      // Print the scenario's description only for the expected violation. It is irrelevant to any
      // other failure.
      if (input.record.expected && !input.scenario.about.empty()) {
        out += '\n' + hanging("  ", input.scenario.about);
      }
      out += violation_text(input);
      break;
  }
  for (const RunFailure& failure : input.record.failures) {
    if (failure.is_known)
      out += hanging("  ", known_failure_text(input.scenario, failure.key, failure.description));
  }
  const std::string bounds_texts = model_bounds_text(input.result);
  out += input.record.verdict == RunVerdict::pass ? bounds_texts : part(bounds_texts);
  const std::string certificates = certificates_text(input.result);
  out += input.record.verdict == RunVerdict::pass ? certificates : part(certificates);
  const std::size_t lines_max = input.scenario.traits().diagnostic_lines_max;
  out += part(protocol_diagnostics_text(reported_sections(input.result), lines_max));
  const std::string warnings = warnings_text(input.style, input.record);
  const bool is_short = input.record.verdict == RunVerdict::pass;
  out += is_short ? warnings : part(warnings);
  return out + part(commands_text(input.style, input.commands));
}

}  // namespace ordeal::tools
