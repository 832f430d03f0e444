#pragma once
// Lays out a history diagram in pixel coordinates, with one lane per process and one bar per
// operation, in event order. The layout is independent of HTML.
//
// Guarantees:
// - Bars in the same lane do not overlap.
// - Bars of concurrent operations overlap horizontally.
// - An operation that completed before another was invoked ends to the left of it.
// - A bar is wide enough for its (possibly truncated) label.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tools/analysis/html/reason_references.hpp"
#include "tools/analysis/html/selection.hpp"
#include "tools/analysis/html/witness_order.hpp"

namespace ordeal::tools {

inline constexpr int kLineHeight = 15;  ///< Line height of a label, in pixels.

/// A marker that shows the number of a reason.
struct Badge {
  std::size_t reason = 0;
  int x = 0;  ///< Center of the badge.
};

/// The rectangle that represents one operation.
struct Bar {
  checkers::OperationId id = 0;
  DrawnOperation::Part part = DrawnOperation::Part::plain;
  bool is_culprit = false;
  bool is_open = false;  ///< The outcome is indeterminate, so the bar extends to the right edge.
  std::size_t lane = 0;
  int begin = 0, end = 0, top = 0, height = 0;
  std::vector<std::string> label;  ///< Lines of text, truncated to fit.
  std::vector<Badge> badges;       ///< Drawn above the bar.

  int middle() const { return top + height / 2; }
};

struct Lane {
  std::string name;
  int top = 0, height = 0;
};

/// A marker that shows an operation's position in the order that explains a valid history.
struct Dot {
  int x = 0, y = 0;
  std::string number;
  bool is_joined = false;  ///< Connected by a line to the previous dot.
};

inline constexpr std::size_t kArrowLabelMax = 16;  ///< Maximum label width, in columns.

struct Arrow {
  Precedence order;
  int from_x = 0, from_y = 0, to_x = 0, to_y = 0;
  int label_x = 0, label_y = 0;
  int label_half = 0;  ///< Half the width of the label.
};

/// An annotation on the time axis: a timestamp, a fault, or a gap where operations are omitted.
struct AxisLabel {
  int x = 0;
  std::string text;
  bool is_gap = false;
  bool is_fault = false;  ///< Marks the injection or healing of a fault.
};

struct DiagramLayout {
  int width = 0, height = 0;
  int others_top = 0;  ///< Top of the first lane without witness operations; 0 if none.
  std::vector<Lane> lanes;
  std::vector<Bar> bars;  ///< In the order of `Selection::operations`.
  std::vector<Dot> dots;
  std::vector<Arrow> arrows;
  std::vector<AxisLabel> axis;

  /// Returns the bar of an operation, or null if it is not drawn.
  Bar* bar_of(checkers::OperationId id);
};

/// Computes the layout of the selected operations.
DiagramLayout lay_out(const CheckedHistory& evaluated, const Selection& selection,
                      const ReasonReferences& references, const DrawnOrder& order);

/// Returns the untruncated label of an operation's bar, worded as in the tables.
std::string bar_text(const checkers::History& history, const checkers::Operation& operation);

/// Adds the arrows to `layout`.
/// REQUIRES: the bars have been positioned.
void place_arrows(const ReasonReferences& references, DiagramLayout& layout);

}  // namespace ordeal::tools
