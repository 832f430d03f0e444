#include "tools/analysis/html/diagram_layout.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "checkers/history/describe.hpp"
#include "tools/analysis/html/timeline.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

using checkers::Operation;
using Part = DrawnOperation::Part;

constexpr int kAxis = 30;          // Height of the axis above the lanes.
constexpr int kLetterTenths = 73;  // Approximate character width, in 0.1 pixels.
constexpr int kLabelEdge = 7;
constexpr int kBarEdge = 9;     // Total vertical padding of a label.
constexpr int kDotLine = 15;    // Space below the label for order markers.
constexpr int kBadgeLine = 18;  // Space above the bar for badges.
constexpr int kBadgeWidth = 17;
constexpr int kLaneGap = 6;
constexpr int kArrowGap = 50;  // Extra space between lanes joined by arrows.
constexpr int kOthersGap = 28;
constexpr int kMarkApart = 84;
constexpr std::size_t kLanesByName = 16;
constexpr std::size_t kWitnessColumns = 54;
constexpr std::size_t kWitnessLines = 4;
constexpr std::size_t kPlainColumns = 13;
constexpr std::size_t kNeighbourColumns = 3;

int width_of(std::size_t columns) { return (static_cast<int>(columns) * kLetterTenths + 9) / 10; }

std::size_t columns_in(int width) {
  return width <= 0 ? 0 : static_cast<std::size_t>(width * 10 / kLetterTenths);
}

class LayoutBuilder {
 public:
  LayoutBuilder(const CheckedHistory& evaluated, const Selection& selection,
                const ReasonReferences& references, const DrawnOrder& order)
      : history_(evaluated.history),
        report_(evaluated.report),
        selection_(selection),
        references_(references),
        order_(order),
        faults_(evaluated.faults),
        timeline_(evaluated.history, selection) {}

  DiagramLayout run() {
    write_labels();
    choose_lanes();
    place_endpoints();
    place_lanes();
    fit_labels();
    place_badges();
    place_dots();
    place_axis();
    place_arrows(references_, layout_);
    return std::move(layout_);
  }

 private:
  const Operation& operation(const Bar& bar) const { return history_.operation(bar.id); }
  bool has_cycle() const {
    return std::ranges::any_of(references_.precedences, &Precedence::is_in_cycle);
  }

  void write_labels() {
    for (std::size_t i = 0; i < selection_.operations.size(); ++i) {
      const DrawnOperation& drawn = selection_.operations[i];
      Bar bar;
      bar.id = drawn.id;
      bar.part = drawn.part;
      bar.is_culprit = drawn.part == Part::witness && report_.culprit == drawn.id;
      bar.is_open = timeline_.is_open(i);
      std::string text = bar_text(history_, operation(bar));
      const auto name = references_.names.find(bar.id);
      if (name != references_.names.end()) text = name->second + "  " + text;
      // No transaction in a cycle is more at fault than the others.
      if (!references_.names.empty()) bar.is_culprit = false;
      if (bar.is_culprit) text += "  \xE2\x86\x90 impossible";
      bar.label = {text};
      if (bar.part == Part::witness && display_width(text) > kWitnessColumns) {
        bar.label = wrapped(text, kWitnessColumns);
        if (bar.label.size() > kWitnessLines) {
          bar.label.resize(kWitnessLines);
          bar.label.back() += " \xE2\x80\xA6";
        }
        for (std::string& line : bar.label) line = shortened(line, kWitnessColumns + 2);
      }
      layout_.bars.push_back(std::move(bar));
    }
    for (const checkers::Mention& mention : references_.mentions) {
      if (Bar* bar = layout_.bar_of(mention.id)) bar->badges.push_back({mention.reason + 1, 0});
    }
  }

  // Assigns lanes. The processes of the witness come first, in order of appearance. The others are
  // sorted by name or, if there are many, by appearance, so that operations close in time stay
  // close in the diagram.
  void choose_lanes() {
    std::map<checkers::ProcessId, std::size_t> lanes;
    const auto add = [&](const Bar& bar) {
      const auto process = operation(bar).process;
      if (!lanes.try_emplace(process, layout_.lanes.size()).second) return;
      layout_.lanes.push_back({history_.process_text(process), 0, 0});
    };
    for (const Bar& bar : layout_.bars) {
      if (bar.part == Part::witness) add(bar);
    }
    witness_lanes_ = layout_.lanes.size();
    std::vector<const Bar*> others;
    for (const Bar& bar : layout_.bars) others.push_back(&bar);
    std::set<checkers::ProcessId> processes;
    for (const Bar& bar : layout_.bars) processes.insert(operation(bar).process);
    if (processes.size() <= kLanesByName) {
      std::ranges::stable_sort(others, {}, [&](const Bar* bar) {
        return history_.process_value(operation(*bar).process);
      });
    }
    for (const Bar* bar : others) add(*bar);
    for (Bar& bar : layout_.bars) bar.lane = lanes.at(operation(bar).process);
  }

  std::size_t least_columns(const Bar& bar) const {
    std::size_t columns = 0;
    for (const std::string& line : bar.label) columns = std::max(columns, display_width(line));
    if (bar.part == Part::neighbour) return std::min(columns, kNeighbourColumns);
    return bar.part == Part::witness ? columns : std::min(columns, kPlainColumns);
  }

  void place_endpoints() {
    std::vector<int> widths;
    for (const Bar& bar : layout_.bars) {
      const int badges = static_cast<int>(bar.badges.size()) * kBadgeWidth;
      widths.push_back(std::max(width_of(least_columns(bar)) + 2 * kLabelEdge, badges));
    }
    dots_.resize(timeline_.last() + 1);
    if (order_.respects_real_time) {
      for (const OrderPosition& place : order_.positions) {
        slots_.push_back(timeline_.endpoint_at(place.after));
        ++dots_[slots_.back()];
      }
    }
    places_ = timeline_.places(widths, dots_);
    for (std::size_t i = 0; i < layout_.bars.size(); ++i) {
      layout_.bars[i].begin = places_[timeline_.begin_of(i)];
      layout_.bars[i].end = places_[timeline_.end_of(i)];
    }
    layout_.width = places_.back();
  }

  // Returns true if a cycle edge connects two bars in `lane`. Such edges need space for labels
  // above and below the lane.
  bool steps_in_lane(std::size_t lane) {
    return std::ranges::any_of(references_.precedences, [&](const Precedence& order) {
      const Bar* from = layout_.bar_of(order.from);
      const Bar* to = layout_.bar_of(order.to);
      return order.is_in_cycle && from != nullptr && to != nullptr && from->lane == lane &&
             to->lane == lane;
    });
  }

  int dot_line() const { return order_.positions.empty() ? 0 : kDotLine; }

  void place_lanes() {
    std::vector<std::size_t> lines(layout_.lanes.size(), 1);
    std::vector<bool> has_badges(layout_.lanes.size());
    for (const Bar& bar : layout_.bars) {
      lines[bar.lane] = std::max(lines[bar.lane], bar.label.size());
      has_badges[bar.lane] = has_badges[bar.lane] || !bar.badges.empty();
    }
    int top = kAxis;
    for (std::size_t i = 0; i < layout_.lanes.size(); ++i) {
      if (i == witness_lanes_ && i > 0) {
        top += kOthersGap;
        layout_.others_top = top;
      }
      const int inside = steps_in_lane(i) ? kArrowGap / 2 : 0;
      top += std::max(has_badges[i] ? kBadgeLine : 0, inside);
      Lane& lane = layout_.lanes[i];
      lane.top = top;
      lane.height = static_cast<int>(lines[i]) * kLineHeight + kBarEdge;
      lane.height += dot_line();
      top += lane.height + kLaneGap + inside;
      if (has_cycle() && i + 1 < witness_lanes_) top += kArrowGap;
    }
    layout_.height = top + kLaneGap;
    for (Bar& bar : layout_.bars) {
      bar.top = layout_.lanes[bar.lane].top;
      bar.height = static_cast<int>(bar.label.size()) * kLineHeight + kBarEdge + dot_line();
    }
  }

  void fit_labels() {
    for (Bar& bar : layout_.bars) {
      const std::size_t columns = columns_in(bar.end - bar.begin - 2 * kLabelEdge);
      for (std::string& line : bar.label) {
        if (bar.part != Part::witness) line = shortened(line, columns);
      }
      if (columns < 2 && bar.part == Part::neighbour) bar.label.clear();
    }
  }

  // Puts each badge at the end of the bar if its reason refers to the completion, and otherwise at
  // the start. Several badges at one end are placed side by side.
  void place_badges() {
    for (Bar& bar : layout_.bars) {
      int from_left = bar.begin + kBadgeWidth / 2;
      int from_right = bar.end - kBadgeWidth / 2;
      std::size_t next = 0;
      for (const checkers::Mention& mention : references_.mentions) {
        if (mention.id != bar.id) continue;
        const bool is_at_end = mention.at == checkers::Mention::At::completion;
        int& x = is_at_end ? from_right : from_left;
        bar.badges[next++] = {mention.reason + 1, x};
        x += is_at_end ? -kBadgeWidth : kBadgeWidth;
      }
    }
  }

  void place_dots() {
    std::vector<int> placed(places_.size());
    for (std::size_t i = 0; i < order_.positions.size(); ++i) {
      const OrderPosition& place = order_.positions[i];
      const Bar* bar = layout_.bar_of(place.id);
      Dot dot;
      dot.number = place.label;
      dot.is_joined = place.is_predecessor_drawn;
      dot.y = bar->top + bar->height - kDotLine / 2 - 3;
      dot.x = (bar->begin + bar->end) / 2;
      if (order_.respects_real_time) {
        const std::size_t slot = slots_[i];
        const int free_width = places_[slot + 1] - places_[slot];
        dot.x = places_[slot] + ++placed[slot] * free_width / (dots_[slot] + 1);
      }
      layout_.dots.push_back(std::move(dot));
    }
  }

  // Labels the axis. Timestamps of the witness have priority; others are added where they fit.
  void place_axis() {
    std::vector<int> taken;
    const auto try_label = [&](std::size_t endpoint) {
      const int x = places_[endpoint];
      const bool is_free =
          std::ranges::all_of(taken, [&](int other) { return std::abs(other - x) >= kMarkApart; });
      if (timeline_.text_of(endpoint).empty() || !is_free) return;
      taken.push_back(x);
      layout_.axis.push_back({x, timeline_.text_of(endpoint), false});
    };
    for (std::size_t endpoint = 0; endpoint < timeline_.last(); ++endpoint) {
      const std::uint64_t omitted = timeline_.omitted_before(endpoint);
      if (omitted == 0) continue;
      const int x = (places_[endpoint - 1] + places_[endpoint]) / 2;
      layout_.axis.push_back({x, grouped(omitted) + " not drawn", true});
    }
    for (const checkers::RecordedFault& fault : faults_) {
      if (const auto endpoint = timeline_.endpoint_before(fault.before)) {
        const int x = (places_[*endpoint] + places_[*endpoint + 1]) / 2;
        taken.push_back(x);
        layout_.axis.push_back({x, fault.heals ? "healed" : "fault", false, true});
      }
    }
    for (std::size_t endpoint = 0; endpoint < timeline_.last(); ++endpoint) {
      if (timeline_.is_in_witness(endpoint)) try_label(endpoint);
    }
    for (std::size_t endpoint = 0; endpoint < timeline_.last(); ++endpoint) try_label(endpoint);
  }

  const checkers::History& history_;
  const checkers::Report& report_;
  const Selection& selection_;
  const ReasonReferences& references_;
  const DrawnOrder& order_;
  std::span<const checkers::RecordedFault> faults_;
  Timeline timeline_;
  DiagramLayout layout_;
  std::size_t witness_lanes_ = 0;
  std::vector<int> places_;  // X coordinate of each moment.
  std::vector<int> dots_;    // Number of dots after each moment.
  std::vector<std::size_t> slots_;
};

}  // namespace

Bar* DiagramLayout::bar_of(checkers::OperationId id) {
  const auto bar = std::ranges::lower_bound(bars, id, {}, &Bar::id);
  return bar == bars.end() || bar->id != id ? nullptr : &*bar;
}

std::string bar_text(const checkers::History& history, const checkers::Operation& operation) {
  const Style style;
  if (is_transaction(operation)) return micro_operations_text(style, history, operation);
  std::string text = checkers::operation_text(history, operation);
  if (operation.is_ok() && !returns_value(operation)) return text;
  return text + ' ' + operation_cells(style, history, operation)[4];
}

DiagramLayout lay_out(const CheckedHistory& evaluated, const Selection& selection,
                      const ReasonReferences& references, const DrawnOrder& order) {
  return LayoutBuilder(evaluated, selection, references, order).run();
}

}  // namespace ordeal::tools
