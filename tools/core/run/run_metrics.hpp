#pragma once
// Computes the metrics of a run: operation counts and latencies, message counts, and role changes.
// All metrics are integers derived from virtual time and events, so identical runs give identical
// metrics on every machine.
//
//   EventCounts counts(bucket_width_of(scenario));     // receives the events during the run
//   metrics_of(scenario, result, counts)     // {"messages", count, 11'791}, ...

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the bucket width for a scenario's charts: a round amount of virtual time that divides
/// the run into at most 100 buckets.
sim::Duration bucket_width_of(const Scenario& scenario);

/// Accumulates the metrics that are only available from trace events. Memory use does not grow with
/// the number of events.
class EventCounts {
 public:
  /// The number of messages of one type sent, in total and per time bucket. Trailing empty buckets
  /// are omitted.
  struct Sent {
    std::string_view type;  ///< "AppendEntries"
    std::uint64_t all = 0;
    std::vector<std::uint64_t> by_bucket;
  };

  /// REQUIRES: bucket_width > 0.
  explicit EventCounts(sim::Duration bucket_width) : bucket_width_(bucket_width) {}

  /// Counts the next event of the run.
  void add(const sim::TraceEvent& event);

  sim::Duration bucket_width() const { return bucket_width_; }
  /// Returns the counts per message type, sorted by type name.
  const std::vector<Sent>& sent() const { return sent_; }
  std::uint64_t messages() const;
  std::uint64_t lost() const { return lost_; }
  std::uint64_t syncs() const { return syncs_; }

 private:
  Sent& sent_of(std::string_view type);

  sim::Duration bucket_width_;
  std::vector<Sent> sent_;
  std::uint64_t lost_ = 0;
  std::uint64_t syncs_ = 0;
};

enum class Unit : std::uint8_t { count, nanoseconds, hundredths };

/// A named metric.
struct Metric {
  std::string name;  ///< "messages", "latency, median", "became leader"
  Unit unit = Unit::count;
  std::int64_t value = 0;

  friend bool operator==(const Metric&, const Metric&) = default;
};

/// Returns the metrics of a run. Undefined metrics, such as latency when no operation succeeded,
/// are omitted.
/// REQUIRES: `result` includes its history, and `counts` has seen all events of the run.
std::vector<Metric> metrics_of(const Scenario& scenario, const RunResult& result,
                               const EventCounts& counts);

/// Returns the metric called `name`, or null if there is none.
const Metric* find_metric(const std::vector<Metric>& metrics, std::string_view name);

/// Returns the given percentile, using the nearest-rank method.
/// REQUIRES: `in_order` is sorted and not empty.
std::int64_t quantile(const std::vector<std::int64_t>& in_order, std::size_t percent);

}  // namespace ordeal::tools
