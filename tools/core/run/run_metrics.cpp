#include "tools/core/run/run_metrics.hpp"

#include <algorithm>
#include <map>

#include "tools/core/run/availability.hpp"
#include "tools/core/run/load_metrics.hpp"

namespace ordeal::tools {
namespace {

constexpr int kBucketsMax = 100;

void add_count(std::vector<Metric>& metrics, std::string name, std::uint64_t count) {
  metrics.push_back({std::move(name), Unit::count, static_cast<std::int64_t>(count)});
}

// Uses successful operations only: the latency of a failed one reflects the client's timeout.
void add_latencies(std::vector<Metric>& metrics, const checkers::History& history) {
  std::vector<std::int64_t> latencies;
  for (const checkers::Operation& operation : history.operations()) {
    if (operation.is_ok()) latencies.push_back(operation.completed_ns - operation.invoked_ns);
  }
  if (latencies.empty()) return;
  std::ranges::sort(latencies);
  metrics.push_back({"latency, median", Unit::nanoseconds, quantile(latencies, 50)});
  metrics.push_back({"latency, 95%", Unit::nanoseconds, quantile(latencies, 95)});
  metrics.push_back({"latency, 99%", Unit::nanoseconds, quantile(latencies, 99)});
  metrics.push_back({"latency, longest", Unit::nanoseconds, latencies.back()});
}

// Throughput covers only the period in which clients start new operations. At the end of a run they
// merely finish pending ones.
void add_operations(std::vector<Metric>& metrics, const Scenario& scenario,
                    const RunResult& result) {
  std::uint64_t ok = 0, failed = 0, indeterminate = 0, ok_during_workload = 0;
  const std::int64_t workload_ns = std::min(scenario.run_time, result.simulated).count();
  for (const checkers::Operation& operation : result.history.operations()) {
    ++(operation.is_ok() ? ok : operation.is_fail() ? failed : indeterminate);
    if (operation.is_ok() && operation.invoked_ns < workload_ns) ++ok_during_workload;
  }
  add_count(metrics, "operations ok", ok);
  add_count(metrics, "operations failed", failed);
  add_count(metrics, "operations indeterminate", indeterminate);
  if (workload_ns == 0) return;
  const auto milliseconds = std::max<std::int64_t>(workload_ns / 1'000'000, 1);
  metrics.push_back({"operations ok per second", Unit::hundredths,
                     static_cast<std::int64_t>(ok_during_workload) * 100'000 / milliseconds});
}

void add_messages(std::vector<Metric>& metrics, const RunResult& result,
                  const EventCounts& counts) {
  add_count(metrics, "messages", counts.messages());
  const std::uint64_t operations = result.history.operations().size();
  if (operations != 0) {
    metrics.push_back({"messages per operation", Unit::hundredths,
                       static_cast<std::int64_t>(counts.messages() * 100 / operations)});
  }
  add_count(metrics, "messages lost", counts.lost());
  for (const EventCounts::Sent& sent : counts.sent()) {
    add_count(metrics, "sent " + std::string(sent.type), sent.all);
  }
}

}  // namespace

sim::Duration bucket_width_of(const Scenario& scenario) {
  const sim::Duration all = scenario.run_time + scenario.recovery_time;
  for (sim::Duration unit = std::chrono::microseconds(1);; unit *= 10) {
    for (const int factor : {1, 2, 5}) {
      if (all <= unit * factor * kBucketsMax) return unit * factor;
    }
  }
}

EventCounts::Sent& EventCounts::sent_of(std::string_view type) {
  const auto place = std::ranges::lower_bound(sent_, type, {}, &Sent::type);
  if (place != sent_.end() && place->type == type) return *place;
  return *sent_.insert(place, {type, 0, {}});
}

void EventCounts::add(const sim::TraceEvent& event) {
  if (event.kind == sim::EventKind::drop) ++lost_;
  if (event.kind == sim::EventKind::disk && event.label == "sync") ++syncs_;
  if (event.kind != sim::EventKind::send || !event.payload) return;
  Sent& sent = sent_of(event.payload.type().name);
  const auto bucket = static_cast<std::size_t>(event.time.time_since_epoch() / bucket_width_);
  if (sent.by_bucket.size() <= bucket) sent.by_bucket.resize(bucket + 1);
  ++sent.by_bucket[bucket];
  ++sent.all;
}

std::uint64_t EventCounts::messages() const {
  std::uint64_t all = 0;
  for (const Sent& sent : sent_) all += sent.all;
  return all;
}

std::int64_t quantile(const std::vector<std::int64_t>& in_order, std::size_t percent) {
  const std::size_t rank = (in_order.size() * percent + 99) / 100;
  return in_order[std::max<std::size_t>(rank, 1) - 1];
}

std::vector<Metric> metrics_of(const Scenario& scenario, const RunResult& result,
                               const EventCounts& counts) {
  std::vector<Metric> metrics = load_metrics(scenario, result);
  if (result.clients.has_requests) {
    if (metrics.empty()) {
      add_operations(metrics, scenario, result);
      add_latencies(metrics, result.history);
    }
    const sim::Time end = sim::Time{} + std::min(scenario.run_time, result.simulated);
    const Availability found = availability_of(result.clients.waits, end);
    const std::optional<Outage> longest = found.longest();
    metrics.push_back(
        {"longest outage", Unit::nanoseconds, longest ? longest->length().count() : 0});
  }
  add_messages(metrics, result, counts);
  std::map<std::string, std::uint64_t> taken;
  for (const RoleChange& change : result.cluster.roles) ++taken[change.role];
  for (const auto& [role, times] : taken) add_count(metrics, "became " + role, times);
  add_count(metrics, "disk syncs", counts.syncs());
  return metrics;
}

const Metric* find_metric(const std::vector<Metric>& metrics, std::string_view name) {
  const auto found = std::ranges::find(metrics, name, &Metric::name);
  return found == metrics.end() ? nullptr : &*found;
}

}  // namespace ordeal::tools
