#include "tools/analysis/html/static_diagram.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "tools/core/support/markup.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kArrowsMax = 7;
constexpr int kNamesWide = 56, kAxisTall = 34, kLaneTall = 46, kInstantApart = 36;

std::string shape(const std::string& tag, const std::string& css,
                  std::initializer_list<std::pair<const char*, int>> places) {
  std::string out = '<' + tag + attribute("class", css);
  for (const auto& [name, value] : places) out += attribute(name, value);
  return out;
}
std::string stroke(const std::string& css, int x1, int y1, int x2, int y2) {
  return shape("line", css, {{"x1", x1}, {"y1", y1}, {"x2", x2}, {"y2", y2}}) + "/>\n";
}
std::string caption(const std::string& css, int x, int y, const std::string& text) {
  return shape("text", css, {{"x", x}, {"y", y}}) + '>' + escaped(text) + "</text>\n";
}

class StaticDiagram {
 public:
  StaticDiagram(const SpaceTime& space_time, const std::vector<std::string>& names,
                std::size_t nodes)
      : names_(names),
        arrows_(space_time.last_arrows(kArrowsMax)),
        focus_event_(*space_time.focus_event()) {
    times_.insert(focus_event_.time);
    std::set<sim::NodeId> lanes;
    if (focus_event_.node != sim::kNoNode) lanes.insert(focus_event_.node);
    for (const SpaceTime::Arrow& message : arrows_) {
      times_.insert({message.sent, message.ended});
      lanes.insert({message.from, message.to});
    }
    const auto is_client = [&](sim::NodeId lane) { return lane.value >= nodes; };
    lanes_.assign(lanes.begin(), lanes.end());
    std::stable_partition(lanes_.begin(), lanes_.end(), is_client);
  }

  std::string text() const {
    const int wide = x_of(*times_.rbegin()) + 90;
    const int tall = kAxisTall + kLaneTall * static_cast<int>(lanes_.size());
    std::string out =
        "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"" + attribute("width", wide) +
        attribute("height", tall) +
        attribute("viewBox", "0 0 " + std::to_string(wide) + ' ' + std::to_string(tall)) +
        ">\n<title>The last messages before the point of interest</title>\n" +
        "<defs><marker id=\"tip\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" "
        "markerWidth=\"8\" markerHeight=\"8\" orient=\"auto\">"
        "<path d=\"M0 0 8 4 0 8Z\"/></marker></defs>\n";
    for (const sim::NodeId lane : lanes_) {
      out += caption("lane-name", kNamesWide - 12, y_of(lane) + 4, names_[lane.value]);
      out += stroke("lane", kNamesWide, y_of(lane), wide, y_of(lane));
    }
    std::vector<Label> labels;
    for (const SpaceTime::Arrow& message : arrows_) out += arrow(message, labels);
    return out + moment(tall) + "</svg>\n";
  }

 private:
  struct Label {
    int x, y, wide;
  };

  int x_of(sim::Time time) const {
    return kNamesWide + 16 +
           kInstantApart * static_cast<int>(std::distance(times_.begin(), times_.find(time)));
  }
  int y_of(sim::NodeId lane) const {
    return kAxisTall + kLaneTall / 2 +
           kLaneTall *
               static_cast<int>(std::distance(lanes_.begin(), std::ranges::find(lanes_, lane)));
  }

  std::string arrow(const SpaceTime::Arrow& message, std::vector<Label>& labels) const {
    const int x = x_of(message.sent), y = y_of(message.from);
    int end_x = x_of(message.ended), end_y = y_of(message.to);
    if (!message.is_lost) {
      return stroke("message", x, y, end_x, end_y) + label(message, x, y, end_x, end_y, labels);
    }
    end_x = x + (end_x - x) * 3 / 4;  // A dropped message stops short of its target.
    end_y = y + (end_y - y) * 3 / 4;
    return stroke("lost", x, y, end_x, end_y) +
           stroke("lost", end_x - 4, end_y - 4, end_x + 4, end_y + 4) +
           stroke("lost", end_x + 4, end_y - 4, end_x - 4, end_y + 4) +
           label(message, x, y, end_x, end_y, labels);
  }
  // Labels an arrow with its message type at a free position. Returns an empty string if there is
  // none.
  static std::string label(const SpaceTime::Arrow& message, int x, int y, int end_x, int end_y,
                           std::vector<Label>& labels) {
    for (const int part : {50, 25, 75}) {
      const Label own{x + (end_x - x) * part / 100 + 6, y + (end_y - y) * part / 100,
                      8 * static_cast<int>(message.type.size())};
      const bool is_taken = std::ranges::any_of(labels, [&](const Label& other) {
        return std::abs(other.y - own.y) < 12 && other.x < own.x + own.wide &&
               own.x < other.x + other.wide;
      });
      if (is_taken) continue;
      labels.push_back(own);
      return caption(message.is_lost ? "type lost-type" : "type", own.x, own.y, message.type);
    }
    return "";
  }
  std::string moment(int tall) const {
    const int x = x_of(focus_event_.time);
    std::string out = stroke("moment", x, 20, x, tall);
    if (focus_event_.node != sim::kNoNode) {
      out +=
          shape("circle", "here", {{"cx", x}, {"cy", y_of(focus_event_.node)}, {"r", 6}}) + "/>\n";
    }
    return out + caption("at", x, 13, sim::seconds_text(focus_event_.time.time_since_epoch()));
  }

  const std::vector<std::string>& names_;
  std::vector<SpaceTime::Arrow> arrows_;
  const sim::TraceEvent& focus_event_;
  std::set<sim::Time> times_;
  std::vector<sim::NodeId> lanes_;  // Clients first, as in the interactive diagram.
};

}  // namespace

std::string static_diagram(const SpaceTime& space_time, const std::vector<std::string>& node_names,
                           std::size_t nodes) {
  if (space_time.focus_event() == nullptr || space_time.last_arrows(1).empty()) return "";
  return StaticDiagram(space_time, node_names, nodes).text();
}

}  // namespace ordeal::tools
