#include "tools/core/run/check_cost.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/latencies.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kMessageTypesShown = 3;

std::string volume_text(std::int64_t volume) { return grouped(static_cast<std::uint64_t>(volume)); }

// Computes and formats the figures of one measure.
class CostMeter {
 public:
  CostMeter(CostMeasure measure, const Scenario& scenario, const RunResult& result)
      : result_(result), counts_bytes_(measure == CostMeasure::bytes) {
    if (measure == CostMeasure::latency) {
      latencies_ = request_latencies(result.clients.request_log.requests, scenario.clients.timeout);
    } else if (measure == CostMeasure::stable_latency) {
      latencies_ = stable_latencies(result.history);
    }
  }

  // Returns true if the run has a sample from which to compute the figures.
  bool has_samples() const {
    return result_.clients.operations_ok > 0 && (!latencies_ || !latencies_->empty());
  }

  // REQUIRES: has_samples(), as does figure_text().
  bool exceeds(const CostFigure& figure, std::int64_t limit) const {
    return latencies_ ? latency_figure(*latencies_, figure.per_mille) > limit
                      : hundredths_per_operation() > limit * 100;
  }

  std::string figure_text(const CostFigure& figure) const {
    if (latencies_) return latency_text(latency_figure(*latencies_, figure.per_mille));
    const std::int64_t hundredths = hundredths_per_operation();
    return counts_bytes_ ? volume_text((hundredths + 99) / 100) : hundredths_text(hundredths);
  }

  std::string limit_text(std::int64_t limit) const {
    return latencies_ ? sim::duration_text(sim::Duration(limit)) : volume_text(limit);
  }

  // Returns e.g. "servers exchanged 90 messages for 9 successful operations: gossip 60, ack 30".
  std::string traffic_text() const {
    std::vector<std::pair<std::int64_t, std::string>> types;
    for (const auto& [type, volume] : result_.cluster.traffic)
      types.emplace_back(amount(volume), type);
    std::ranges::stable_sort(types, std::greater(), [](const auto& type) { return type.first; });
    std::string text =
        "servers exchanged " +
        counted(static_cast<std::uint64_t>(total()), counts_bytes_ ? "byte" : "message") + " for " +
        counted(result_.clients.operations_ok, "successful operation");
    for (std::size_t i = 0; i < std::min(types.size(), kMessageTypesShown); ++i) {
      text += (i == 0 ? ": " : ", ") + types[i].second + ' ' + volume_text(types[i].first);
    }
    if (types.size() <= kMessageTypesShown) return text;
    return text + " and " + counted(types.size() - kMessageTypesShown, "other type");
  }

 private:
  std::int64_t amount(const MessageVolume& volume) const {
    return counts_bytes_ ? volume.bytes : volume.messages;
  }

  std::int64_t total() const {
    std::int64_t sum = 0;
    for (const auto& [type, volume] : result_.cluster.traffic) sum += amount(volume);
    return sum;
  }

  // Rounds up, so that a figure above its limit is never printed as equal to it.
  std::int64_t hundredths_per_operation() const {
    const auto operations = static_cast<std::int64_t>(result_.clients.operations_ok);
    return (total() * 100 + operations - 1) / operations;
  }

  const RunResult& result_;
  bool counts_bytes_;
  std::optional<std::vector<std::int64_t>> latencies_;  // unset for messages and bytes
};

}  // namespace

CheckResult result_of_limit(const Check& check, std::string_view code, Measurement measurement) {
  CheckResult outcome = check_result(check, measurement.verdict);
  outcome.short_title = std::move(measurement.short_text);
  outcome.figure = measurement.figure;
  outcome.is_lower_bound = measurement.is_lower_bound;
  const bool has_passed = outcome.verdict == RunVerdict::pass;
  (has_passed ? outcome.summary : outcome.title) = std::move(measurement.text);
  if (!has_passed) outcome.code = outcome.verdict == RunVerdict::violation ? code : kNoEvidenceCode;
  return outcome;
}

void count_traffic(const sim::TraceEvent& event, std::size_t server_count, Traffic& traffic) {
  if (event.kind != sim::EventKind::send || event.node == event.peer) return;
  if (event.node.value >= server_count || event.peer.value >= server_count) return;
  sim::Wire wire;
  event.payload.transmit(wire);
  MessageVolume& volume = traffic[std::string(event.payload.type().name)];
  ++volume.messages;
  volume.bytes += static_cast<std::int64_t>(wire.size());
}

CheckResult check_cost(const Scenario& scenario, const Check& check, const RunResult& result) {
  const CostFigure& figure = cost_figure_of(check);
  const CostMeter meter(figure.measure, scenario, result);
  if (!meter.has_samples()) {
    const std::string reason = result.clients.operations_ok == 0
                                   ? "no operation succeeded"
                                   : "no read succeeded after an element was added";
    return result_of_limit(check, kCostCode,
                           Measurement::unknown(reason + ", so " + check.name + " is unknown"));
  }
  const auto& cost = std::get<CostCheck>(check.kind);
  const std::int64_t at_most = figure.measure == CostMeasure::messages ? cost.messages_per_op
                               : figure.measure == CostMeasure::bytes  ? cost.bytes_per_op
                                                                       : cost.latency.count();
  const std::string text = meter.figure_text(figure), limit = meter.limit_text(at_most);
  if (!meter.exceeds(figure, at_most)) {
    return result_of_limit(check, kCostCode, {RunVerdict::pass, text + " <= " + limit});
  }
  return result_of_limit(
      check, kCostCode,
      Measurement::violation("too costly", check.name + " is " + text + ", above the limit of " +
                                               limit + "; " + meter.traffic_text()));
}

protocols::Diagnostic cost_report(const Scenario& scenario, const RunResult& result) {
  constexpr std::size_t kKeyColumns = 17;
  protocols::Diagnostic report{"Cost", {}};
  std::optional<CostMeter> meter;
  std::string_view key;
  for (const CostFigure& figure : cost_figures()) {
    if (figure.measure == CostMeasure::stable_latency && !has_stable_latency(scenario.workload)) {
      continue;
    }
    if (!figure.is_reported) continue;
    const bool starts_line = std::exchange(key, figure.key) != figure.key;
    if (starts_line) {
      meter.emplace(figure.measure, scenario, result);
      report.lines.push_back(std::string(key) + std::string(kKeyColumns - key.size(), ' '));
      if (!meter->has_samples()) report.lines.back() += "unknown";
    }
    if (!meter->has_samples()) continue;
    std::string& line = report.lines.back();
    if (!starts_line) line += ", ";
    if (!figure.percentile.empty()) line += std::string(figure.percentile) + ' ';
    line += meter->figure_text(figure);
  }
  report.lines.push_back(CostMeter(CostMeasure::messages, scenario, result).traffic_text());
  return report;
}

}  // namespace ordeal::tools
