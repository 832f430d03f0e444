#include "tools/analysis/html/chart.hpp"

#include <bit>

#include "tools/core/support/markup.hpp"

namespace ordeal::tools {
namespace {

// A centered label beyond this would be clipped.
constexpr std::int64_t kNearEdge = kChartEdge * 19 / 20;

std::string point_text(ChartPoint place) {
  return std::to_string(place.first) + ' ' + std::to_string(kChartEdge - place.second);
}

std::string share(std::int64_t of_edge) {
  return std::to_string(of_edge / 10) + '.' + std::to_string(of_edge % 10) + '%';
}

std::string path_markup(const std::string& css, const std::string& path) {
  return path.empty() ? "" : "<path" + attribute("class", css) + attribute("d", path) + "/>";
}

// Returns log2(value) in units of 1/1024. Uses integer arithmetic because libm results differ
// between machines in the last digit.
std::int64_t log2_of(std::int64_t value) {
  const auto bits = static_cast<std::uint64_t>(value);
  const auto whole = static_cast<int>(std::bit_width(bits)) - 1;
  std::uint64_t rest = bits << (63 - whole) >> 32;  // Mantissa in [1, 2), in units of 2^-31.
  std::int64_t log = whole;
  for (int i = 0; i < 10; ++i) {
    rest = rest * rest >> 31;
    const std::uint64_t bit = rest >> 32;
    log = log * 2 + static_cast<std::int64_t>(bit);
    rest >>= bit;
  }
  return log;
}

}  // namespace

std::string box_path(ChartPoint lower_left, ChartPoint upper_right) {
  return 'M' + point_text(lower_left) + 'V' + std::to_string(kChartEdge - upper_right.second) +
         'H' + std::to_string(upper_right.first) + 'V' +
         std::to_string(kChartEdge - lower_left.second) + 'z';
}

// Draws each dot as a zero-length line with round caps, which stays circular when the chart is
// stretched.
std::string dots_path(const std::set<ChartPoint>& dots) {
  std::string path;
  for (const ChartPoint& dot : dots) path += 'M' + point_text(dot) + "h0";
  return path;
}

std::string line_path(const std::vector<ChartPoint>& points) {
  std::string path;
  for (const ChartPoint& point : points) path += (path.empty() ? 'M' : 'L') + point_text(point);
  return path;
}

std::string table_markup(const std::vector<std::vector<std::string>>& rows, bool has_headings) {
  std::string out = "<div class=\"table numbers\"><table>\n";
  for (const std::vector<std::string>& row : rows) {
    const std::string tag = has_headings && &row == &rows.front() ? "th" : "td";
    out += "<tr>";
    for (const std::string& text : row) out += '<' + tag + '>' + escaped(text) + "</" + tag + '>';
    out += "</tr>\n";
  }
  return out + "</table></div>";
}

std::string chart_markup(const Chart& chart) {
  std::string scale, lines, marks, times;
  for (const Tick& tick : chart.scale) {
    scale += "<text x=\"100%\" dy=\"4\"" + attribute("y", share(kChartEdge - tick.at)) + '>' +
             escaped(tick.text) + "</text>";
    lines += 'M' + point_text({0, tick.at}) + 'H' + std::to_string(kChartEdge);
  }
  for (const Series& series : chart.series) marks += path_markup(series.css, series.path);
  for (const Tick& tick : chart.times) {
    const char* anchor = tick.at == 0 ? "start" : tick.at > kNearEdge ? "end" : "middle";
    times += "<text y=\"12\"" + attribute("x", share(tick.at)) + attribute("text-anchor", anchor) +
             '>' + escaped(tick.text) + "</text>";
  }
  const std::string edge = std::to_string(kChartEdge);
  constexpr std::int64_t kMarkWidth = kChartEdge / 25;
  std::string badges;
  std::int64_t free_from = 0;  // Marks that would overlap are moved aside.
  for (const Tick& mark : chart.marks) {
    const std::int64_t at = std::min(std::max(mark.at, free_from),
                                     kChartEdge - (&chart.marks.back() - &mark) * kMarkWidth);
    free_from = at + kMarkWidth;
    badges += "<circle cy=\"9\" r=\"9\"" + attribute("cx", share(at)) + "/><text y=\"13\"" +
              attribute("x", share(at)) + '>' + escaped(mark.text) + "</text>";
  }
  if (!badges.empty()) badges = "<svg class=\"times marks\">" + badges + "</svg>";
  return "<div class=\"chart\">" + badges + "<svg class=\"scale\" aria-hidden=\"true\">" + scale +
         "</svg><svg preserveAspectRatio=\"none\" role=\"img\"" +
         attribute("viewBox", "0 0 " + edge + ' ' + edge) + attribute("aria-label", chart.title) +
         '>' + path_markup("fault", chart.faults) + path_markup("lines", lines) + marks +
         "</svg><svg class=\"times\" aria-hidden=\"true\">" + times + "</svg></div>\n";
}

std::string legend_markup(const std::vector<Series>& all) {
  std::string out = "<p class=\"legend\">";
  for (const Series& series : all) {
    out += "<span" + attribute("class", "key " + series.css) + "><i></i>" + escaped(series.name) +
           "</span> ";
  }
  return out + "</p>\n";
}

std::int64_t round_number(std::int64_t least) {
  for (std::int64_t unit = 1;; unit *= 10) {
    for (const std::int64_t factor : {1, 2, 5}) {
      if (least <= unit * factor) return unit * factor;
    }
  }
}

std::int64_t log_scale_position(std::int64_t value, std::int64_t bottom, std::int64_t top) {
  if (value <= bottom) return 0;
  return (log2_of(value) - log2_of(bottom)) * kChartEdge / (log2_of(top) - log2_of(bottom));
}

}  // namespace ordeal::tools
