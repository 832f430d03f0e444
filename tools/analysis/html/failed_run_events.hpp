#pragma once
// Answers queries about the events of a failed run: where the failure is, and which messages caused
// an event. A position is an index into `SpaceTime::events()`.

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/html/explanation.hpp"
#include "tools/analysis/html/run_report_html.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {

class FailedRunEvents {
 protected:
  using Kind = SequenceRow::Kind;
  using Event = sim::EventKind;

  // The best rank of each class of rows. Ranks grow with the distance from the failure.
  static constexpr std::size_t kCulprit = 1, kCause = 2, kContext = 4, kMessage = 6, kDetail = 9;

  // REQUIRES: `is_explainable(run)`, and `run` outlives this object.
  explicit FailedRunEvents(const FailedRun& run)
      : run_(run), result_(run.result), events_(run.space_time.events()) {
    const CheckResult* check = result_.has_crashed() ? nullptr : result_.leading_check();
    if (check != nullptr && check->report) report_ = &*check->report;
    find_end();
    find_slow_threshold();
  }

  const sim::TraceEvent& event(std::size_t position) const { return events_[position].event; }
  const std::string& name(sim::NodeId node) const { return result_.node_names[node.value]; }
  bool is_client(sim::NodeId node) const { return node.value >= run_.scenario.nodes.size(); }
  bool has_packets() const { return run_.scenario.server_traits().has_transport_events; }
  bool has_witness() const { return report_ != nullptr && !report_->witness.empty(); }
  static sim::Time instant(std::int64_t ns) { return sim::Time(sim::Duration(ns)); }
  static std::string seconds(sim::Time time) { return sim::seconds_text(time.time_since_epoch()); }
  // Returns the distance of item `i` from the nearer end of a list.
  static std::size_t from_ends(std::size_t i, std::size_t size) {
    return std::min(i, size - 1 - i);
  }

  std::optional<std::size_t> cause_of(std::size_t position) const {
    return run_.space_time.position_of(event(position).cause);
  }
  // Returns the position of the last event up to `time`, or 0 if there is none.
  std::size_t last_until(sim::Time time) const {
    const auto later = std::ranges::upper_bound(events_, time, {},
                                                [](const auto& kept) { return kept.event.time; });
    return later == events_.begin() ? 0 : static_cast<std::size_t>(later - events_.begin() - 1);
  }
  sim::Duration delay_of(std::size_t position) const {
    const auto cause = cause_of(position);
    return cause ? event(position).time - event(*cause).time : sim::Duration{};
  }
  bool is_message(std::size_t position) const {
    const sim::TraceEvent& end = event(position);
    return (end.kind == Event::deliver || end.kind == Event::drop) && end.node != end.peer &&
           end.peer != sim::kNoNode && end.node != sim::kNoNode;
  }
  // Returns true for a packet that opens, maintains or closes a connection, or has only the header
  // of a message.
  bool is_overhead(std::size_t position) const {
    const sim::Segment* segment = segment_of(event(position));
    if (segment == nullptr || segment->kind == sim::SegmentKind::reset) return false;
    return segment->bytes.empty() || run_.space_time.packets().is_overhead(*segment);
  }

  // The explanation ends at the focus point, or when the last operation of the witness returns.
  void find_end() {
    const FocusPoint focus = focus_point(run_.scenario, result_);
    end_time_ = focus.time;
    if (has_witness()) {
      end_time_ = {};
      for (const checkers::OperationId id : report_->witness) {
        const checkers::Operation& operation = result_.history.operation(id);
        const bool is_open = operation.is_pending() || operation.is_info();
        end_time_ =
            std::max(end_time_, instant(is_open ? operation.invoked_ns : operation.completed_ns));
      }
    }
    const auto exact = run_.space_time.position_of(focus.event);
    end_ = exact.value_or(last_until(end_time_));
    // A property that is checked when the run ends has nothing to do with the last event.
    has_trigger_ = exact && event(end_).time == end_time_;
  }

  void find_slow_threshold() {
    std::vector<sim::Duration> delays;
    for (std::size_t i = 0; i <= end_; ++i) {
      if (!is_message(i)) continue;
      ++messages_;
      if (event(i).kind == Event::deliver) delays.push_back(delay_of(i));
    }
    std::ranges::sort(delays);
    if (!delays.empty()) slow_ = std::max(slow_, 5 * delays[(delays.size() - 1) / 2]);
  }

  // Returns the deliveries that caused an event, latest first, back to `since`. Unless
  // `follows_timeouts`, a timeout ends the chain, because a periodic timer leads to every earlier
  // heartbeat.
  std::vector<std::size_t> deliveries_before(std::size_t position, sim::Time since,
                                             bool follows_timeouts = false) const {
    constexpr std::size_t kChainMax = 12;
    std::vector<std::size_t> chain;
    for (std::optional next = position; next && chain.size() < kChainMax; next = cause_of(*next)) {
      if (event(*next).time < since) break;
      if (event(*next).kind == Event::timer && !follows_timeouts && delay_of(*next) > slow_) break;
      if (is_message(*next) && !is_overhead(*next)) chain.push_back(*next);
    }
    return chain;
  }

  // Returns the event with which a client recorded an invocation or a response at `time`. A client
  // may record a response and its next invocation at the same instant.
  std::optional<std::size_t> client_event(sim::NodeId client, sim::Time time,
                                          bool is_response) const {
    std::optional<std::size_t> found;
    for (std::size_t i = last_until(time) + 1; i-- > 0 && event(i).time == time;) {
      const sim::TraceEvent& each = event(i);
      if (each.kind != Event::emit || each.node == sim::kNoNode) continue;
      const bool is_own = client == sim::kNoNode ? is_client(each.node) : each.node == client;
      if (is_own && (is_response || !found)) found = i;
    }
    return found;
  }

  const FailedRun& run_;
  const RunResult& result_;
  const std::deque<SpaceTime::Kept>& events_;
  const checkers::Report* report_ = nullptr;
  sim::Time end_time_;        // The time of the failure.
  std::size_t end_ = 0;       // The position of the last event up to the failure.
  bool has_trigger_ = false;  // The event at `end_` caused the failure.
  std::size_t messages_ = 0;  // Delivered or lost up to the failure.
  sim::Duration slow_ = std::chrono::milliseconds(20);  // Longer waits are timeouts or delays.
};

}  // namespace ordeal::tools
