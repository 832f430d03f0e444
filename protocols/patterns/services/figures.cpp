#include "protocols/patterns/services/figures.hpp"

#include <algorithm>

namespace ordeal::protocols::services {
namespace {

using Row = std::vector<std::string>;

// Aligns the first column to the left and the others to the right.
Diagnostic table_of(std::string title, const std::vector<Row>& rows) {
  Diagnostic table{std::move(title), Row(rows.size())};
  for (std::size_t column = 0; column < rows.front().size(); ++column) {
    std::size_t width = 0;
    for (const Row& row : rows) width = std::max(width, row[column].size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const std::string& cell = rows[i][column];
      const std::string padding(width - cell.size(), ' ');
      table.lines[i] += column == 0 ? cell + padding : "  " + padding + cell;
    }
  }
  return table;
}

Row row_of(std::string name, std::initializer_list<std::int64_t> numbers) {
  Row row = {std::move(name)};
  for (const std::int64_t number : numbers) row.push_back(std::to_string(number));
  return row;
}

std::int64_t rounded_ratio(sim::int128 part, sim::int128 whole) {
  return whole == 0 ? 0 : static_cast<std::int64_t>((part + whole / 2) / whole);
}

}  // namespace

Figures::Figures(sim::World& world, const Graph& graph)
    : world_(world),
      graph_(graph),
      edges_(graph.edges()),
      services_(graph.services.size()),
      edge_counts_(edges_.size()),
      loads_(world.node_count()) {
  for (std::size_t index = 0; index < services_.size(); ++index) {
    for (const sim::NodeId id : graph.services[index].replicas) loads_[id.value].service = index;
  }
  world.watch<LoadChanged>(
      [this](const auto& event, sim::Node& node) { on_load(node.id(), event); });
  world.watch<AttemptEnded>([this](const auto& event, sim::Node&) { on_attempt(event); });
  world.watch<Responded>([this](const Responded& event, sim::Node& node) {
    ServiceCounts& counts = services_[loads_[node.id().value].service];
    ++counts.responses[static_cast<std::size_t>(event.span.status)];
    counts.cache_hits += event.is_cache_hit;
  });
  world.watch<CallFailed>([this](const CallFailed& event, sim::Node&) {
    ++edge_counts_[event.edge].failed;
    edge_counts_[event.edge].denied += event.lacked_budget;
  });
  world.watch<BreakerChanged>([this](const BreakerChanged& event, sim::Node&) {
    edge_counts_[event.edge].opened += event.state == BreakerState::open;
    edge_counts_[event.edge].closed += event.state == BreakerState::closed;
  });
  world.watch_lifecycle([this](sim::NodeId id) {
    if (id.value < loads_.size() && !world_.is_up(id)) on_load(id, {});
  });
}

void Figures::on_attempt(const AttemptEnded& event) {
  const Status status = event.span.status;
  EdgeCounts& counts = edge_counts_[event.edge];
  counts.calls += event.attempt == 1;
  counts.retries += event.attempt > 1 && was_sent(status);
  counts.timeouts += status == Status::timeout;
  counts.blocked += !was_sent(status);
  services_[edges_[event.edge]->callee].awaited += was_processed(status);
}

void Figures::on_load(sim::NodeId replica, const LoadChanged& event) {
  Load& load = loads_[replica.value];
  load = advanced(load);
  load.current = event;
  std::int64_t& longest = services_[load.service].longest_queue;
  longest = std::max(longest, event.queued);
}

Figures::Load Figures::advanced(Load load) const {
  const sim::int128 span_ns = (period_end() - std::exchange(load.since, period_end())).count();
  load.busy_ns += span_ns * load.current.busy;
  load.queued_ns += span_ns * load.current.queued;
  return load;
}

Row Figures::service_row(std::size_t index) const {
  using enum Status;
  const Service& service = graph_.services[index];
  const ServiceCounts& counts = services_[index];
  const auto of = [&](Status status) { return counts.responses[static_cast<std::size_t>(status)]; };
  Load total;
  for (const sim::NodeId replica : service.replicas) {
    const Load load = advanced(loads_[replica.value]);
    total.busy_ns += load.busy_ns;
    total.queued_ns += load.queued_ns;
  }
  const sim::int128 replica_ns =
      sim::int128{period_end().time_since_epoch().count()} * std::ssize(service.replicas);
  const std::int64_t wasted = of(ok) + of(degraded) + of(error) - counts.awaited;
  Row row =
      row_of(service.name, {of(ok), of(degraded), of(error), of(shed), of(throttled), of(expired),
                            std::max<std::int64_t>(wasted, 0), counts.cache_hits});
  const std::int64_t tenths = rounded_ratio(10 * total.queued_ns, replica_ns);
  row.push_back(std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10));
  row.push_back(std::to_string(counts.longest_queue));
  row.push_back(std::to_string(rounded_ratio(100 * total.busy_ns, replica_ns * service.workers)) +
                '%');
  return row;
}

std::vector<Diagnostic> Figures::tables() const {
  std::vector<Row> services = {{"service", "ok", "degraded", "error", "shed", "throttled",
                                "expired", "wasted", "hits", "queue", "max", "busy"}};
  for (std::size_t i = 0; i < services_.size(); ++i) services.push_back(service_row(i));
  std::vector<Row> calls = {
      {"edge", "calls", "retries", "timeouts", "failed", "denied", "blocked", "opened", "closed"}};
  for (const Edge* edge : edges_) {
    const EdgeCounts& counts = edge_counts_[edge->id];
    const std::string& caller = edge->caller.empty() ? edge->name : edge->caller;
    calls.push_back(row_of(caller + " -> " + graph_.services[edge->callee].name,
                           {counts.calls, counts.retries, counts.timeouts, counts.failed,
                            counts.denied, counts.blocked, counts.opened, counts.closed}));
  }
  return {table_of("Services", services), table_of("Calls", calls)};
}

}  // namespace ordeal::protocols::services
