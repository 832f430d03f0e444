#include "tools/analysis/html/sequence_diagram.hpp"

#include <algorithm>

#include "tools/analysis/html/html_page.hpp"
#include "tools/analysis/html/space_time_text.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

// Accumulates the elements of an SVG image whose text is in a monospaced font of 12 pixels.
class SvgCanvas {
 public:
  static constexpr int kLineHeight = 16;
  static int width_of(const std::string& text) {
    return (static_cast<int>(display_width(text)) * kColumnTenths + 9) / 10;
  }
  static std::size_t columns_in(int width) {
    return static_cast<std::size_t>(std::max(1, width * 10 / kColumnTenths));
  }
  // Wraps `text` into at most `lines_max` lines.
  static std::vector<std::string> lines_in(const std::string& text, int width,
                                           std::size_t lines_max) {
    std::vector<std::string> lines = wrapped(text, columns_in(width));
    for (; lines.size() > lines_max; lines.pop_back()) lines.end()[-2] += ' ' + lines.back();
    for (std::string& line : lines) line = shortened(line, columns_in(width));
    return lines;
  }

  void raw(const std::string& markup) { out_ += markup; }
  void box(const std::string& css, int x, int y, int width, int height) {
    out_ += "<rect" + attribute("class", css) + attribute("x", x) + attribute("y", y) +
            attribute("width", width) + attribute("height", height) + " rx=\"4\"/>";
  }
  // Draws a path from (x, y). `moves` uses relative coordinates.
  void path(const std::string& css, int x, int y, const std::string& moves) {
    const std::string start = 'M' + std::to_string(x) + ' ' + std::to_string(y);
    out_ += "<path" + attribute("class", css) + attribute("d", start + moves) + "/>";
  }
  void text(const std::string& css, int x, int y, const std::string& text) {
    out_ += "<text" + (css.empty() ? "" : attribute("class", css)) + attribute("x", x) +
            attribute("y", y) + '>' + escaped(text) + "</text>";
  }
  // Draws lines downward from `top` and returns their height.
  int paragraph(const std::string& css, int x, int top, const std::vector<std::string>& lines) {
    int height = 0;
    for (const std::string& line : lines) text(css, x, top + (height += kLineHeight) - 4, line);
    return height;
  }
  void badge(int x, int y, std::size_t number) {
    out_ += "<circle class=\"step\"" + attribute("cx", x) + attribute("cy", y) + " r=\"9\"/>";
    text("step-number", x, y + 4, std::to_string(number));
  }

  const std::string& markup() const { return out_; }
  std::string image(const std::string& css, int width, int height, const std::string& title) const {
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"" +
           attribute("class", "sequence " + css) + attribute("width", width) +
           attribute("height", height) +
           attribute("viewBox", "0 0 " + std::to_string(width) + ' ' + std::to_string(height)) +
           "><title>" + escaped(title) + "</title>\n" + out_ + "</svg>\n";
  }

 private:
  static constexpr int kColumnTenths = 73;  // The width of a character, in tenths of a pixel.
  std::string out_;
};

class SequenceDrawing {
 public:
  SequenceDrawing(const Explanation& explanation, int width, const std::string& name)
      : explanation_(explanation), width_(width), left_(width < 500 ? 26 : 92), name_(name) {
    for (const SequenceRow& row : explanation.rows) add_row(row);
  }

  int height() const { return bottom_ + 6; }

  void draw(SvgCanvas& canvas) const {
    for (std::size_t i = 0; i < explanation_.lanes.size(); ++i) {
      const int x = x_of(explanation_.lanes[i]);
      canvas.text("name", x, 18, lane_label(explanation_.lane_names[i]));
      canvas.path("lifeline", x, kTop - 2, 'V' + std::to_string(middles_.back()));
    }
    for (std::size_t i = 0; i < explanation_.rows.size(); ++i) draw_interval(canvas, i);
    canvas.raw('\n' + rows_.markup());
  }

 private:
  using Kind = SequenceRow::Kind;
  static constexpr int kTop = 28, kMargin = 6;

  int span() const { return width_ - left_ - kMargin; }
  int lane_width() const {
    return span() / std::max(1, static_cast<int>(explanation_.lanes.size()));
  }
  // A long name keeps its number, which distinguishes it from the others of its group.
  std::string lane_label(const std::string& name) const {
    const std::size_t columns = SvgCanvas::columns_in(lane_width() - 4);
    const std::size_t stem = name.find_last_not_of("0123456789") + 1, digits = name.size() - stem;
    if (digits >= columns) return shortened(name, columns);
    return shortened(name.substr(0, stem), columns - digits) + name.substr(stem);
  }
  // Returns 0 if the node has no lane.
  int x_of(sim::NodeId node) const {
    const auto lane = std::ranges::find(explanation_.lanes, node);
    if (lane == explanation_.lanes.end()) return 0;
    return left_ + lane_width() * static_cast<int>(lane - explanation_.lanes.begin()) +
           lane_width() / 2;
  }

  // Marks the lanes of a pending operation or an active fault, if row `first` begins one.
  void draw_interval(SvgCanvas& canvas, std::size_t first) const {
    const std::vector<SequenceRow>& rows = explanation_.rows;
    std::size_t last = first + 1;
    while (last + 1 < rows.size() && rows[last].interval != rows[first].interval) ++last;
    for (const sim::NodeId node : rows[first].interval_lanes) {
      if (x_of(node) == 0) continue;
      canvas.path(rows[first].kind == Kind::fault ? "faulty" : "pending", x_of(node),
                  middles_[first], 'V' + std::to_string(middles_[last]));
    }
  }

  static std::string css_of(const SequenceRow& row) {
    constexpr const char* kNames[] = {"is-message", "is-operation", "is-role", "is-state",
                                      "is-event",   "is-fault",     "is-heal", "is-violation"};
    return kNames[static_cast<int>(row.kind)] + std::string(row.is_lost ? " is-lost" : "") +
           (row.is_culprit ? " is-culprit" : "");
  }

  void add_row(const SequenceRow& row) {
    const bool is_arrow = row.to != sim::kNoNode, is_banner = row.from == sim::kNoNode;
    const auto lines = SvgCanvas::lines_in(row.label, span() - 12, is_banner ? 2 : 1);
    const int height = is_banner ? SvgCanvas::kLineHeight * static_cast<int>(lines.size()) + 8
                                 : (is_arrow ? 25 : 21);
    const int middle = bottom_ + (is_arrow ? 19 : is_banner ? 12 : 10);
    const std::string id = row.step == 0 ? "" : name_ + '-' + std::to_string(row.step);
    const std::string time = sim::seconds_text(row.time.time_since_epoch());
    rows_.raw("<g" + attribute("class", css_of(row)) + (id.empty() ? "" : attribute("id", id)) +
              "><title>" +
              escaped(time + ": " + shortened(row.tooltip.empty() ? row.label : row.tooltip, 400)) +
              "</title>");
    if (row.step != 0) {
      rows_.box("target", 1, bottom_, width_ - 2, height);
      rows_.badge(13, bottom_ + std::min(height / 2, 12), row.step);
    }
    if (left_ > 26 && time != last_time_) {
      rows_.text("time", left_ - 6, bottom_ + std::min(height / 2, 12) + 4, time);
    }
    last_time_ = time;
    if (is_banner) {
      rows_.box("label", left_, bottom_ + 2, span(), height - 4);
      rows_.paragraph("", left_ + 6, bottom_ + 4, lines);
    } else {
      add_label(row);
    }
    if (is_arrow) add_arrow(row, middle);
    rows_.raw("</g>\n");
    middles_.push_back(middle);
    bottom_ += height;
  }

  // Centers the label above its arrow or on its lane, as far as the edges allow.
  void add_label(const SequenceRow& row) {
    const bool is_arrow = row.to != sim::kNoNode;
    const int from = x_of(row.from), to = is_arrow ? x_of(row.to) : from;
    const int center = (from + to) / 2;
    const std::string label = shortened(row.label, SvgCanvas::columns_in(span() - 10));
    const int width = SvgCanvas::width_of(label) + 8;
    const int x = std::max(left_, std::min(center - width / 2, left_ + span() - width));
    rows_.box("label", x, bottom_ + 2, width, is_arrow ? 14 : 17);
    rows_.text("", x + 4, bottom_ + (is_arrow ? 13 : 15), label);
    if (!is_arrow) rows_.path("tip", from - 4, bottom_ + 2, "l4-4 4 4z");
  }

  void add_arrow(const SequenceRow& row, int y) {
    const int from = x_of(row.from), sign = x_of(row.to) > from ? 1 : -1;
    const int to = x_of(row.to) - sign * (row.is_lost ? 12 : 2);
    rows_.path("shaft", from, y, 'H' + std::to_string(to));
    if (row.is_lost) {
      rows_.path("cross", to - 4, y - 4, "l8 8m0-8l-8 8");
    } else {
      rows_.path("tip", to, y, sign > 0 ? "l-8-4v8z" : "l8-4v8z");
    }
  }

  const Explanation& explanation_;
  int width_, left_;  // Step numbers and, in a wide diagram, times are to the left of `left_`.
  std::string name_, last_time_;
  int bottom_ = kTop;
  std::vector<int> middles_;  // The y coordinate of each row.
  SvgCanvas rows_;
};

}  // namespace

std::string sequence_diagram(const Explanation& explanation, int width, const std::string& name,
                             const std::string& title) {
  const SequenceDrawing drawing(explanation, width, name);
  SvgCanvas canvas;
  drawing.draw(canvas);
  return canvas.image(name, width, drawing.height(), title);
}

std::string cycle_diagram(const Explanation& explanation) {
  constexpr int kWidth = 350, kLeft = 28, kEdgeHeight = 30;
  SvgCanvas canvas;
  int y = 2;
  for (const CycleMember& member : explanation.cycle) {
    const auto lines =
        SvgCanvas::lines_in(member.name + ": " + member.operations, kWidth - kLeft - 16, 3);
    const int height = SvgCanvas::kLineHeight * static_cast<int>(lines.size()) + 10;
    canvas.box("transaction", kLeft, y, kWidth - kLeft - 2, height);
    canvas.paragraph("", kLeft + 8, y + 5, lines);
    y += height;
    canvas.text("dependency", kLeft + 42, y + 18, shortened(member.edge, 36));
    if (&member == &explanation.cycle.back()) {
      canvas.path("shaft", kLeft + 30, y, "v22H6V15H" + std::to_string(kLeft - 2));
      canvas.path("tip", kLeft, 15, "l-8-4v8z");
    } else {
      canvas.path("shaft", kLeft + 30, y, 'v' + std::to_string(kEdgeHeight - 2));
      canvas.path("tip", kLeft + 30, y + kEdgeHeight, "l-4-8h8z");
    }
    y += kEdgeHeight;
  }
  return canvas.image("cycle is-culprit", kWidth, y, "The dependency cycle");
}

std::string sequence_diagram_file(const Explanation& explanation) {
  constexpr int kWidth = 720;
  const SequenceDrawing drawing(explanation, kWidth, "step");
  SvgCanvas canvas;
  canvas.raw("<style>\n" + std::string(color_css()) + std::string(kSequenceStyle) +
             "</style>\n<rect class=\"paper\" width=\"100%\" height=\"100%\"/>\n");
  drawing.draw(canvas);
  int y = drawing.height() + 6;
  for (std::size_t i = 0; i < explanation.steps.size(); ++i) {
    canvas.badge(13, y + 8, i + 1);
    y += canvas.paragraph("", 30, y, SvgCanvas::lines_in(explanation.steps[i], kWidth - 40, 4)) + 6;
    canvas.raw("\n");
  }
  return canvas.image("file", kWidth, y + 4, explanation.title);
}

}  // namespace ordeal::tools
