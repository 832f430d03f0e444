#include "tools/analysis/html/timeline.hpp"

#include <algorithm>
#include <map>

#include "checkers/history/describe.hpp"

namespace ordeal::tools {
namespace {

using checkers::Operation;

constexpr int kLeftEdge = 14;
constexpr int kStepMin = 8;        // Minimum distance between endpoints.
constexpr int kStepMax = 34;       // Base distance if there are few endpoints.
constexpr int kTargetWidth = 700;  // Target width of the timeline.
constexpr int kStepLonger = 20;    // Maximum extra distance for a long interval.
constexpr int kDot = 19;           // Width of an order marker.
constexpr int kGap = 150;          // Width of a "not drawn" label.
constexpr int kRightEdge = 12;
constexpr std::uint64_t kMinShownGap = 4;  // Fewer omitted operations get no label.

}  // namespace

Timeline::Timeline(const checkers::History& history, const Selection& selection) {
  add_endpoints(history, selection);
  if (history.has_real_time()) find_gaps(selection);
}

void Timeline::add_endpoints(const checkers::History& history, const Selection& selection) {
  constexpr std::uint64_t kOpen = ~std::uint64_t{0};
  std::vector<std::uint64_t> begins, ends;
  std::map<checkers::ProcessId, std::uint64_t> turns;
  std::map<std::uint64_t, Endpoint> found;
  for (const DrawnOperation& drawn : selection.operations) {
    const Operation& operation = history.operation(drawn.id);
    const bool is_open = operation.is_info() || operation.is_pending();
    const std::uint64_t turn = turns[operation.process]++;
    const bool has_order = history.has_real_time();
    begins.push_back(has_order ? operation.invoke_event : 2 * turn);
    ends.push_back(is_open ? kOpen : has_order ? operation.complete_event : 2 * turn + 1);
    const auto add = [&](std::uint64_t event, std::int64_t time_ns, std::string text) {
      Endpoint& endpoint = found[event];
      endpoint.event = event;
      endpoint.time_ns = time_ns;
      if (has_order)
        endpoint.text = std::move(text) + (checkers::has_timestamps(history) ? " s" : "");
      endpoint.is_in_witness |= drawn.part == DrawnOperation::Part::witness;
    };
    add(begins.back(), operation.invoked_ns, checkers::invoked_text(history, operation));
    if (is_open) continue;
    add(ends.back(), operation.completed_ns, checkers::completed_text(history, operation));
  }
  std::map<std::uint64_t, std::size_t> numbers;
  for (auto& [event, endpoint] : found) {
    numbers.emplace(event, endpoints_.size());
    endpoints_.push_back(std::move(endpoint));
  }
  for (std::size_t i = 0; i < begins.size(); ++i) {
    begins_.push_back(numbers.at(begins[i]));
    ends_.push_back(ends[i] == kOpen ? endpoints_.size() : numbers.at(ends[i]));
  }
}

// Marks omitted operations only where no bar would cover the label.
void Timeline::find_gaps(const Selection& selection) {
  std::vector<int> pending(endpoints_.size() + 1);
  for (std::size_t i = 0; i < begins_.size(); ++i) {
    if (is_open(i)) continue;
    ++pending[begins_[i] + 1];  // Starts just after the invocation.
    --pending[std::min(ends_[i] + 1, endpoints_.size())];
  }
  int count = 0;
  for (int& each : pending) each = count += each;
  for (std::size_t i = 1; i < begins_.size(); ++i) {
    const std::size_t endpoint = begins_[i];
    const std::uint64_t omitted = selection.operations[i].omitted_before;
    if (pending[endpoint] == 0 && omitted >= kMinShownGap) endpoints_[endpoint].omitted = omitted;
  }
}

std::size_t Timeline::endpoint_at(checkers::EventNumber event) const {
  const auto later = std::ranges::upper_bound(endpoints_, event, {}, &Endpoint::event);
  return static_cast<std::size_t>(later - endpoints_.begin()) - 1;
}

std::optional<std::size_t> Timeline::endpoint_before(checkers::EventNumber event) const {
  const auto later = std::ranges::lower_bound(endpoints_, event, {}, &Endpoint::event);
  if (later == endpoints_.begin() || later == endpoints_.end()) return std::nullopt;
  return static_cast<std::size_t>(later - endpoints_.begin()) - 1;
}

// Returns four times the median nonzero interval between endpoints, in nanoseconds, or 0 if there
// is none.
std::int64_t Timeline::median_step() const {
  std::vector<std::int64_t> steps;
  for (std::size_t i = 1; i < endpoints_.size(); ++i) {
    const std::int64_t step = endpoints_[i].time_ns - endpoints_[i - 1].time_ns;
    if (step > 0) steps.push_back(step);
  }
  if (steps.empty()) return 0;
  const auto middle = steps.begin() + static_cast<std::ptrdiff_t>(steps.size() / 2);
  std::ranges::nth_element(steps, middle);
  return 4 * *middle;
}

std::vector<int> Timeline::places(const std::vector<int>& widths,
                                  const std::vector<int>& dots) const {
  std::vector<std::vector<std::size_t>> ending(endpoints_.size() + 1);
  for (std::size_t i = 0; i < ends_.size(); ++i) ending[ends_[i]].push_back(i);
  const std::int64_t usual = median_step();
  const int count = static_cast<int>(std::min<std::size_t>(endpoints_.size(), kTargetWidth));
  const int least = std::clamp(kTargetWidth / std::max(count, 1), kStepMin, kStepMax);
  std::vector<int> x(endpoints_.size() + 1, kLeftEdge);
  for (std::size_t endpoint = 0; endpoint <= endpoints_.size(); ++endpoint) {
    int place = endpoint == 0 ? kLeftEdge : x[endpoint - 1] + least + dots[endpoint - 1] * kDot;
    if (endpoint > 0 && endpoint < endpoints_.size()) {
      const std::int64_t step = endpoints_[endpoint].time_ns - endpoints_[endpoint - 1].time_ns;
      if (usual > 0 && step > 0) {
        place += static_cast<int>(std::min(step, usual) * kStepLonger / usual);
      }
      if (endpoints_[endpoint].omitted > 0) place += kGap;
    }
    if (endpoint == endpoints_.size()) place += kRightEdge;
    for (const std::size_t i : ending[endpoint]) {
      place = std::max(place, x[begins_[i]] + widths[i]);
    }
    x[endpoint] = place;
  }
  return x;
}

}  // namespace ordeal::tools
