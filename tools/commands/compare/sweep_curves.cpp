#include "tools/commands/compare/sweep_curves.hpp"

#include <algorithm>
#include <cmath>

#include "tools/analysis/html/chart.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kCurveStyle = R"css(.chart svg { height: 150px; }
.chart path.curve, .chart path.whiskers { fill: none; stroke: var(--mark); stroke-width: 2;
  vector-effect: non-scaling-stroke; }
.chart path.whiskers { stroke-width: 1; } .chart path.band { opacity: .18; }
.chart path.dots { stroke-width: 7; } .numbers td { white-space: nowrap; }
)css";

// Returns the values as numbers if all are durations, or integers with the same suffix.
std::vector<double> swept_numbers(const ParameterSweep& sweep) {
  std::vector<double> numbers;
  std::set<std::string> suffixes;
  for (const ParameterSweep::Row& row : sweep.rows) {
    const std::size_t digits =
        std::min(row.value.find_first_not_of("0123456789"), row.value.size());
    std::uint64_t number = 0;
    if (sim::Duration span{}; sim::parse_duration(row.value, span)) {
      numbers.push_back(static_cast<double>(span.count()));
      suffixes.insert("s");
    } else if (parse_unsigned(row.value.substr(0, digits), number)) {
      numbers.push_back(static_cast<double>(number));
      suffixes.insert(row.value.substr(digits));
    } else {
      return {};
    }
  }
  return suffixes.size() == 1 ? numbers : std::vector<double>();
}

// Places increasing numbers to scale if their labels have space, and other values at equal steps.
std::vector<Tick> swept_axis(const ParameterSweep& sweep) {
  constexpr double kLabelShare = 0.05;
  std::vector<double> numbers = swept_numbers(sweep);
  const auto is_crowded = [&](double a, double b) {
    return b <= a || b - a < (numbers.back() - numbers.front()) * kLabelShare;
  };
  if (numbers.empty() || std::ranges::adjacent_find(numbers, is_crowded) != numbers.end()) {
    numbers.resize(sweep.rows.size());
    for (std::size_t i = 0; i < numbers.size(); ++i) numbers[i] = static_cast<double>(i);
  }
  std::vector<Tick> ticks;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const double share = (numbers[i] - numbers.front()) / (numbers.back() - numbers.front());
    ticks.push_back({std::llround(share * kChartEdge),
                     clipped(sweep.rows[i].value, std::max<std::size_t>(100 / numbers.size(), 8))});
  }
  return ticks;
}

std::string curve_tick_text(Unit unit, std::int64_t value) {
  if (unit == Unit::nanoseconds) return sim::duration_text(sim::Duration(value));
  if (unit == Unit::hundredths && value % 100 != 0) return hundredths_text(value);
  return grouped(static_cast<std::uint64_t>(unit == Unit::hundredths ? value / 100 : value));
}

// The vertical axis of a curve. It is logarithmic for times that differ by a large factor.
class CurveScale {
 public:
  explicit CurveScale(const std::vector<const Estimate*>& points) {
    constexpr std::int64_t kLinearRangeMax = 30;
    std::int64_t least = INT64_MAX, most = 1;
    for (const Estimate* point : points) {
      if (point == nullptr) continue;
      unit_ = point->unit;
      least = std::min<std::int64_t>(least, std::llround(point->mean));
      most = std::max<std::int64_t>(most, std::llround(point->mean + point->margin.value_or(0)));
    }
    if (unit_ == Unit::nanoseconds && least > 0 && most / least > kLinearRangeMax) {
      for (bottom_ = 1; bottom_ * 10 <= least;) bottom_ *= 10;
      for (top_ = bottom_; top_ < most;) top_ *= 10;
      return;
    }
    if (unit_ == Unit::nanoseconds && most == 1) most = 1'000'000'000;  // All values are 0.
    step_ = round_number((most + 4) / 5);
    top_ = (most + step_ - 1) / step_ * step_;
  }

  std::int64_t y_of(double value) const {
    if (bottom_ != 0) return log_scale_position(std::llround(value), bottom_, top_);
    return std::llround(std::max(value, 0.0) * kChartEdge / static_cast<double>(top_));
  }

  std::vector<Tick> ticks() const {
    std::vector<Tick> all;
    for (std::int64_t at = bottom_; at <= top_; at = bottom_ != 0 ? at * 10 : at + step_) {
      all.push_back({y_of(static_cast<double>(at)), curve_tick_text(unit_, at)});
    }
    return all;
  }

 private:
  Unit unit_ = Unit::count;
  std::int64_t bottom_ = 0;  // 0 for a linear scale
  std::int64_t top_ = 0;
  std::int64_t step_ = 0;
};

// `points` has one entry for each tick of `axis`, which is null if the metric is missing there.
std::string curve_figure(const std::string& title, const std::vector<Tick>& axis,
                         const std::vector<const Estimate*>& points) {
  const CurveScale scale(points);
  std::vector<ChartPoint> means, band;
  std::string whiskers;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (points[i] == nullptr) continue;
    const double mean = points[i]->mean, margin = points[i]->margin.value_or(0);
    const ChartPoint low(axis[i].at, scale.y_of(mean - margin));
    const ChartPoint high(axis[i].at, scale.y_of(mean + margin));
    means.emplace_back(axis[i].at, scale.y_of(mean));
    band.insert(band.begin(), low);
    band.push_back(high);
    whiskers += line_path({low, high});
  }
  const std::vector<Series> series = {{"", "band first", line_path(band)},
                                      {"", "whiskers first", whiskers},
                                      {"", "curve first", line_path(means)},
                                      {"", "dots first", dots_path({means.begin(), means.end()})}};
  return "<h3>" + escaped(title) + "</h3>\n" +
         chart_markup({title, axis, scale.ticks(), series, ""});
}

}  // namespace

std::string parameter_sweep_html(const ParameterSweep& sweep) {
  const std::vector<Tick> axis = swept_axis(sweep);
  std::vector<Estimate> passed;
  std::vector<const Estimate*> points;
  for (const ParameterSweep::Row& row : sweep.rows) {
    const auto runs = static_cast<double>(row.verdicts.at(RunVerdict::pass));
    const double share = runs * 10'000 / static_cast<double>(seed_count(sweep.seeds));
    passed.push_back({"", Unit::hundredths, share, {}, 0});
  }
  for (const Estimate& share : passed) points.push_back(&share);
  std::string charts = curve_figure("runs that pass (%)", axis, points);
  for (const std::string& name : sweep.main_metrics) {
    for (std::size_t i = 0; i < points.size(); ++i) points[i] = sweep.rows[i].find(name);
    charts += curve_figure(name, axis, points);
  }
  return html_document(sweep.scenario + " by " + sweep.key,
                       "<section><h1>" + escaped(sweep.title()) + "</h1>\n" +
                           table_markup(sweep.cells(), true) +
                           "</section>\n<section><h2>Metrics by " + escaped(sweep.key) + "</h2>\n" +
                           charts + "</section>\n",
                       kCurveStyle);
}

}  // namespace ordeal::tools
