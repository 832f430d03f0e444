#include <algorithm>
#include <cstdlib>

#include "tools/analysis/html/diagram_layout.hpp"
#include "tools/core/support/markup.hpp"

namespace ordeal::tools {
namespace {

constexpr int kLabelHalfHeight = 15;  // Half the height of an arrow's label.
constexpr int kApart = 4;             // Minimum gap between labels.
constexpr int kEdge = 4;              // Minimum gap to the left and right edges.

// Places a real-time order arrow from the end of `from` to the start of `to`.
void place_before(const Bar& from, const Bar& to, Arrow& arrow) {
  arrow.from_x = from.end;
  arrow.from_y = from.middle();
  arrow.to_x = to.begin;
  arrow.to_y = to.middle();
  arrow.label_x = (arrow.from_x + arrow.to_x) / 2;
  arrow.label_y = (arrow.from_y + arrow.to_y) / 2;
}

// Places an arrow between the facing edges of two bars in the same lane. A backward arrow is
// drawn lower than a forward one.
void place_in_lane(const Bar& from, const Bar& to, Arrow& arrow) {
  const bool goes_on = from.end <= to.begin;
  arrow.from_x = goes_on ? from.end : from.begin;
  arrow.to_x = goes_on ? to.begin : to.end;
  arrow.from_y = arrow.to_y = from.top + (goes_on ? from.height / 3 : from.height * 2 / 3);
  arrow.label_x = (arrow.from_x + arrow.to_x) / 2;
  arrow.label_y = goes_on ? from.top - kLabelHalfHeight : from.top + from.height + kLabelHalfHeight;
}

// Places one edge of a dependency cycle. The arrow is vertical if the two bars overlap enough.
// Each edge gets its own horizontal position, so that arrows do not cover each other.
void place_step(int number, int count, const Bar& from, const Bar& to, Arrow& arrow) {
  const auto share = [&](int begin, int end) {
    return begin + (end - begin) * (2 * number + 1) / (2 * count);
  };
  const int begin = std::max(from.begin, to.begin);
  const int end = std::min(from.end, to.end);
  if (from.lane == to.lane) return place_in_lane(from, to, arrow);
  if (end - begin >= count * 60) {
    arrow.from_x = arrow.to_x = share(begin, end);
  } else {
    arrow.from_x = share(from.begin + 10, from.end - 10);
    arrow.to_x = share(to.begin + 10, to.end - 10);
  }
  const bool goes_down = from.top < to.top;
  arrow.from_y = goes_down ? from.top + from.height : from.top;
  arrow.to_y = goes_down ? to.top : to.top + to.height;
  // Put the label just outside the source bar, in the gap between two lanes.
  const int out = goes_down ? kLabelHalfHeight + 7 : -kLabelHalfHeight - 7;
  arrow.label_y = arrow.from_y + out;
  arrow.label_x = arrow.from_x + (arrow.to_x - arrow.from_x) * out /
                                     std::max(1, std::abs(arrow.to_y - arrow.from_y)) *
                                     (goes_down ? 1 : -1);
}

// Moves the arrow's label to the right until it overlaps no other label, and widens the scene if
// necessary.
void place_label(Arrow& arrow, DiagramLayout& layout) {
  const std::string kind = shortened(kind_text(arrow.order), kArrowLabelMax);
  arrow.label_half = 11 + (static_cast<int>(display_width(kind)) * 7 + (kind.empty() ? 0 : 8)) / 2;
  arrow.label_x = std::max(arrow.label_x, arrow.label_half + kEdge);
  for (bool has_moved = true; has_moved;) {
    has_moved = false;
    for (const Arrow& other : layout.arrows) {
      const int needed = other.label_half + arrow.label_half + kApart;
      const bool same_line = std::abs(other.label_y - arrow.label_y) < kLabelHalfHeight;
      if (!other.order.is_in_cycle || !same_line ||
          std::abs(other.label_x - arrow.label_x) >= needed)
        continue;
      arrow.label_x = other.label_x + needed;
      has_moved = true;
    }
  }
  layout.width = std::max(layout.width, arrow.label_x + arrow.label_half + kEdge);
}

}  // namespace

void place_arrows(const ReasonReferences& references, DiagramLayout& layout) {
  const auto count = static_cast<int>(references.precedences.size());
  for (int i = 0; i < count; ++i) {
    Arrow arrow{references.precedences[static_cast<std::size_t>(i)]};
    const Bar* from = layout.bar_of(arrow.order.from);
    const Bar* to = layout.bar_of(arrow.order.to);
    if (from == nullptr || to == nullptr) continue;
    if (arrow.order.is_in_cycle) {
      place_step(i, count, *from, *to, arrow);
      place_label(arrow, layout);
    } else {
      place_before(*from, *to, arrow);
    }
    layout.arrows.push_back(std::move(arrow));
  }
}

}  // namespace ordeal::tools
