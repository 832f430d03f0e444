#include "tools/report/counterexample_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "tools/deploy/deployment_protocol.hpp"
#include "tools/scenario/load_checks.hpp"
#include "tools/scenario/print.hpp"
#include "tools/support/numbers.hpp"
#include "tools/support/style.hpp"

namespace ordeal::tools {
namespace {

bool asks(const Step& step) {
  return step.kind == StepKind::perform || step.kind == StepKind::begin;
}

std::string without_braces(const std::string& text) { return text.substr(1, text.size() - 2); }

}  // namespace

std::string counterexample_text(const Scenario& counterexample, bool is_minimal) {
  const std::string need =
      is_minimal ? "; each is required" : "; shrinking is incomplete, so some may be unnecessary";
  return hanging("  ", "Minimal counterexample with " + size_text(counterexample) + need + ":") +
         elements_text(counterexample);
}

std::string size_text(const Scenario& counterexample) {
  const auto operations =
      static_cast<std::uint64_t>(std::ranges::count_if(counterexample.steps, &asks));
  std::vector<std::string> parts;
  const auto add = [&](std::uint64_t count, const std::string& noun) {
    if (count != 0) parts.push_back(counted(count, noun));
  };
  add(counterexample.faults.size(), "fault");
  if (const auto& arrivals = counterexample.workload.arrivals)
    add(arrivals->bursts.size(), "burst");
  add(operations, "operation");
  add(counterexample.steps.size() - operations, "other step");
  add(counterexample.overrides.size(), "decision");
  const char* nothing = measures_load(counterexample) ? "no faults" : "no faults or operations";
  return (parts.empty() ? nothing : enumerated(parts)) + " on " +
         counted(counterexample.nodes.size(), "node");
}

std::string elements_text(const Scenario& counterexample) {
  std::vector<std::pair<sim::Time, std::string>> lines;
  sim::Time last{};
  for (const Step& step : counterexample.steps) {
    last = std::max(last, step.at.value_or(last));
    lines.emplace_back(last, without_braces(step_text(step)));
  }
  for (const sim::PlannedFault& fault : counterexample.faults) {
    const std::string text = without_braces(fault_text(fault));
    lines.emplace_back(fault.at.value_or(sim::Time{}), text.substr(text.find(", ") + 2));
  }
  std::ranges::stable_sort(lines, {}, &std::pair<sim::Time, std::string>::first);
  std::string out;
  for (const auto& [time, line] : lines) out += hanging("      ", line);
  for (const auto& [name, value] : counterexample.overrides) {
    out += hanging("      ", name + " = " + value);
  }
  if (const auto& arrivals = counterexample.workload.arrivals) {
    for (const Arrivals::Burst& burst : arrivals->bursts) {
      out += hanging("      ", "a burst of " + counted(burst.count, "request") + " at " +
                                   sim::duration_text(burst.at));
    }
  }
  if (measures_load(counterexample)) {
    out += hanging("      ", "with seed " + std::to_string(counterexample.seeds.first) +
                                 " and the scenario's load, for " +
                                 sim::duration_text(counterexample.run_time));
  } else if (counterexample.protocol == kDeployment) {
    out += hanging("      ",
                   "with seed " + std::to_string(counterexample.seeds.first) + " and " +
                       counted(static_cast<std::uint64_t>(counterexample.clients.count), "client") +
                       ", for " + sim::duration_text(counterexample.run_time));
  }
  return out;
}

}  // namespace ordeal::tools
