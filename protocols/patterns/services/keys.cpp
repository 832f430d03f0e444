#include "protocols/patterns/services/keys.hpp"

#include <utility>

namespace ordeal::protocols::services {
namespace {

using Text = std::string_view;
using KeyType = GraphKey::Type;
using Keys = std::vector<GraphKey>;

GraphKey count_key(Text name, std::int64_t& field, Text initial, std::int64_t minimum, Text about) {
  return {name, KeyType::count, &field, initial, about, minimum};
}
GraphKey fraction_key(Text name, std::int64_t& field, Text initial, Text about) {
  return {name, KeyType::fraction, &field, initial, about};
}
GraphKey delay_key(Text name, sim::Duration& field, Text about) {
  return {name, KeyType::duration, &field, "0s", about};
}
GraphKey timeout_key(Text name, sim::Duration& field, Text initial, Text about) {
  return {name, KeyType::duration, &field, initial, about, 1000};
}
GraphKey flag_key(Text name, bool& field, Text about) {
  return {name, KeyType::flag, &field, "false", about};
}
// `choices` are in the order of the values of T, an enumeration or bool. The first is the default.
template <class T>
requires(sizeof(T) == 1) GraphKey
    choice_key(Text name, T& field, std::initializer_list<const char*> choices, Text about) {
  GraphKey key{name, KeyType::choice, &field, *choices.begin(), about};
  key.choices.assign(choices.begin(), choices.end());
  return key;
}
GraphKey section_key(Text name, bool* is_on, Text about, Keys keys) {
  GraphKey key{name, KeyType::section, is_on, "off", about};
  key.keys = std::move(keys);
  return key;
}
template <class T>
GraphKey dictionary_key(Text name, std::vector<T>& items, Keys (*keys)(T&), Text about) {
  GraphKey key{name, KeyType::dictionary, nullptr, "", about};
  key.add_item = [&items, keys](const std::string& item) {
    items.emplace_back().name = item;
    return keys(items.back());
  };
  return key;
}

Keys backoff_keys(BackoffOptions& backoff) {
  return {timeout_key("initial", backoff.initial, "100ms", "the delay before the first retry"),
          {"factor", KeyType::factor, &backoff.factor_ppm, "2",
           "the growth of the delay with each retry", 1, 100},
          timeout_key("max", backoff.max, "30s", "the longest delay"),
          choice_key("jitter", backoff.jitter, {"none", "full", "equal", "upward", "decorrelated"},
                     "how the delay is randomized"),
          flag_key("jitter_before_cap", backoff.jitter_before_cap,
                   "applies `max` after the jitter, so that long delays lose their jitter")};
}

Keys breaker_keys(BreakerOptions& breaker) {
  return {fraction_key("failure_rate", breaker.failure_rate_ppm, "50%",
                       "the fraction of failed attempts at which the breaker opens"),
          count_key("min_calls", breaker.min_calls, "10", 1,
                    "the number of attempts that the window must hold before the breaker can open"),
          timeout_key("window", breaker.window, "10s", "the period in which attempts are counted"),
          timeout_key("open_for", breaker.open_for, "5s", "the time until the breaker half opens"),
          count_key("trials", breaker.trials, "1", 1, "the successes that close it again"),
          choice_key("counts", breaker.counts_at_start, {"at_end", "at_start"},
                     "when an attempt enters the total; at_start includes refused attempts"),
          choice_key("aging", breaker.ages_by_call, {"timer", "calls"},
                     "the window moves with time, or by at most a tenth for each attempt"),
          choice_key("on_close", breaker.keeps_counts, {"clear", "keep"},
                     "the fate of the counts when the breaker closes"),
          choice_key("half_open", breaker.waits_for_trial, {"refuse", "wait"},
                     "the fate of other attempts while the trials run"),
          choice_key("late_results", breaker.counts_late_results, {"ignore", "count"},
                     "whether an attempt from before the breaker opened can act as a trial")};
}

// Appends the keys that calls and request classes have in common.
Keys with_policy_keys(Keys keys, Edge& edge) {
  keys.insert(
      keys.end(),
      {timeout_key("timeout", edge.timeout, "1s", "the time limit of one attempt"),
       timeout_key("deadline", edge.deadline, "unlimited", "the time limit of all attempts"),
       flag_key("propagate_deadline", edge.propagates_deadline,
                "tells the callee how long the caller will wait"),
       count_key("retries", edge.retries, "0", 0, "the number of attempts after the first"),
       choice_key("retry_on", edge.retry_on, {"any", "timeout", "rejection"},
                  "the failures that are retried"),
       section_key("backoff", &edge.backoff.is_on, "a delay before each retry",
                   backoff_keys(edge.backoff)),
       section_key("retry_budget", &edge.budget.is_on, "limits retries to a fraction of the calls",
                   {fraction_key("ratio", edge.budget.ratio_ppm, "10%",
                                 "the fraction of a retry that each call earns"),
                    count_key("burst", edge.budget.burst, "10", 1,
                              "the initial and the largest number of saved retries")}),
       section_key("breaker", &edge.breaker.is_on, "a circuit breaker", breaker_keys(edge.breaker)),
       section_key("bulkhead", &edge.bulkhead.is_on, "limits the attempts in progress",
                   {count_key("limit", edge.bulkhead.limit, "10", 1, "the number of slots"),
                    delay_key("hold", edge.bulkhead.hold,
                              "how long after a timeout the slot waits for a late response")})});
  return keys;
}

Keys call_keys(Edge& call) {
  return with_policy_keys(
      {choice_key("mode", call.mode, {"sequential", "parallel", "async"},
                  "the caller waits at once, after its other calls, or not at all"),
       count_key("times", call.times, "1", 1, "the number of calls for each request"),
       fraction_key("probability", call.probability_ppm, "100%",
                    "the fraction of requests that make the call"),
       {"classes", KeyType::classes, &call.classes, "", "only these request classes make the call"},
       flag_key("fallback", call.has_fallback,
                "a failure of the call degrades the response instead of failing it")},
      call);
}

Keys request_keys(Edge& request) {
  return with_policy_keys(
      {{"to", KeyType::service, &request.to, "", "the service to call; the first if omitted"},
       {"share", KeyType::percent, &request.share_ppm, "",
        "the fraction of all requests; if omitted, an equal part of the remainder"},
       {"priority", KeyType::count, &request.priority, "0",
        "queues serve higher priorities first, and shed lower ones first", 0, 9}},
      request);
}

Keys limit_keys(LimitOptions& limit) {
  return {{"rate", KeyType::rate, &limit.per_minute, "unlimited", "the admitted request rate"},
          choice_key("algorithm", limit.algorithm, {"token_bucket", "fixed_window", "sliding_log"},
                     "how the rate is enforced"),
          count_key("burst", limit.burst, "10", 1, "the size of the token bucket"),
          timeout_key("window", limit.window, "1s", "the window of the other two algorithms"),
          count_key("concurrency", limit.concurrency, "unlimited", 1,
                    "the number of requests that are queued or in progress")};
}

Keys cache_keys(CacheOptions& cache) {
  return {timeout_key("ttl", cache.ttl, "60s", "the time for which an entry is fresh"),
          count_key("capacity", cache.capacity, "unlimited", 1,
                    "the number of entries; the least recently used is evicted"),
          flag_key("coalesce", cache.coalesces, "concurrent misses of a key share one load"),
          flag_key("serve_stale", cache.serves_stale,
                   "if the load fails, an expired entry gives a degraded response"),
          {"classes", KeyType::classes, &cache.classes, "", "only these classes use the cache"}};
}

Keys health_check_keys(HealthCheckOptions& check) {
  return {timeout_key("interval", check.interval, "1s", "the pause between two probes"),
          timeout_key("timeout", check.timeout, "200ms", "the time limit of a probe"),
          count_key("failures", check.failures, "2", 1,
                    "the consecutive failed probes that remove a replica"),
          delay_key("dns_ttl", check.dns_ttl, "how long a caller keeps its list of replicas")};
}

Keys service_keys(Service& service) {
  QueueOptions& queue = service.queue;
  return {
      count_key("workers", service.workers, "1", 1, "the requests that a replica serves at once"),
      {"service_time", KeyType::distribution, &service.service_time, "1ms",
       "the time that a worker spends on a request before it makes its calls"},
      fraction_key("errors", service.errors_ppm, "0%", "the fraction of requests that fail"),
      choice_key("io", service.is_nonblocking, {"blocking", "nonblocking"},
                 "whether a request occupies its worker during its calls"),
      section_key("queue", nullptr, "the queue of requests that wait for a worker",
                  {count_key("limit", queue.limit, "unlimited", 0, "the length of a full queue"),
                   choice_key("order", queue.is_lifo, {"fifo", "lifo"}, "the order of service"),
                   timeout_key("max_wait", queue.max_wait, "unlimited",
                               "a worker sheds a request that has waited longer"),
                   delay_key("min_time_left", queue.min_time_left,
                             "a worker drops a queued request whose deadline is closer")}),
      section_key("limit", nullptr, "a limit on all requests", limit_keys(service.limit)),
      dictionary_key("quotas", service.quotas, limit_keys, "a limit for each request class"),
      section_key("cache", &service.cache.is_on, "a cache in each replica; a hit makes no calls",
                  cache_keys(service.cache)),
      choice_key("balancer", service.balancing,
                 {"round_robin", "random", "least_requests", "two_choices", "hash"},
                 "how a caller chooses a replica"),
      section_key("health_check", &service.health_check.is_on,
                  "callers probe the replicas and avoid those that do not respond",
                  health_check_keys(service.health_check)),
      dictionary_key("calls", service.calls, call_keys, "the services that it calls, in order")};
}

}  // namespace

std::vector<GraphKey> graph_keys(Graph& graph) {
  return {dictionary_key("services", graph.services, service_keys,
                         "a call graph of services, by name; it replaces `nodes`"),
          dictionary_key("requests", graph.requests, request_keys,
                         "the classes of requests that clients send to `services`, by name")};
}

}  // namespace ordeal::protocols::services
