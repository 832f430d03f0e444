#include "protocols/patterns/services/graph_problems.hpp"

#include <algorithm>
#include <optional>
#include <set>

namespace ordeal::protocols::services {
namespace {

// A depth-first search from `index`. `route` holds the services whose search is in progress.
std::optional<GraphProblem> find_cycle(const Graph& graph, std::size_t index,
                                       std::vector<std::size_t>& route,
                                       std::vector<bool>& is_done) {
  if (is_done[index]) return std::nullopt;
  const std::string& name = graph.services[index].name;
  if (auto member = std::ranges::find(route, index); member != route.end()) {
    std::string text;
    for (; member != route.end(); ++member) text += graph.services[*member].name + " -> ";
    return GraphProblem{"services." + graph.services[route.back()].name + ".calls." + name,
                        "the calls form a cycle: " + text + name,
                        "remove a call, or declare the second visit as a service of its own"};
  }
  route.push_back(index);
  for (const Edge& call : graph.services[index].calls) {
    if (auto cycle = find_cycle(graph, call.callee, route, is_done)) return cycle;
  }
  route.pop_back();
  is_done[index] = true;
  return std::nullopt;
}

// Returns the names of the request classes that can reach each service.
std::vector<std::set<std::string>> classes_by_service(const Graph& graph) {
  std::vector<std::set<std::string>> reached(graph.services.size());
  for (const Edge& request : graph.requests) {
    for (std::vector<std::size_t> pending = {request.callee}; !pending.empty();) {
      const std::size_t index = pending.back();
      pending.pop_back();
      if (!reached[index].insert(request.name).second) continue;
      for (const Edge& call : graph.services[index].calls) {
        if (selects(call.classes, request)) pending.push_back(call.callee);
      }
    }
  }
  return reached;
}

struct IneffectiveKeys {
  const Settings& settings;
  std::vector<GraphProblem> found = {};

  // If `is_ineffective`, reports those of `keys` that the map at `path` has.
  void add(bool is_ineffective, const std::string& path, const std::vector<std::string>& keys,
           const std::string& reason) {
    for (const std::string& key : keys) {
      if (!is_ineffective || !settings.contains(path + '.' + key)) continue;
      found.push_back({path + '.' + key, '`' + key + "` has no effect: " + reason,
                       "change the scenario accordingly, or remove the key"});
    }
  }

  void check_edge(const Edge& edge, const std::string& path) {
    using enum BackoffOptions::Jitter;
    add(edge.retries == 0, path, {"retry_on", "backoff", "retry_budget"}, "`retries` is 0");
    add(edge.retries > 0 && edge.retry_on == Edge::RetryOn::timeout &&
            edge.timeout >= edge.deadline,
        path, {"retries"}, "the first timeout uses up the `deadline`");
    add(edge.timeout > edge.deadline, path, {"timeout"}, "`deadline` is shorter");
    add(edge.mode == Edge::Mode::async, path, {"fallback"}, "the caller ignores the result");
    const BackoffOptions& backoff = edge.backoff;
    add(backoff.jitter == none || backoff.jitter == decorrelated, path + ".backoff",
        {"jitter_before_cap"}, "`jitter` is not full, equal or upward");
    add(backoff.jitter == decorrelated, path + ".backoff", {"factor"}, "`jitter` is decorrelated");
    add(backoff.max < backoff.initial, path + ".backoff", {"initial", "factor"},
        "`max` is below `initial`");
  }

  void check_limit(const LimitOptions& limit, const std::string& path) {
    const bool has_rate = limit.per_minute != kUnlimited;
    const bool is_bucket = limit.algorithm == LimitOptions::Algorithm::token_bucket;
    add(!has_rate, path, {"algorithm", "burst", "window"}, "there is no `rate`");
    add(has_rate && is_bucket, path, {"window"}, "`algorithm` is token_bucket");
    add(has_rate && !is_bucket, path, {"burst"}, "`algorithm` is not token_bucket");
    const std::size_t dot = path.rfind('.');
    add(!has_rate && limit.concurrency == kUnlimited, path.substr(0, dot), {path.substr(dot + 1)},
        "it has neither a `rate` nor a `concurrency`");
  }

  void check_service(const Service& service, const std::set<std::string>& reaching) {
    const std::string path = "services." + service.name;
    const auto are_absent = [&](const std::vector<std::string>& classes) {
      return std::ranges::find_first_of(classes, reaching) == classes.end();
    };
    const std::string absent = "no such request reaches " + service.name;
    add(service.replicas.size() == 1, path, {"balancer", "health_check"}, "there is one replica");
    add(service.calls.empty(), path, {"cache", "io"}, "the service has no `calls`");
    add(service.queue.limit == 0, path + ".queue", {"order", "max_wait", "min_time_left"},
        "`limit` is 0");
    add(are_absent(service.cache.classes), path + ".cache", {"classes"}, absent);
    check_limit(service.limit, path + ".limit");
    for (const LimitOptions& quota : service.quotas) {
      add(are_absent({quota.name}), path + ".quotas", {quota.name}, absent);
      check_limit(quota, path + ".quotas." + quota.name);
    }
    for (const Edge& call : service.calls) {
      const std::string own = path + ".calls." + call.name;
      const bool is_bound_by_workers = !service.is_nonblocking &&
                                       call.mode == Edge::Mode::sequential &&
                                       call.bulkhead.hold == sim::Duration::zero();
      add(is_bound_by_workers && call.bulkhead.limit >= service.workers, own, {"bulkhead"},
          "its `limit` is not below the number of `workers`");
      add(are_absent(call.classes), own, {"classes"}, absent);
      check_edge(call, own);
    }
  }
};

}  // namespace

std::vector<GraphProblem> find_structure_errors(const Graph& graph) {
  std::vector<std::size_t> route;
  std::vector<bool> is_done(graph.services.size());
  const std::vector<std::set<std::string>> reached = classes_by_service(graph);
  std::vector<GraphProblem> unreached;
  for (std::size_t index = 0; index < graph.services.size(); ++index) {
    if (const auto cycle = find_cycle(graph, index, route, is_done)) return {*cycle};
    if (!reached[index].empty()) continue;
    const std::string& name = graph.services[index].name;
    unreached.push_back({"services." + name, "no request reaches the service " + name,
                         "add it to the `calls` of another service, or add a request class with "
                         "`to: " +
                             name + '`'});
  }
  return unreached;
}

std::vector<GraphProblem> find_ineffective_keys(const Graph& graph, const Settings& settings) {
  IneffectiveKeys keys{settings};
  const auto [low, high] = std::ranges::minmax_element(graph.requests, {}, &Edge::priority);
  for (const Edge& request : graph.requests) {
    keys.add(low->priority == high->priority, "requests." + request.name, {"priority"},
             "all request classes have the same priority");
    keys.check_edge(request, "requests." + request.name);
  }
  const std::vector<std::set<std::string>> reached = classes_by_service(graph);
  std::vector<bool> gets_deadlines(reached.size());
  for (const Edge* edge : graph.edges()) {
    if (edge->propagates_deadline) gets_deadlines[edge->callee] = true;
  }
  for (std::size_t i = 0; i < reached.size(); ++i) {
    keys.check_service(graph.services[i], reached[i]);
    keys.add(!gets_deadlines[i], "services." + graph.services[i].name + ".queue", {"min_time_left"},
             "no caller has `propagate_deadline`");
  }
  return keys.found;
}

}  // namespace ordeal::protocols::services
