#pragma once
// Computes the horizontal positions of the drawn operations.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/report/html/selection.hpp"

namespace ordeal::tools {

/// The sorted sequence of moments in a history diagram. A moment is an invocation or a completion,
/// identified by its index in the sequence.
class Timeline {
 public:
  /// Collects the invocations and known completions of the selected operations. A history without
  /// real time has only per-process order, so the n-th operations of all processes are aligned
  /// vertically.
  Timeline(const checkers::History& history, const Selection& selection);

  /// Return the moments of the operation at `index` in the selection. An operation without a known
  /// completion ends at `last()`.
  std::size_t begin_of(std::size_t index) const { return begins_[index]; }
  std::size_t end_of(std::size_t index) const { return ends_[index]; }
  bool is_open(std::size_t index) const { return ends_[index] == last(); }
  /// Returns the sentinel moment at the right edge, which follows all others.
  std::size_t last() const { return moments_.size(); }
  /// Returns the timestamp label of a moment.
  /// REQUIRES: moment < last().
  const std::string& text_of(std::size_t moment) const { return moments_[moment].text; }
  bool is_of_witness(std::size_t moment) const { return moments_[moment].is_of_witness; }
  /// Returns the number of omitted operations invoked just before `moment`. Returns 0 if there are
  /// only a few, or if the bar of a completed operation spans the gap.
  std::uint64_t left_out_before(std::size_t moment) const { return moments_[moment].left_out; }

  /// Returns the last moment at or before `event`.
  /// REQUIRES: the history has real time, and such a moment exists.
  std::size_t moment_at(checkers::EventNumber event) const;

  /// Returns the last moment before `event`, or nullopt if all moments lie on one side of `event`.
  std::optional<std::size_t> moment_before(checkers::EventNumber event) const;

  /// Returns the x coordinate of every moment, including `last()`. `widths` gives the minimum width
  /// of each bar, and `dots` gives the number of order markers between each moment and the next.
  std::vector<int> places(const std::vector<int>& widths, const std::vector<int>& dots) const;

 private:
  struct Moment {
    std::uint64_t event = 0;
    std::int64_t time_ns = 0;
    std::string text;
    bool is_of_witness = false;
    std::uint64_t left_out = 0;
  };

  void add_moments(const checkers::History& history, const Selection& selection);
  void find_gaps(const Selection& selection);
  std::int64_t usual_step() const;

  std::vector<Moment> moments_;
  std::vector<std::size_t> begins_, ends_;
};

}  // namespace ordeal::tools
