#pragma once
// Checks that every machine keeps to its declared policies. Whether those policies are adequate is
// the subject of the scenario's checks on goodput, latency, amplification and recovery.
// - `retries-within-budget`: no call exceeds its `retries`. Since its last start, a machine has
//   sent at most `burst` retries on an edge, plus `ratio` times its first attempts.
// - `open-breaker-blocks-calls`: no attempt is sent while the breaker is open.
// - `calls-within-deadline`: no awaited attempt may last beyond the deadline that the replica
//   received with the request.
// - `load-within-limits`: a replica never exceeds its `workers` or its `queue.limit`, and queues a
//   request only if all workers are busy.
// - `request-succeeded`, `call-retried`, `request-shed` and `breaker-opened` (sometimes).

#include <map>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "protocols/patterns/services/figures.hpp"

namespace ordeal::protocols::services {

class ServiceProperties final : public WorldProperties {
 public:
  /// REQUIRES: no node has started yet, and `graph` outlives this object.
  ServiceProperties(sim::World& world, const Graph& graph);

  void before_healing() override { figures_.end_period(); }
  std::vector<Diagnostic> diagnostics() const override { return figures_.tables(); }

 private:
  // The history of one edge in the current incarnation of one machine.
  struct EdgeHistory {
    std::int64_t first_attempts = 0;
    std::int64_t retries = 0;
    bool is_open = false;
  };

  EdgeHistory& history(const sim::Node& caller, std::uint32_t edge);
  void on_attempt(const AttemptSent& event, const sim::Node& caller);
  void on_load(const LoadChanged& event, const sim::Node& replica);

  const std::size_t within_budget_ = declare("retries-within-budget", PropertyKind::always);
  const std::size_t breaker_blocks_ = declare("open-breaker-blocks-calls", PropertyKind::always);
  const std::size_t within_deadline_ = declare("calls-within-deadline", PropertyKind::always);
  const std::size_t within_limits_ = declare("load-within-limits", PropertyKind::always);
  const std::size_t succeeded_ = declare("request-succeeded", PropertyKind::sometimes);
  const std::size_t retried_ = declare("call-retried", PropertyKind::sometimes);
  const std::size_t shed_ = declare("request-shed", PropertyKind::sometimes);
  const std::size_t opened_ = declare("breaker-opened", PropertyKind::sometimes);

  const Graph& graph_;
  const std::vector<const Edge*> edges_;
  Figures figures_;
  std::vector<const Service*> services_;             // By the id of the replica.
  std::vector<std::vector<EdgeHistory>> histories_;  // By machine and edge.
  std::map<SpanId, sim::Duration> deadlines_;        // By request, on its replica's clock.
};

}  // namespace ordeal::protocols::services
