#include "tools/analysis/html/charts.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>

#include "tools/analysis/html/chart.hpp"
#include "tools/analysis/html/metric_comparison.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::int64_t kDotStep = 10;  // Closer dots are merged, which bounds the output size.
constexpr std::int64_t kLeastLatency = 1000;
// More colors would be hard to distinguish.
constexpr std::array kMarkColours = {"first", "second", "rest"};
constexpr std::array kOutcomes = {"ok", "indeterminate", "failed"};

// Event counts per time bucket of a run.
using ByPart = std::vector<std::uint64_t>;
// Stacked series in the order of `kMarkColours`.
using Layers = std::array<ByPart, kMarkColours.size()>;
using LayerNames = std::array<std::string, kMarkColours.size()>;

std::size_t outcome_of(const checkers::Operation& operation) {
  return operation.is_ok() ? 0 : operation.is_info() ? 1 : 2;
}

void add_to(ByPart& counts, const ByPart& more) {
  counts.resize(std::max(counts.size(), more.size()));
  for (std::size_t part = 0; part < more.size(); ++part) counts[part] += more[part];
}

void count_at(const ChartedRun& run, sim::Duration time, ByPart& counts) {
  const auto part = static_cast<std::size_t>(time / run.counts.bucket_width());
  if (counts.size() <= part) counts.resize(part + 1);
  ++counts[part];
}

// Converts a bucket's count to a rate per second, in hundredths.
std::int64_t per_second(const ChartedRun& run, std::uint64_t count) {
  return static_cast<std::int64_t>(count) * 100'000'000 /
         (run.counts.bucket_width().count() / 1000);
}

// One operation in the latency chart. A pending one is measured up to the end of the run.
struct LatencySample {
  std::int64_t began_ns;
  std::int64_t latency_ns;
  std::size_t outcome;  // an index into `kOutcomes`
  bool is_pending;
};

// Under open-loop load, an operation begins when its request arrives.
std::vector<LatencySample> latency_samples(const ChartedRun& run) {
  std::vector<LatencySample> samples;
  if (run.scenario.workload.arrivals) {
    using State = LoggedRequest::State;
    for (const LoggedRequest& request : run.result.clients.request_log.requests) {
      const std::size_t outcome = request.state == State::served   ? 0
                                  : request.state == State::failed ? 2
                                                                   : 1;
      samples.push_back({request.arrived.time_since_epoch().count(),
                         std::max(request.latency().count(), kLeastLatency), outcome,
                         !request.is_finished()});
    }
    return samples;
  }
  for (const checkers::Operation& operation : run.result.history.operations()) {
    const std::int64_t ended_ns =
        operation.is_pending() ? run.result.simulated.count() : operation.completed_ns;
    samples.push_back({operation.invoked_ns,
                       std::max(ended_ns - operation.invoked_ns, kLeastLatency),
                       outcome_of(operation), operation.is_pending()});
  }
  return samples;
}

class Charts {
 public:
  explicit Charts(const std::vector<ChartedRun>& runs, const std::vector<sim::Time>& marks = {})
      : runs_(runs) {
    constexpr std::int64_t kTimesMax = 6;
    for (const ChartedRun& run : runs) end_ = std::max(end_, run.result.simulated.count());
    for (const sim::Time time : marks)
      marks_.push_back({x_of(time.time_since_epoch().count()), std::to_string(marks_.size() + 1)});
    const std::int64_t step = round_number((end_ + kTimesMax - 1) / kTimesMax);
    for (std::int64_t at = 0; at <= end_; at += step) {
      times_.push_back({x_of(at), sim::duration_text(sim::Duration(at))});
    }
  }

  std::string latencies() const;
  std::string operations() const;
  std::string load(const LoadCheck& selection) const;
  std::string messages() const;
  std::string roles() const;

 private:
  std::int64_t x_of(std::int64_t time_ns) const {
    return std::min(time_ns / std::max<std::int64_t>(end_ / kChartEdge, 1), kChartEdge);
  }
  std::string faults_of(const ChartedRun& run) const;
  std::string figure(const std::string& title, const std::vector<Tick>& scale,
                     const std::vector<std::vector<Series>>& of_runs) const;
  std::string bars(const ChartedRun& run, const ByPart& from, const ByPart& to,
                   std::int64_t top) const;
  std::string rates(const std::string& title, const LayerNames& names,
                    const std::function<void(const ChartedRun&, Layers&)>& count) const;

  const std::vector<ChartedRun>& runs_;
  std::int64_t end_ = 1;
  std::vector<Tick> times_, marks_;
};

// Returns the SVG path of the fault intervals. A minimum width keeps instantaneous faults visible.
std::string Charts::faults_of(const ChartedRun& run) const {
  constexpr std::int64_t kLeastWidth = 3;
  const auto place = [this](sim::Time time) { return x_of(time.time_since_epoch().count()); };
  std::string path;
  for (const sim::FaultRecord& fault : run.result.faults) {
    if (!fault.affected_any_node) continue;
    const std::int64_t from = place(fault.began);
    const std::int64_t to = fault.ended ? place(*fault.ended) : kChartEdge;
    path += box_path({from, 0}, {std::max(to, from + kLeastWidth), kChartEdge});
  }
  return path;
}

// Renders one chart per run, all on the same scale.
std::string Charts::figure(const std::string& title, const std::vector<Tick>& scale,
                           const std::vector<std::vector<Series>>& of_runs) const {
  std::vector<Series> legend = of_runs.front();
  if (std::ranges::any_of(runs_, [](const auto& run) { return !run.result.faults.empty(); })) {
    legend.push_back({"fault active", "fault", ""});
  }
  std::string out = "<h3>" + escaped(title) + "</h3>\n" + legend_markup(legend);
  for (std::size_t i = 0; i < runs_.size(); ++i) {
    const std::string& name = runs_[i].name;
    if (!name.empty()) out += "<p class=\"side\">" + escaped(name) + "</p>\n";
    out += chart_markup({name.empty() ? title : title + ", " + name, times_, scale, of_runs[i],
                         faults_of(runs_[i]), marks_});
  }
  return out;
}

// Plots the latency of each operation at its invocation time.
std::string Charts::latencies() const {
  std::int64_t least = sim::Duration(std::chrono::seconds(1)).count(), most = kLeastLatency;
  for (const ChartedRun& run : runs_) {
    for (const LatencySample& sample : latency_samples(run)) {
      if (!sample.is_pending) least = std::min(least, sample.latency_ns);
      most = std::max(most, sample.latency_ns);
    }
  }
  std::vector<std::int64_t> decades = {kLeastLatency};
  while (decades.back() < most) decades.push_back(decades.back() * 10);
  while (decades.size() > 2 && decades[1] <= least) decades.erase(decades.begin());
  const auto y_of = [&](std::int64_t value) {
    return log_scale_position(value, decades.front(), decades.back());
  };
  std::vector<Tick> scale;
  for (const std::int64_t at : decades) {
    scale.push_back({y_of(at), sim::duration_text(sim::Duration(at))});
  }
  std::vector<std::vector<Series>> of_runs;
  for (const ChartedRun& run : runs_) {
    std::array<std::set<ChartPoint>, kOutcomes.size()> dots;
    for (const LatencySample& sample : latency_samples(run)) {
      const std::int64_t y = y_of(sample.latency_ns) / kDotStep * kDotStep;
      dots[sample.outcome].emplace(x_of(sample.began_ns), y);
    }
    std::vector<Series>& all = of_runs.emplace_back();
    for (std::size_t i = 0; i < dots.size(); ++i) {
      all.push_back({kOutcomes[i], std::string("dots ") + kMarkColours[i], dots_path(dots[i])});
    }
  }
  return figure("Operation latency", scale, of_runs);
}

std::string Charts::bars(const ChartedRun& run, const ByPart& from, const ByPart& to,
                         std::int64_t top) const {
  const std::int64_t part_ns = run.counts.bucket_width().count();
  const auto y_of = [&](std::uint64_t count) { return per_second(run, count) * kChartEdge / top; };
  std::string path;
  for (std::size_t part = 0; part < to.size(); ++part) {
    const std::uint64_t below = part < from.size() ? from[part] : 0;
    const std::int64_t begin_ns = static_cast<std::int64_t>(part) * part_ns;
    if (to[part] == below) continue;
    path += box_path({x_of(begin_ns), y_of(below)}, {x_of(begin_ns + part_ns), y_of(to[part])});
  }
  return path;
}

// Stacks the layers that `count` fills for each run.
std::string Charts::rates(const std::string& title, const LayerNames& names,
                          const std::function<void(const ChartedRun&, Layers&)>& count) const {
  std::vector<Layers> of_runs;  // Each layer includes the layers before it.
  std::int64_t most = 1;
  for (const ChartedRun& run : runs_) {
    Layers& layers = of_runs.emplace_back();
    count(run, layers);
    for (std::size_t i = 1; i < layers.size(); ++i) add_to(layers[i], layers[i - 1]);
    for (const std::uint64_t all : layers.back()) most = std::max(most, per_second(run, all));
  }
  const std::int64_t step = round_number((most + 2) / 3);
  const std::int64_t top = (most + step - 1) / step * step;
  std::vector<std::vector<Series>> drawn;
  for (std::size_t i = 0; i < runs_.size(); ++i) {
    std::vector<Series>& all = drawn.emplace_back();
    ByPart below;
    for (std::size_t layer = 0; layer < names.size(); ++layer) {
      if (names[layer].empty()) continue;
      all.push_back(
          {names[layer], kMarkColours[layer], bars(runs_[i], below, of_runs[i][layer], top)});
      below = of_runs[i][layer];
    }
  }
  std::vector<Tick> scale;
  for (std::int64_t at = 0; at <= top; at += step) {
    scale.push_back({at * kChartEdge / top, at % 100 != 0
                                                ? hundredths_text(at)
                                                : grouped(static_cast<std::uint64_t>(at / 100))});
  }
  return figure(title, scale, drawn);
}

std::string Charts::operations() const {
  const auto count = [](const ChartedRun& run, Layers& layers) {
    for (const checkers::Operation& operation : run.result.history.operations())
      count_at(run, sim::Duration(operation.invoked_ns), layers[outcome_of(operation)]);
  };
  return rates("Operations per second, by start time", {kOutcomes[0], kOutcomes[1], kOutcomes[2]},
               count);
}

// Stacks the requests by their fate, so that the top is the offered load.
std::string Charts::load(const LoadCheck& selection) const {
  const sim::Duration deadline =
      selection.deadline.value_or(goodput_deadline(runs_.front().scenario));
  const auto count = [&](const ChartedRun& run, Layers& layers) {
    for (const LoggedRequest& request :
         run.result.clients.request_log.select(selection.function, selection.accepts_degraded)) {
      const RequestFate fate = fate_of(request, deadline);
      ByPart& counts = layers[fate == RequestFate::good ? 0 : fate == RequestFate::late ? 1 : 2];
      count_at(run, request.arrived.time_since_epoch(), counts);
    }
  };
  return rates(
      "Offered load and goodput" + (selection.function.empty() ? "" : " of " + selection.function) +
          " per second, by time of arrival",
      {"goodput: served within " + sim::duration_text(deadline), "served later", "not served"},
      count);
}

std::string Charts::messages() const {
  std::map<std::string_view, std::uint64_t> sent;
  for (const ChartedRun& run : runs_) {
    for (const EventCounts::Sent& type : run.counts.sent()) sent[type.type] += type.all;
  }
  std::vector<std::string_view> types;
  for (const auto& [type, count] : sent) types.push_back(type);
  std::ranges::stable_sort(types, std::greater<>(),
                           [&](std::string_view type) { return sent[type]; });
  LayerNames names;
  for (std::size_t i = 0; i < std::min(types.size(), names.size()); ++i) names[i] = types[i];
  if (types.size() > names.size()) names.back() = "others";
  return rates("Messages per second", names, [&](const ChartedRun& run, Layers& layers) {
    for (const EventCounts::Sent& type : run.counts.sent()) {
      const auto rank =
          static_cast<std::size_t>(std::ranges::find(types, type.type) - types.begin());
      add_to(layers[std::min(rank, layers.size() - 1)], type.by_bucket);
    }
  });
}

// Plots one row per role, with a dot whenever a node takes that role.
std::string Charts::roles() const {
  std::map<std::string, std::int64_t> rows;
  for (const ChartedRun& run : runs_) {
    for (const RoleChange& change : run.result.cluster.roles) rows[change.role] = 0;
  }
  std::vector<Tick> scale;
  for (auto& [role, row] : rows) {
    const auto number = static_cast<std::int64_t>(2 * scale.size() + 1);
    row = number * kChartEdge / static_cast<std::int64_t>(2 * rows.size());
    scale.push_back({row, role});
  }
  std::vector<std::vector<Series>> of_runs;
  for (const ChartedRun& run : runs_) {
    std::set<ChartPoint> dots;
    for (const RoleChange& change : run.result.cluster.roles) {
      dots.emplace(x_of(change.time.time_since_epoch().count()), rows[change.role]);
    }
    of_runs.push_back({{"role change", "dots first", dots_path(dots)}});
  }
  return figure("Roles", scale, of_runs);
}

std::string table_of(const std::vector<ChartedRun>& runs) {
  const auto numbers = [&](std::size_t i) {
    return metrics_of(runs[i].scenario, runs[i].result, runs[i].counts);
  };
  std::vector<std::vector<std::string>> rows;
  if (runs.size() == 1) {
    for (const Metric& number : numbers(0)) rows.push_back({number.name, number_text(number)});
  } else {
    rows.push_back({"", runs[0].name, runs[1].name, ""});
    for (const ComparedMetric& number : compare_metrics({numbers(0)}, {numbers(1)}))
      rows.push_back({number.name, number.values[0], number.values[1], number.ratio});
  }
  return table_markup(rows, runs.size() > 1) + '\n';
}

}  // namespace

std::string load_failure_charts(const ChartedRun& run, const Check& check,
                                const LoadCheck& selection, const std::vector<sim::Time>& marks) {
  const std::vector<ChartedRun> runs = {run};
  const Charts charts(runs, marks);
  if (check.is<LatencyCheck>()) return charts.latencies() + charts.load(selection);
  if (check.is<AmplificationCheck>()) return charts.messages() + charts.load(selection);
  return charts.load(selection) + charts.latencies();
}

std::string charts_section(const std::vector<ChartedRun>& runs) {
  const Charts charts(runs);
  const auto any = [&](auto has) { return std::ranges::any_of(runs, has); };
  std::string out = "<section><h2>Metrics</h2>\n";
  if (std::ranges::all_of(runs, [](const auto& run) { return measures_load(run.scenario); })) {
    out += charts.load({});
  }
  if (any([](const auto& run) { return !run.result.history.operations().empty(); })) {
    out += charts.latencies() + charts.operations();
  }
  if (any([](const auto& run) { return run.counts.messages() != 0; })) out += charts.messages();
  if (any([](const auto& run) { return !run.result.cluster.roles.empty(); })) out += charts.roles();
  return out + table_of(runs) + "</section>\n";
}

}  // namespace ordeal::tools
