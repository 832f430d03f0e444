#pragma once
// Computes the horizontal positions of the drawn operations.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/html/selection.hpp"

namespace ordeal::tools {

/// The sorted sequence of endpoints in a history diagram. An endpoint is an invocation or a
/// completion, identified by its index in the sequence.
class Timeline {
 public:
  /// Collects the invocations and known completions of the selected operations. A history without
  /// real time has only per-process order, so the n-th operations of all processes are aligned
  /// vertically.
  Timeline(const checkers::History& history, const Selection& selection);

  /// These return the endpoints of the operation at `index` in the selection. An operation without
  /// a known completion ends at `last()`.
  std::size_t begin_of(std::size_t index) const { return begins_[index]; }
  std::size_t end_of(std::size_t index) const { return ends_[index]; }
  bool is_open(std::size_t index) const { return ends_[index] == last(); }
  /// Returns the sentinel endpoint at the right edge, which follows all others.
  std::size_t last() const { return endpoints_.size(); }
  /// Returns the timestamp label of an endpoint.
  /// REQUIRES: endpoint < last().
  const std::string& text_of(std::size_t endpoint) const { return endpoints_[endpoint].text; }
  bool is_in_witness(std::size_t endpoint) const { return endpoints_[endpoint].is_in_witness; }
  /// Returns the number of omitted operations invoked just before `endpoint`. Returns 0 if there
  /// are only a few, or if the bar of a completed operation spans the gap.
  std::uint64_t omitted_before(std::size_t endpoint) const { return endpoints_[endpoint].omitted; }

  /// Returns the last endpoint at or before `event`.
  /// REQUIRES: the history has real time, and such an endpoint exists.
  std::size_t endpoint_at(checkers::EventNumber event) const;

  /// Returns the last endpoint before `event`, or nullopt if all endpoints lie on one side of
  /// `event`.
  std::optional<std::size_t> endpoint_before(checkers::EventNumber event) const;

  /// Returns the x coordinate of every endpoint, including `last()`. `widths` gives the minimum
  /// width of each bar, and `dots` gives the number of order markers between each endpoint and the
  /// next.
  std::vector<int> places(const std::vector<int>& widths, const std::vector<int>& dots) const;

 private:
  struct Endpoint {
    std::uint64_t event = 0;
    std::int64_t time_ns = 0;
    std::string text;
    bool is_in_witness = false;
    std::uint64_t omitted = 0;
  };

  void add_endpoints(const checkers::History& history, const Selection& selection);
  void find_gaps(const Selection& selection);
  std::int64_t median_step() const;

  std::vector<Endpoint> endpoints_;
  std::vector<std::size_t> begins_, ends_;
};

}  // namespace ordeal::tools
