#include "protocols/patterns/services/graph.hpp"

#include <algorithm>
#include <utility>

#include "protocols/patterns/services/keys.hpp"

namespace ordeal::protocols::services {
namespace {

Settings example_settings() {
  const std::pair<const char*, const char*> entries[] = {
      {"services.api.workers", "2"},
      {"services.api.queue.limit", "8"},
      {"services.api.calls.db.timeout", "100ms"},
      {"services.api.calls.db.propagate_deadline", "true"},
      {"services.api.calls.db.retries", "2"},
      {"services.api.calls.db.backoff.initial", "20ms"},
      {"services.api.calls.db.backoff.jitter", "full"},
      {"services.api.calls.db.breaker.min_calls", "4"},
      {"services.api.calls.db.breaker.window", "1s"},
      {"services.api.calls.db.breaker.open_for", "500ms"},
      {"services.db.service_time", "1ms..9ms"},
      {"services.db.health_check.interval", "500ms"},
      {"requests.request.timeout", "250ms"},
      {"requests.request.propagate_deadline", "true"},
      {"requests.request.retries", "2"},
      {"requests.request.retry_budget.ratio", "50%"},
      {"requests.request.retry_budget.burst", "2"}};
  Settings settings;
  for (const auto& [path, text] : entries) set_entry(settings, path, text);
  return settings;
}

}  // namespace

std::vector<const Edge*> Graph::edges() const {
  std::vector<const Edge*> all;
  for (const Edge& request : requests) all.push_back(&request);
  for (const Service& service : services) {
    for (const Edge& call : service.calls) all.push_back(&call);
  }
  return all;
}

bool selects(const std::vector<std::string>& classes, const Edge& request) {
  return classes.empty() || std::ranges::find(classes, request.name) != classes.end();
}

bool declares_graph(const Settings& settings) { return settings.contains("services"); }

Graph read_graph(const Settings& settings) {
  Settings entries = declares_graph(settings) ? settings : example_settings();
  if (!entries.contains("requests")) set_entry(entries, std::string("requests.") + kDefaultClass);
  Graph graph;
  read_entries(graph_keys(graph), entries);
  std::uint32_t id = 0;
  const auto link = [&](Edge& edge, const std::string& caller, const std::string& callee) {
    edge.id = id++;
    edge.caller = caller;
    const auto found = std::ranges::find(graph.services, callee, &Service::name);
    edge.callee = callee.empty() ? 0 : static_cast<std::size_t>(found - graph.services.begin());
  };
  for (Edge& request : graph.requests) link(request, "", request.to);
  for (Service& service : graph.services) {
    for (Edge& call : service.calls) link(call, service.name, call.name);
  }
  return graph;
}

}  // namespace ordeal::protocols::services
