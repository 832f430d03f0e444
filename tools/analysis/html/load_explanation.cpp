#include "tools/analysis/html/load_explanation.hpp"

#include <algorithm>

#include "tools/analysis/html/explanation_html.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

// Returns the consecutive requests with the largest excess of bad requests over half of their share
// in the check's window (the maximum subarray; Bentley 1984). The first and the last are bad.
std::vector<LoggedRequest> worst_period(const RunResult& result, const LoadCheck& check) {
  const std::vector<LoggedRequest> all =
      result.clients.request_log.select(check.function, check.accepts_degraded);
  const auto requests = arrived_between(all, check.from.value_or(sim::Duration{}),
                                        check.to.value_or(result.simulated));
  const auto is_bad = [&](const LoggedRequest& request) {
    const RequestFate fate = fate_of(request, *check.deadline);
    return fate != RequestFate::good && fate != RequestFate::undecided;
  };
  const std::int64_t bad = std::ranges::count_if(requests, is_bad);
  std::span<const LoggedRequest> worst;
  std::int64_t best = 0, sum = 0;
  for (std::size_t first = 0, i = 0; i < requests.size(); ++i) {
    if (sum <= 0) first = i;
    sum =
        std::max<std::int64_t>(sum, 0) + (is_bad(requests[i]) ? 2 * std::ssize(requests) : 0) - bad;
    if (sum <= best) continue;
    best = sum;
    worst = requests.subspan(first, i + 1 - first);
  }
  return {worst.begin(), worst.end()};
}

}  // namespace

const Check* violated_load_check(const RunResult& result) {
  const CheckResult* leading =
      result.verdict == RunVerdict::violation ? result.leading_check() : nullptr;
  return leading != nullptr && leading->check.load() != nullptr ? &leading->check : nullptr;
}

std::optional<sim::Time> degradation_time(const Scenario& scenario, const RunResult& result) {
  const auto period = worst_period(result, load_selection(scenario, *violated_load_check(result)));
  return period.empty() ? std::nullopt : std::optional(period.front().ended);
}

std::string load_explanation_html(const ChartedRun& run, const RunRecord& record) {
  constexpr std::size_t kFaultsMax = 5;
  const Check& check = *violated_load_check(run.result);
  const LoadCheck selection = load_selection(run.scenario, check);
  const std::vector<LoggedRequest> period = worst_period(run.result, selection);
  const sim::Time start = period.empty() ? sim::Time{} : period.front().arrived;

  // The necessary faults are listed, and then those nearest to the worst period.
  std::vector<std::size_t> faults;
  for (std::size_t i = 0; i < run.result.faults.size(); ++i) {
    if (run.result.faults[i].affected_any_node) faults.push_back(i);
  }
  std::ranges::stable_sort(faults, {}, [&](std::size_t i) {
    return std::pair(!record.faults[i].needed.value_or(false),
                     std::chrono::abs(run.result.faults[i].began - start));
  });
  const std::size_t omitted = faults.size() - std::min(faults.size(), kFaultsMax);
  faults.resize(faults.size() - omitted);
  std::ranges::sort(faults);
  std::vector<sim::Time> marks;
  std::string steps;
  for (const std::size_t i : faults) {
    marks.push_back(run.result.faults[i].began);
    steps += text_element("li", "",
                          "Fault at " + instant_text(marks.back()) + ": " +
                              fault_description(run.result.faults[i]) + '.');
  }
  if (period.size() > 1 && !check.is<AmplificationCheck>()) {
    const RequestCounts counts = count_requests(period, *selection.deadline);
    steps +=
        text_element("li", "",
                     "The worst period is from " + instant_text(start) + " to " +
                         instant_text(period.back().arrived) + ": of " +
                         counted(counts.decided(), "request") + ", " + grouped(counts.late) +
                         " took longer than " + sim::duration_text(*selection.deadline) + " and " +
                         grouped(counts.failed + counts.unanswered) + " were not served.");
  }
  steps += text_element("li", "", record.title + '.');
  std::string tables;
  for (const protocols::Diagnostic& each : run.result.protocol.diagnostics) {
    if (!run.scenario.traits().runs_processes && each.kind != protocols::Diagnostic::Kind::timeline)
      tables += diagnostic_html(each);
  }
  return "<div id=\"load\">\n<div>" + load_failure_charts(run, check, selection, marks) +
         "</div>\n<aside><h2>What happened</h2>\n<ol class=\"why\">\n" + steps + "</ol>\n" +
         text_element("p", "scope",
                      omitted == 0
                          ? ""
                          : "Shaded but not listed: " + counted(omitted, "other fault") + '.') +
         tables + "</aside></div>\n";
}

}  // namespace ordeal::tools
