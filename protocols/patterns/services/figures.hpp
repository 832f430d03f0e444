#pragma once
// Counts the work of each service and each edge, for the run's report.

#include <array>
#include <optional>
#include <vector>

#include "protocols/api/property.hpp"
#include "protocols/patterns/services/model.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols::services {

class Figures {
 public:
  /// Starts to observe `world`. REQUIRES: no node has started yet.
  Figures(sim::World& world, const Graph& graph);
  Figures(const Figures&) = delete;

  /// Ends the period over which queue lengths and utilization are averaged.
  void end_period() { period_end_ = world_.now(); }
  /// Returns a table of the services and a table of the edges.
  std::vector<Diagnostic> tables() const;

 private:
  struct ServiceCounts {
    std::array<std::int64_t, static_cast<std::size_t>(Status::expired) + 1> responses{};
    std::int64_t awaited = 0;  // Processed requests whose response the caller received in time.
    std::int64_t cache_hits = 0;
    std::int64_t longest_queue = 0;
  };
  struct EdgeCounts {
    std::int64_t calls = 0, retries = 0, timeouts = 0, failed = 0;
    std::int64_t denied = 0, blocked = 0, opened = 0, closed = 0;
  };
  // The integrals of a replica's load over time, up to `since`.
  struct Load {
    std::size_t service = 0;
    LoadChanged current = {};
    sim::Time since = {};
    sim::int128 busy_ns = 0;
    sim::int128 queued_ns = 0;
  };

  void on_attempt(const AttemptEnded& event);
  void on_load(sim::NodeId replica, const LoadChanged& event);
  Load advanced(Load load) const;
  std::vector<std::string> service_row(std::size_t index) const;
  sim::Time period_end() const { return period_end_.value_or(world_.now()); }

  sim::World& world_;
  const Graph& graph_;
  const std::vector<const Edge*> edges_;
  std::vector<ServiceCounts> services_;
  std::vector<EdgeCounts> edge_counts_;
  std::vector<Load> loads_;  // By the id of the replica.
  std::optional<sim::Time> period_end_;
};

}  // namespace ordeal::protocols::services
