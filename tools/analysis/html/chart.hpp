#pragma once
// Renders one chart over virtual time as SVG that needs no JavaScript. The plot stretches to the
// available width, while text, line widths and dots keep their size.

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ordeal::tools {

/// Chart coordinates run from 0 at the lower left corner to `kChartEdge` on both axes, regardless
/// of the size on screen.
inline constexpr std::int64_t kChartEdge = 1000;
using ChartPoint = std::pair<std::int64_t, std::int64_t>;

/// An axis label at chart coordinate `at`.
struct Tick {
  std::int64_t at;
  std::string text;
};

/// A data series drawn in one color.
struct Series {
  std::string name;  ///< Legend text, such as "indeterminate".
  /// CSS class: "first", "second" or "rest", preceded by "dots" for a path of dots.
  std::string css;
  std::string path;
};

struct Chart {
  std::string title;  ///< Accessible label for screen readers.
  std::vector<Tick> times;
  std::vector<Tick> scale;
  std::vector<Series> series;
  std::string faults;            ///< SVG path of the fault intervals, shaded in the background.
  std::vector<Tick> marks = {};  ///< Labels above the plot, in order of time.
};

/// Returns the SVG path data of a rectangle.
std::string box_path(ChartPoint lower_left, ChartPoint upper_right);
/// Returns the SVG path data of a set of dots.
std::string dots_path(const std::set<ChartPoint>& dots);
/// Returns the SVG path data of a line through `points`.
std::string line_path(const std::vector<ChartPoint>& points);

/// Returns the HTML of a table of numbers. If `has_headings` is set, they are its first row.
std::string table_markup(const std::vector<std::vector<std::string>>& rows, bool has_headings);
/// Returns the HTML of the chart and its axes.
std::string chart_markup(const Chart& chart);
/// Returns the HTML of a legend for the series.
std::string legend_markup(const std::vector<Series>& all);

/// Returns the smallest of 1, 2, 5, 10, 20, ... that is at least `least`.
std::int64_t round_number(std::int64_t least);

/// Maps `value` from [bottom, top] to [0, kChartEdge] on a logarithmic scale.
/// REQUIRES: 0 < bottom < top.
std::int64_t log_scale_position(std::int64_t value, std::int64_t bottom, std::int64_t top);

}  // namespace ordeal::tools
