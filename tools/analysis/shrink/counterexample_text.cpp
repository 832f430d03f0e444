#include "tools/analysis/shrink/counterexample_text.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "tools/core/report/violation_context.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

bool asks(const Step& step) {
  return step.kind == StepKind::perform || step.kind == StepKind::begin;
}

std::uint64_t operation_steps(const Scenario& scenario) {
  return static_cast<std::uint64_t>(std::ranges::count_if(scenario.steps, &asks));
}

// Returns the number of operations in the run that are not steps.
std::uint64_t unlisted_operations(const ShrinkResult& result) {
  return result.record.operations -
         std::min(result.record.operations, operation_steps(result.scenario));
}

std::uint64_t workload_operations(const ShrinkResult& result) {
  return result.scenario.workload.is_script_only() ? 0 : unlisted_operations(result);
}

std::string pause_text(const sim::process::ThreadPause& pause) {
  return "at: " + sim::duration_text(pause.at) + ", pause a thread of " + pause.node + " for " +
         sim::duration_text(pause.length) + " at " + pause.site;
}

std::string pause_report_text(const ShrinkResult& result) {
  std::string out = result.pause_report.empty() ? "" : "\n  Thread pauses:\n";
  for (const std::string& line : result.pause_report) out += hanging("    ", line);
  return out;
}

std::string losses_text(const ShrinkResult& result) {
  if (result.losses.total == 0) return "";
  return '\n' + protocol_diagnostics_text({losses_diagnostic(result.losses)}, SIZE_MAX);
}

std::string override_text(const std::string& name, const std::string& value) {
  if (!name.ends_with("/kept") || name.find("/disk/") != name.find('/'))
    return name + " = " + value;
  const std::filesystem::path path = name;
  const std::vector<std::string> parts(path.begin(), path.end());  // NODE/disk/N[/sector/N]/kept
  return "the power cut of " + parts[0] + (value == "true" ? " keeps " : " loses ") +
         (parts.size() > 5 ? "sector " + parts[4] + " of " : "") + "change " + parts[2] +
         " to its disk, which was not synced";
}

std::string elements_text(const Scenario& counterexample) {
  std::vector<std::pair<sim::Time, std::string>> lines;
  sim::Time last{};
  for (const Step& step : counterexample.steps) {
    last = std::max(last, step.at.value_or(last));
    lines.emplace_back(last, step_keys_text(step));
  }
  for (const sim::PlannedFault& fault : counterexample.faults)
    lines.emplace_back(fault.at.value_or(sim::Time{}), fault_keys_text(fault));
  for (const sim::process::ThreadPause& pause : counterexample.thread_pauses)
    lines.emplace_back(sim::Time{} + pause.at, pause_text(pause));
  std::ranges::stable_sort(lines, {}, &std::pair<sim::Time, std::string>::first);
  std::string out;
  for (const auto& [time, line] : lines) out += hanging("      ", line);
  for (const auto& [name, value] : counterexample.overrides) {
    out += hanging("      ", override_text(name, value));
  }
  if (const auto& arrivals = counterexample.workload.arrivals) {
    for (const Arrivals::Burst& burst : arrivals->bursts) {
      out += hanging("      ", "a burst of " + counted(burst.count, "request") + " at " +
                                   sim::duration_text(burst.at));
    }
  }
  return out;
}

// Describes the final reads and the seed, if the counterexample has them.
std::string remainder_text(const ShrinkResult& result) {
  const Scenario& scenario = result.scenario;
  std::string out;
  if (scenario.workload.is_script_only() && unlisted_operations(result) != 0) {
    out += hanging("      ", "followed by " + counted(unlisted_operations(result), "final read"));
  }
  if (scenario.randomness == sim::Randomness::none) return out;
  const std::string load =
      measures_load(scenario)
          ? "the scenario's load"
          : counted(static_cast<std::uint64_t>(scenario.clients.count), "client");
  return out + hanging("      ", "with seed " + std::to_string(scenario.seeds.first) + " and " +
                                     load + ", for " + sim::duration_text(scenario.run_time));
}

}  // namespace

std::string counterexample_text(const ShrinkResult& counterexample) {
  const std::string parts = elements_text(counterexample.scenario) + remainder_text(counterexample);
  return hanging("  ", counterexample_heading(counterexample) +
                           (parts.empty() ? "." : "; " + necessity_text(counterexample) + ':')) +
         parts + changed_settings_text(counterexample.changed_settings, "  ") +
         pause_report_text(counterexample) + losses_text(counterexample);
}

std::string changed_settings_text(const std::vector<ChangedSetting>& changes,
                                  const std::string& margin) {
  // A comment in a file does not depend on the terminal.
  const std::size_t columns = margin.starts_with('#') ? 100 : terminal().columns;
  if (changes.empty()) return "";
  std::string out, line = margin + "Changed by shrinking:";
  for (const ChangedSetting& each : changes) {
    const std::string item = ' ' + each.name + ": " + each.value + " (was " + each.original +
                             (&each == &changes.back() ? ")" : "),");
    if (line.size() + item.size() > columns) out += std::exchange(line, margin + "   ") + '\n';
    line += item;
  }
  return out + line + '\n';
}

std::string counterexample_heading(const ShrinkResult& counterexample) {
  const bool is_minimal = counterexample.is_minimal && workload_operations(counterexample) == 0;
  return (is_minimal ? "Minimal counterexample with " : "Counterexample with ") +
         size_text(counterexample);
}

std::string necessity_text(const ShrinkResult& counterexample) {
  if (!counterexample.is_minimal) return "some may be unnecessary";
  if (counterexample.has_zeroed_inputs) return "the zeros only simplify the run";
  return workload_operations(counterexample) == 0 ? "each is required"
                                                  : "the workload is not minimized";
}

std::string size_text(const ShrinkResult& counterexample) {
  const Scenario& scenario = counterexample.scenario;
  const std::uint64_t operations = operation_steps(scenario);
  std::vector<std::string> parts;
  const auto add = [&](std::uint64_t count, const std::string& noun) {
    if (count != 0) parts.push_back(counted(count, noun));
  };
  add(scenario.faults.size(), "fault");
  add(scenario.thread_pauses.size(), "thread pause");
  if (const auto& arrivals = scenario.workload.arrivals) add(arrivals->bursts.size(), "burst");
  add(operations + workload_operations(counterexample), "operation");
  add(scenario.steps.size() - operations, "other step");
  add(scenario.overrides.size(), "decision");
  const char* nothing =
      counterexample.record.operations != 0 ? "no faults" : "no faults or operations";
  return (parts.empty() ? nothing : enumerated(parts)) + " on " +
         counted(scenario.nodes.size(), "node");
}

}  // namespace ordeal::tools
