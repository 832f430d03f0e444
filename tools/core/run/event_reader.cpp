#include "tools/core/run/event_reader.hpp"

#include <algorithm>
#include <utility>

#include "sim/net/segment.hpp"
#include "tools/core/run/check_cost.hpp"

namespace ordeal::tools {

void EventReader::start() {
  for (std::size_t i = 0; i < world_.node_count(); ++i) {
    node_names_.push_back(world_.node({static_cast<std::uint32_t>(i)}).name());
  }
}

bool EventReader::run_until(sim::Time end) {
  if (!world_.trace().keeps_events()) return world_.run_until(end);
  constexpr std::size_t kFew = 1'000;
  constexpr std::size_t kMany = 10'000;
  while (true) {
    const sim::Time now = world_.now();
    const bool is_last = end - now <= batch_span_;
    if (!world_.run_until(is_last ? end : now + batch_span_)) return false;
    const std::size_t seen = read_batch();
    if (is_last) return true;
    if (seen < kFew) batch_span_ *= 2;
    if (seen > kMany) batch_span_ = std::max(batch_span_ / 2, sim::Duration(1));
  }
}

void EventReader::finish(RunResult& result) {
  read_batch();
  result.cluster.traffic = std::move(traffic_);
  result.node_names = node_names_;
  result.trace.events = std::move(events_);
}

std::size_t EventReader::read_batch() {
  world_.trace().take_events(batch_);
  for (sim::TraceEvent& event : batch_) {
    ++seen_;
    count_traffic(event, metered_nodes_, traffic_);
    if (options_.on_event) options_.on_event(seen_, event, {&node_names_});
    if (!options_.keep_events) continue;
    const bool sends_data =
        event.kind == sim::EventKind::send && event.payload && event.payload.holds<sim::Segment>();
    kept_bytes_ +=
        sizeof(event) + (sends_data ? event.payload.get<sim::Segment>().bytes.size() : 0);
    events_.push_back(std::move(event));
  }
  if (kept_bytes_ > options_.kept_bytes_max) events_.clear();
  return batch_.size();
}

}  // namespace ordeal::tools
