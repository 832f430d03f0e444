#include "tools/core/run/load_metrics.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "tools/core/run/latencies.hpp"
#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns a round length that divides `span` into at most 11 rows.
sim::Duration load_row_length(sim::Duration span) {
  for (sim::Duration unit = std::chrono::microseconds(1);; unit *= 10) {
    for (const int factor : {1, 2, 3, 4, 5, 6, 8}) {
      if (span <= unit * factor * 11) return unit * factor;
    }
  }
}

std::string load_cell(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns - 1, text.size()), ' ') + text;
}

// Describes the faults that were active in [from, to), in as much detail as fits beside a bar.
std::string active_faults_cell(const RunResult& result, sim::Time from, sim::Time to) {
  constexpr std::size_t kCellColumns = 21;
  std::vector<std::string> texts, kinds;
  for (const sim::FaultRecord& fault : result.faults) {
    const bool is_over = fault.began < from && fault.ended.value_or(fault.began) <= from;
    if (!fault.affected_any_node || fault.began >= to || is_over) continue;
    texts.push_back(fault.text);
    kinds.push_back(fault.kind);
  }
  for (const std::string& cell : {joined(texts, ", "), joined(kinds, ", ")}) {
    if (cell.size() <= kCellColumns) return cell;
  }
  return counted(texts.size(), "fault");
}

// Appends `cells` to the lines below the header, unless all are empty.
void add_faults_column(const std::vector<std::string>& cells, std::size_t column,
                       std::vector<std::string>& lines) {
  if (std::ranges::all_of(cells, [](const std::string& cell) { return cell.empty(); })) return;
  lines[0] = padded(lines[0], column) + "faults";
  for (std::size_t i = 0; i < cells.size(); ++i) {
    if (!cells[i].empty()) lines[i + 1] = padded(lines[i + 1], column) + cells[i];
  }
}

protocols::Diagnostic load_timeline(const Scenario& scenario, const LoadCheck& check,
                                    const RunResult& result) {
  constexpr std::int64_t kBarColumns = 20;
  const std::vector<LoggedRequest> requests =
      result.clients.request_log.select(check.function, check.accepts_degraded);
  const sim::Duration deadline = *check.deadline;
  const sim::Duration length = load_row_length(scenario.run_time);
  protocols::Diagnostic table{
      "Requests by time of arrival (# served within " + sim::duration_text(deadline) + ", . not)",
      {"    from  offered/s  goodput/s   share  p99 latency"},
      protocols::Diagnostic::Kind::timeline};
  std::vector<std::pair<std::int64_t, std::int64_t>> rates;  // offered and good
  std::vector<std::string> faults;
  for (sim::Duration from{}; from < scenario.run_time; from += length) {
    const sim::Duration to = std::min(from + length, scenario.run_time);
    const auto row = arrived_between(requests, from, to);
    const RequestCounts counts = count_requests(row, deadline);
    std::vector<std::int64_t> latencies = request_latencies(row, scenario.clients.timeout);
    rates.emplace_back(hundredths_per_second(counts.all(), to - from),
                       hundredths_per_second(counts.good, to - from));
    faults.push_back(active_faults_cell(result, sim::Time{from}, sim::Time{to}));
    table.lines.push_back(
        load_cell(sim::duration_text(from), 8) +
        load_cell(rate_text(counts.all(), (to - from).count()), 11) +
        load_cell(rate_text(counts.good, (to - from).count()), 11) +
        load_cell(counts.decided() == 0 ? "-" : percent_text(counts.good, counts.decided()), 8) +
        load_cell(latencies.empty() ? "-" : latency_text(latency_figure(latencies, 990)), 13));
  }
  std::int64_t most = 1;
  for (const auto& rate : rates) most = std::max(most, rate.first);
  const auto columns = [most](std::int64_t rate) {
    return static_cast<std::size_t>((rate * kBarColumns + most / 2) / most);
  };
  for (std::size_t i = 0; i < rates.size(); ++i) {
    const std::size_t offered = columns(rates[i].first), good = columns(rates[i].second);
    if (offered == 0) continue;
    table.lines[i + 1] += "  " + std::string(good, '#') + std::string(offered - good, '.');
  }
  add_faults_column(faults, table.lines[0].size() + kBarColumns + 4, table.lines);
  return table;
}

void add_request_metrics(const Scenario& scenario, const RunResult& result,
                         std::vector<Metric>& metrics) {
  const sim::Duration span = std::min(scenario.run_time, result.simulated);
  const auto requests = arrived_between(result.clients.request_log.requests, {}, span);
  if (requests.empty()) return;
  const RequestCounts counts = count_requests(requests, goodput_deadline(scenario));
  metrics.push_back(
      {"offered per second", Unit::hundredths, hundredths_per_second(counts.all(), span)});
  metrics.push_back(
      {"goodput per second", Unit::hundredths, hundredths_per_second(counts.good, span)});
  if (counts.decided() != 0)
    metrics.push_back({"goodput (%)", Unit::hundredths, counts.good_share()});
  for (const auto& [name, count] :
       {std::pair("requests", counts.all()), std::pair("requests late", counts.late),
        std::pair("requests failed", counts.failed),
        std::pair("requests unfinished", counts.unanswered + counts.undecided),
        std::pair("requests never started", counts.never_started)}) {
    metrics.push_back({name, Unit::count, static_cast<std::int64_t>(count)});
  }
  if (counts.degraded != 0)
    metrics.push_back(
        {"requests degraded", Unit::count, static_cast<std::int64_t>(counts.degraded)});
  std::vector<std::int64_t> latencies = request_latencies(requests, scenario.clients.timeout);
  if (latencies.empty()) return;
  constexpr std::array<std::pair<const char*, std::size_t>, 6> kFigures = {{{"mean", 0},
                                                                            {"median", 500},
                                                                            {"95%", 950},
                                                                            {"99%", 990},
                                                                            {"99.9%", 999},
                                                                            {"longest", 1000}}};
  for (const auto& [name, per_mille] : kFigures) {
    metrics.push_back(
        {std::string("latency, ") + name, Unit::nanoseconds, latency_figure(latencies, per_mille)});
  }
}

}  // namespace

void explain_load(const Scenario& scenario, RunResult& result) {
  const std::optional<Arrivals>& arrivals = scenario.workload.arrivals;
  if (arrivals && !arrivals->concurrency && result.clients.request_log.delayed != 0) {
    result.warnings.push_back(
        {"SLO010",
         counted(result.clients.request_log.delayed, "request") +
             " waited at the default limit of " +
             counted(concurrency_of(scenario), "outstanding operation") +
             ", so the servers saw less load than was offered; raise or confirm the limit with "
             "workload.arrivals.concurrency"});
  }
  bool has_timeline = false;
  for (const CheckResult& check : result.checks) {
    const auto* amplification = check.check.get_if<AmplificationCheck>();
    if (amplification != nullptr && check.figure == 0) {
      result.warnings.push_back({"SLO011", "`amplification` counted no message of type " +
                                               amplified_messages_text(*amplification)});
    }
    if (check.check.load() == nullptr || check.verdict != RunVerdict::violation) continue;
    if (std::exchange(has_timeline, true)) continue;
    result.protocol.diagnostics.insert(
        result.protocol.diagnostics.begin(),
        load_timeline(scenario, load_selection(scenario, check.check), result));
  }
}

LoadCheck load_selection(const Scenario& scenario, const Check& check) {
  LoadCheck selection = *check.load();
  const auto* latency = check.get_if<LatencyCheck>();
  selection.deadline =
      latency != nullptr ? latency->at_most : selection.deadline.value_or(scenario.clients.timeout);
  return selection;
}

sim::Duration goodput_deadline(const Scenario& scenario) {
  for (const Check& check : scenario.checks) {
    if (check.load() && check.load()->deadline) return *check.load()->deadline;
  }
  return scenario.clients.timeout;
}

std::string load_metric_name(const Check& check) {
  const auto* amplification = check.get_if<AmplificationCheck>();
  const auto* recovery = check.get_if<RecoveryTimeCheck>();
  const auto* goodput = check.get_if<GoodputCheck>();
  std::string name = "check: " + check.name;
  if (amplification != nullptr) name += " of " + amplified_messages_text(*amplification);
  name += load_scope_text(*check.load());
  if (recovery != nullptr && recovery->after)
    name += " after " + sim::duration_text(*recovery->after);
  if (goodput == nullptr) return name;
  if (goodput->deadline) name += " within " + sim::duration_text(*goodput->deadline);
  return name + (goodput->at_least.per_minute == 0 ? " (%)" : " per second");
}

std::vector<Metric> load_metrics(const Scenario& scenario, const RunResult& result) {
  std::vector<Metric> metrics;
  if (!measures_load(scenario)) return metrics;
  add_request_metrics(scenario, result, metrics);
  for (const CheckResult& check : result.checks) {
    if (check.check.load() == nullptr || !check.figure) continue;
    const bool is_time = check.check.is<LatencyCheck>() || check.check.is<RecoveryTimeCheck>();
    const std::string name = load_metric_name(check.check);
    if (find_metric(metrics, name) != nullptr) continue;
    metrics.push_back({name, is_time ? Unit::nanoseconds : Unit::hundredths, *check.figure});
    if (check.is_lower_bound) metrics.push_back({name + kNeverRecovered, Unit::count, 1});
  }
  return metrics;
}

}  // namespace ordeal::tools
