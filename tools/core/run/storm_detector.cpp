#include "tools/core/run/storm_detector.hpp"

#include <algorithm>
#include <utility>

#include "tools/core/run/node_errors.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kWindowMessages = 4'096;
constexpr std::size_t kQuarterWindowsMin = 8;
constexpr std::uint64_t kStormRate = 20'000;  // messages per second to one node
constexpr std::uint64_t kStormBacklog = 100'000;
constexpr int kStormLatencies = 100;

// Returns the rate per second of `messages` in the time `span`.
std::uint64_t message_rate(std::uint64_t messages, sim::Duration span) {
  return messages * 1'000'000'000 /
         static_cast<std::uint64_t>(std::max(span, sim::Duration(1)).count());
}

// Returns the entry with the highest count. REQUIRES: `counts` is not empty.
auto most_frequent(const auto& counts) {
  return *std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; });
}

}  // namespace

StormDetector::StormDetector(sim::World& world, const Scenario& scenario)
    : world_(world),
      latency_(scenario.network.latency.middle()),
      is_open_loop_(scenario.workload.arrivals.has_value()),
      samples_(1) {
  if (scenario.limits.events_max > sim::Limits().events_max) return;
  world.network().watch_messages(
      [this](sim::MessagePhase phase, std::string_view type, sim::NodeId, sim::NodeId to) {
        if (phase != sim::MessagePhase::delivered) return;
        if (is_heavy_) {
          ++current_.by_type[type];
          ++current_.by_receiver[to];
        }
        if (++delivered_ % kWindowMessages == 0) end_window();
      });
}

void StormDetector::end_window() {
  samples_.push_back({world_.now(), world_.kernel().queue().size()});
  previous_ = std::exchange(current_, {});
  is_heavy_ = delivered_ >= 3 * kQuarterWindowsMin * kWindowMessages &&
              (message_rate(kWindowMessages, world_.now() - windows_ago(1).time) > kStormRate ||
               windows_ago(0).pending_events > kStormBacklog);
  if (previous_.by_type.empty()) return;
  // The start of the storm is unknown, so try spans of all orders of magnitude.
  for (std::size_t quarter = kQuarterWindowsMin; 4 * quarter < samples_.size();
       quarter += quarter / 2) {
    for (const std::string& growth : {rate_growth(quarter), backlog_growth(quarter)}) {
      if (!growth.empty()) return fail(growth);
    }
  }
}

// If the rate grows linearly from zero, each quarter takes at most 84% of the time of the one
// before it.
std::string StormDetector::rate_growth(std::size_t quarter) const {
  if (is_open_loop_) return "";
  const auto span = [&](std::size_t quarters_ago) {
    return windows_ago(quarters_ago * quarter).time -
           windows_ago((quarters_ago + 1) * quarter).time;
  };
  for (std::size_t i = 0; i < 3; ++i) {
    if (span(i) >= span(i + 1) - span(i + 1) / 10) return "";
  }
  // The first quarter may include quiet time before a burst, and the second its beginning.
  const sim::Duration sustained = span(0) + span(1);
  if (span(0) == sim::Duration::zero() || sustained < kStormLatencies * latency_) return "";
  const std::uint64_t busiest = most_frequent(previous_.by_receiver).second;
  if (message_rate(busiest * quarter, span(0)) <= kStormRate) return "";
  const auto rate = [&](std::size_t quarters_ago) {
    return grouped(message_rate(kWindowMessages * quarter, span(quarters_ago)));
  };
  return "Deliveries per second rose from " + rate(3) + " to " + rate(2) + ", " + rate(1) +
         " and " + rate(0) + '.';
}

std::string StormDetector::backlog_growth(std::size_t quarter) const {
  const auto backlog = [&](std::size_t quarters_ago) {
    return windows_ago(quarters_ago * quarter).pending_events;
  };
  if (backlog(0) <= kStormBacklog) return "";
  for (std::size_t i = 0; i < 4; ++i) {
    if (backlog(i) <= backlog(i + 1) + backlog(i + 1) / 10) return "";
  }
  // Timers that accumulate over a long run are pending events too.
  if (world_.now() - windows_ago(quarter).time > kStormLatencies * latency_) return "";
  return "Pending events rose from " + grouped(backlog(3)) + " to " + grouped(backlog(2)) + ", " +
         grouped(backlog(1)) + " and " + grouped(backlog(0)) + '.';
}

// The title has no figures, so that a sweep groups the storms of all seeds.
void StormDetector::fail(const std::string& growth) {
  std::string types;
  std::uint64_t count = 0;
  const std::uint64_t highest = most_frequent(previous_.by_type).second;
  for (const auto& [type, of_type] : previous_.by_type) {
    if (of_type < highest / 3) continue;
    types += (types.empty() ? "" : " and ") + std::string(type);
    count += of_type;
  }
  world_.kernel().fail(
      sim::FailureKind::program,
      node_error_text(
          NodeError::message_storm,
          "message storm: the number of " + types + " messages keeps growing",
          {growth,
           "They were " + grouped(count) + " of the last " + grouped(kWindowMessages) +
               " messages, at " + instant_text(world_.now()) + '.',
           "Does a node answer a response, or forward a message that it has already seen?",
           "If this traffic is intended, set limits.events above " +
               std::to_string(sim::Limits().events_max) + " to disable this check."},
          {}));
}

void StormDetector::explain_livelock(sim::Failure& failure) const {
  if (failure.kind != sim::FailureKind::livelock || previous_.by_type.empty()) return;
  if (windows_ago(1).time != failure.time) return;
  failure.message += "; most messages were " + std::string(most_frequent(previous_.by_type).first);
}

}  // namespace ordeal::tools
