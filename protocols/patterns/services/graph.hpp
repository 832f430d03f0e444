#pragma once
// Defines the call graph that a scenario declares: its services, the calls between them, and the
// classes of client requests. keys.cpp gives the YAML key, default and meaning of every field.

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "protocols/api/setting_spec.hpp"
#include "sim/core/distribution.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::protocols::services {

/// The values of a count and of a duration that are `unlimited`. A time can be added to kForever.
inline constexpr std::int64_t kUnlimited = std::numeric_limits<std::int64_t>::max();
inline constexpr sim::Duration kForever{std::int64_t{1} << 61};
/// The value of 100% in a field whose name ends in `_ppm`.
inline constexpr std::int64_t kMillion = 1'000'000;

struct BackoffOptions {
  enum class Jitter : std::uint8_t { none, full, equal, upward, decorrelated };
  bool is_on;
  sim::Duration initial;
  sim::Duration max;
  std::int64_t factor_ppm;
  Jitter jitter;
  bool jitter_before_cap;
};

struct BudgetOptions {
  bool is_on;
  std::int64_t ratio_ppm;
  std::int64_t burst;
};

struct BreakerOptions {
  bool is_on;
  std::int64_t failure_rate_ppm;
  std::int64_t min_calls;
  sim::Duration window;
  sim::Duration open_for;
  std::int64_t trials;
  bool counts_at_start;
  bool ages_by_call;
  bool keeps_counts;
  bool waits_for_trial;
  bool counts_late_results;
};

struct BulkheadOptions {
  bool is_on;
  std::int64_t limit;
  sim::Duration hold;
};

/// A call from one service to another, or a class of requests from the clients to a service.
struct Edge {
  enum class Mode : std::uint8_t { sequential, parallel, async };
  enum class RetryOn : std::uint8_t { any, timeout, rejection };
  std::string name;  ///< The name of the callee, or of the request class.
  sim::Duration timeout;
  sim::Duration deadline;
  bool propagates_deadline;
  std::int64_t retries;
  RetryOn retry_on;
  BackoffOptions backoff;
  BudgetOptions budget;
  BreakerOptions breaker;
  BulkheadOptions bulkhead;
  // For a call:
  Mode mode;
  std::int64_t times;
  std::int64_t probability_ppm;
  bool has_fallback;
  std::vector<std::string> classes;
  // For a request class:
  std::string to;
  std::int64_t share_ppm;
  std::int64_t priority;
  // Derived:
  std::uint32_t id;    ///< The index in Graph::edges().
  std::size_t callee;  ///< The index in Graph::services.
  std::string caller;  ///< The name of the calling service; empty for a request class.
};

struct LimitOptions {
  enum class Algorithm : std::uint8_t { token_bucket, fixed_window, sliding_log };
  std::string name;  ///< For a quota: the request class.
  std::int64_t per_minute;
  Algorithm algorithm;
  std::int64_t burst;
  sim::Duration window;
  std::int64_t concurrency;
};

struct QueueOptions {
  std::int64_t limit;
  bool is_lifo;
  sim::Duration max_wait;
  sim::Duration min_time_left;
};

struct CacheOptions {
  bool is_on;
  sim::Duration ttl;
  std::int64_t capacity;
  bool coalesces;
  bool serves_stale;
  std::vector<std::string> classes;
};

struct HealthCheckOptions {
  bool is_on;
  sim::Duration interval;
  sim::Duration timeout;
  std::int64_t failures;
  sim::Duration dns_ttl;
};

struct Service {
  enum class Balancing : std::uint8_t { round_robin, random, least_requests, two_choices, hash };
  std::string name;
  std::int64_t workers;
  sim::Distribution service_time;
  std::int64_t errors_ppm;
  bool is_nonblocking;
  QueueOptions queue;
  LimitOptions limit;
  std::vector<LimitOptions> quotas;
  CacheOptions cache;
  Balancing balancing;
  HealthCheckOptions health_check;
  std::vector<Edge> calls;
  std::vector<sim::NodeId> replicas;  ///< Set from the scenario's node groups.
};

struct Graph {
  std::vector<Service> services;
  std::vector<Edge> requests;  ///< The request classes. Messages carry an index into this list.

  /// Returns the request classes, followed by the calls of each service.
  std::vector<const Edge*> edges() const;
};

/// The request class of a graph that declares none. It goes to the first service.
inline constexpr const char* kDefaultClass = "request";

/// Returns true if `classes`, the value of a key of that name, selects the class `request`.
bool selects(const std::vector<std::string>& classes, const Edge& request);

/// Returns true if `settings` hold a graph; see set_entry() in keys.hpp.
bool declares_graph(const Settings& settings);

/// Returns the graph in `settings`, without replicas. If they hold none, returns the example graph:
/// a service `api` that calls a service `db` with most policies enabled.
/// REQUIRES: every entry is valid for its key, and every service that an edge names exists.
Graph read_graph(const Settings& settings);

}  // namespace ordeal::protocols::services
