#include "tools/analysis/html/svg_renderer.hpp"

#include <algorithm>

#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using checkers::Operation;
using Part = DrawnOperation::Part;

constexpr int kLaneNameEdge = 12;
constexpr int kTooth = 4;  // Depth of the jagged edge of an open-ended bar.
constexpr int kBaseline = 16;
constexpr int kBadgeUp = 9;
constexpr std::size_t kNameColumnsMax = 18;

std::string px(int number) { return std::to_string(number); }

std::string text_at(int x, int y, std::string_view css, std::string_view text) {
  return "<text" + attribute("x", x) + attribute("y", y) + attribute("class", css) + '>' +
         escaped(text) + "</text>";
}

std::string line_from(int x1, int y1, int x2, int y2, std::string_view css,
                      const std::string& more = "") {
  return "<line" + attribute("x1", x1) + attribute("y1", y1) + attribute("x2", x2) +
         attribute("y2", y2) + attribute("class", css) + more + "/>";
}

bool is_update(const Operation& operation) {
  return operation.function != checkers::Function::read && !is_transaction(operation);
}

std::string classes_of(const Bar& bar, const Operation& operation) {
  constexpr const char* kParts[] = {"witness", "neighbour", "plain", "undecided"};
  std::string css = std::string("bar ") + kParts[static_cast<std::size_t>(bar.part)];
  if (is_update(operation)) css += " update";
  if (bar.is_culprit) css += " culprit";
  if (operation.is_fail()) css += " failed";
  if (bar.is_open) css += " open";
  return css;
}

// Returns a rectangle, with a jagged right edge if the operation's end is unknown.
std::string shape_of(const Bar& bar) {
  const int bottom = bar.top + bar.height;
  if (!bar.is_open) {
    return "<rect" + attribute("x", bar.begin) + attribute("y", bar.top) +
           attribute("width", bar.end - bar.begin) + attribute("height", bar.height) +
           " rx=\"4\"/>";
  }
  std::string path = "M" + px(bar.end) + ' ' + px(bar.top) + " H" + px(bar.begin) + " V" +
                     px(bottom) + " H" + px(bar.end);
  constexpr int kTeeth = 4;
  for (int i = 1; i <= 2 * kTeeth; ++i) {
    path += " L" + px(bar.end - (i % 2 == 1 ? kTooth : 0)) + ' ' +
            px(bottom - bar.height * i / (2 * kTeeth));
  }
  return "<path" + attribute("d", path + " Z") + "/>";
}

class Drawing {
 public:
  Drawing(const CheckedHistory& evaluated, const DiagramLayout& layout, std::size_t number)
      : history_(evaluated.history), layout_(layout), number_(px(static_cast<int>(number))) {}

  std::string run(const std::string& title, const std::string& description) {
    const std::string height = attribute("height", layout_.height);
    const int names = names_width();
    std::string out = "<div class=\"figure\" tabindex=\"0\" role=\"group\"" +
                      attribute("aria-label", title) + ">\n";
    out += "<svg class=\"names\"" + attribute("width", names) + height + view_box(names) +
           style_of(names) + " aria-hidden=\"true\">\n" + lane_names(names) + "</svg>\n";
    out += "<svg class=\"lanes\"" + attribute("width", layout_.width + 14) + height +
           view_box(layout_.width + 14) + style_of(layout_.width + 14) + " role=\"group\"" +
           attribute("aria-labelledby", "title" + number_ + " desc" + number_) + ">\n";
    out += "<title" + attribute("id", "title" + number_) + '>' + escaped(title) + "</title>\n";
    out += "<desc" + attribute("id", "desc" + number_) + '>' + escaped(description) + "</desc>\n";
    out += definitions() + ground() + axis() + order_line();
    for (const Bar& bar : layout_.bars) {
      if (bar.part != Part::witness) out += bar_text_of(bar);
    }
    for (const Arrow& arrow : layout_.arrows) out += arrow_line(arrow);
    for (const Bar& bar : layout_.bars) {
      if (bar.part == Part::witness) out += bar_text_of(bar);
    }
    for (const Arrow& arrow : layout_.arrows) out += arrow_label(arrow);
    out += order_dots();
    for (const Bar& bar : layout_.bars) out += badges_of(bar);
    return out + "</svg>\n</div>\n";
  }

 private:
  std::string view_box(int width) const {
    return attribute("viewBox", "0 0 " + px(width) + ' ' + px(layout_.height));
  }
  // Exposes the width to CSS, so that both SVG elements shrink by the same factor when printed.
  static std::string style_of(int width) { return attribute("style", "--w:" + px(width)); }

  static std::string shown_name(const Lane& lane) { return shortened(lane.name, kNameColumnsMax); }

  int names_width() const {
    std::size_t columns = 2;
    for (const Lane& lane : layout_.lanes) {
      columns = std::max(columns, display_width(shown_name(lane)));
    }
    return static_cast<int>(columns) * 8 + 2 * kLaneNameEdge;
  }

  std::string lane_names(int width) const {
    std::string out;
    for (const Lane& lane : layout_.lanes) {
      out += text_at(width - kLaneNameEdge, lane.top + kBaseline, "lane-name", shown_name(lane)) +
             '\n';
    }
    return out;
  }

  std::string definitions() const {
    return "<defs><pattern" + attribute("id", "hatch" + number_) +
           " width=\"6\" height=\"6\" patternUnits=\"userSpaceOnUse\" "
           "patternTransform=\"rotate(45)\"><rect width=\"6\" height=\"6\" class=\"hatch-ground\"/>"
           "<line x1=\"0\" y1=\"0\" x2=\"0\" y2=\"6\" class=\"hatch-line\"/></pattern>" +
           marker("head", "head") + marker("head-before", "head before") + "</defs>\n";
  }

  std::string marker(std::string_view name, std::string_view css) const {
    return "<marker" + attribute("id", std::string(name) + number_) + attribute("class", css) +
           " viewBox=\"0 0 10 10\" refX=\"9\" refY=\"5\" markerWidth=\"7\" markerHeight=\"7\" "
           "orient=\"auto-start-reverse\"><path d=\"M0 0 L10 5 L0 10 Z\"/></marker>";
  }

  std::string ground() const {
    std::string out;
    for (const Lane& lane : layout_.lanes) {
      out += line_from(0, lane.top + lane.height / 2, layout_.width + 14,
                       lane.top + lane.height / 2, "lane") +
             '\n';
    }
    if (layout_.others_top > 0) {
      out += text_at(14, layout_.others_top - 9, "caption", "concurrent operations") + '\n';
    }
    return out;
  }

  std::string axis() const {
    std::string out;
    for (const AxisLabel& mark : layout_.axis) {
      const bool is_left = mark.x < 40;
      out += line_from(mark.x, 18, mark.x, layout_.height,
                       mark.is_gap     ? "gap"
                       : mark.is_fault ? "fault"
                                       : "moment");
      out += text_at(is_left ? 2 : mark.x, 12,
                     mark.is_gap     ? "axis gap-label"
                     : mark.is_fault ? "axis fault-label"
                     : is_left       ? "axis first"
                                     : "axis",
                     mark.text) +
             '\n';
    }
    return out;
  }

  std::string bar_text_of(const Bar& bar) const {
    const Operation& operation = history_.operation(bar.id);
    const std::string spoken =
        accessible_description(history_, operation) + (bar.is_culprit ? " (impossible)" : "");
    const std::string reasons =
        joined(bar.badges, " ", [](const Badge& each) { return std::to_string(each.reason); });
    std::string out = "<a" + attribute("href", "#op" + number_ + '-' + std::to_string(bar.id)) +
                      attribute("class", classes_of(bar, operation)) +
                      attribute("data-b", bar.begin) + attribute("data-e", bar.end);
    if (!reasons.empty()) out += attribute("data-why", reasons);
    out += attribute("aria-label", spoken) + "><title>" + escaped(spoken) + "</title>";
    const std::string fill =
        operation.is_fail() ? attribute("style", "fill:url(#hatch" + number_ + ")") : "";
    out += "<g" + fill + '>' + shape_of(bar) + "</g>";
    int y = bar.top + kBaseline;
    for (const std::string& line : bar.label) {
      if (!line.empty()) out += text_at(bar.begin + 7, y, "label", line);
      y += kLineHeight;
    }
    return out + "</a>\n";
  }

  static std::string css_of(const Arrow& arrow) {
    constexpr const char* kNames[] = {"ww", "wr", "rw", "process", "realtime", "other"};
    return std::string(arrow.order.is_in_cycle ? "step " : "before ") +
           kNames[static_cast<std::size_t>(arrow.order.kind)];
  }

  std::string arrow_line(const Arrow& arrow) const {
    const std::string head = (arrow.order.is_in_cycle ? "url(#head" : "url(#head-before") + number_;
    return line_from(arrow.from_x, arrow.from_y, arrow.to_x, arrow.to_y, "arrow " + css_of(arrow),
                     attribute("marker-end", head + ')')) +
           '\n';
  }

  std::string arrow_label(const Arrow& arrow) const {
    if (!arrow.order.is_in_cycle) return {};
    const std::string kind = shortened(kind_text(arrow.order), kArrowLabelMax);
    const int left = arrow.label_x - arrow.label_half;
    return "<a" + attribute("href", why(arrow.order.reason)) +
           attribute("class", "arrow-label " + css_of(arrow)) + "><rect" + attribute("x", left) +
           attribute("y", arrow.label_y - 10) + attribute("width", 2 * arrow.label_half) +
           " height=\"20\" rx=\"10\"/>" + badge(arrow.order.reason, left + 11, arrow.label_y) +
           (kind.empty() ? "" : text_at(left + 22, arrow.label_y + 4, "kind", kind)) + "</a>\n";
  }

  std::string why(std::size_t reason) const {
    return "#why" + number_ + '-' + std::to_string(reason);
  }

  static std::string badge(std::size_t reason, int x, int y) {
    return "<circle" + attribute("cx", x) + attribute("cy", y) + " r=\"8\" class=\"badge\"/>" +
           text_at(x, y + 4, "badge-number", std::to_string(reason));
  }

  std::string badges_of(const Bar& bar) const {
    std::string out;
    for (const Badge& bar_badge : bar.badges) {
      out += "<a" + attribute("href", why(bar_badge.reason)) +
             attribute("aria-label", "reason " + std::to_string(bar_badge.reason)) + '>' +
             badge(bar_badge.reason, bar_badge.x, bar.top - kBadgeUp) + "</a>\n";
    }
    return out;
  }

  std::string order_line() const {
    std::string path;
    for (const Dot& dot : layout_.dots) {
      path += (dot.is_joined ? " L" : " M") + px(dot.x) + ' ' + px(dot.y);
    }
    if (path.empty()) return {};
    return "<path" + attribute("d", path.substr(1)) + " class=\"order\"/>\n";
  }

  std::string order_dots() const {
    std::string out;
    for (const Dot& dot : layout_.dots) {
      const int width = 7 + 6 * static_cast<int>(dot.number.size());
      out += "<rect" + attribute("x", dot.x - width / 2) + attribute("y", dot.y - 6) +
             attribute("width", width) + " height=\"12\" rx=\"6\" class=\"dot\"/>" +
             text_at(dot.x, dot.y + 3, "dot-number", dot.number) + '\n';
    }
    return out;
  }

  const checkers::History& history_;
  const DiagramLayout& layout_;
  std::string number_;
};

}  // namespace

std::string render_svg(const CheckedHistory& evaluated, const DiagramLayout& layout,
                       std::size_t number, const std::string& title,
                       const std::string& description) {
  return Drawing(evaluated, layout, number).run(title, description);
}

std::string accessible_description(const checkers::History& history,
                                   const checkers::Operation& operation) {
  const OperationCells cells = operation_cells(Style{}, history, operation);
  const bool in_doubt = operation.is_info() || operation.is_pending();
  std::string text = bar_text(history, operation) + ", by " + cells[0];
  if (is_transaction(operation) && !operation.is_ok()) text += " (" + cells[4] + ')';
  if (!cells[5].empty()) text += ", served by " + cells[5];
  return text + ", from " + cells[1] + (in_doubt ? ", end unknown" : " to " + cells[2]);
}

}  // namespace ordeal::tools
