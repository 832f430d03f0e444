#pragma once
// Infers which node is waiting for which during an outage. The analysis only counts, for each link,
// whether messages arrive and whether responses come back, so it works for every protocol.

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Collects per-link message statistics for the duration of an outage.
class WaitGraph {
 public:
  /// The first `nodes` machines run the protocol; the others are treated as clients.
  /// REQUIRES: `result` belongs to the analyzed run and outlives this object.
  WaitGraph(const RunResult& result, std::size_t nodes, const Outage& outage)
      : result_(result), nodes_(nodes), outage_(outage) {}

  /// Processes the next trace event. Events outside the outage are ignored.
  void add(const sim::TraceEvent& event);
  /// Returns a diagnostic with lines such as "n1, leader of term 2, waits for n2 and n3:
  /// AppendEntries arrives, but the reply is lost (cut)". Clients are listed first. The
  /// diagnostic has no lines if no machine is waiting.
  protocols::Diagnostic diagnostic() const;

 private:
  /// Message statistics for one direction of a link.
  struct Traffic {
    std::uint64_t sent = 0;
    std::uint64_t arrived = 0;
    std::string type;             // Type of the last message sent.
    std::string lost;             // Reason for the last drop.
    sim::Payload last_delivered;  // Last message delivered.
  };

  const Traffic& between(sim::NodeId from, sim::NodeId to) const;
  std::string describe_link(sim::NodeId requester, sim::NodeId responder) const;
  std::string role_of(sim::NodeId node) const;

  const RunResult& result_;
  const std::size_t nodes_;
  const Outage outage_;
  std::map<std::pair<sim::NodeId, sim::NodeId>, Traffic> traffic_;
};

}  // namespace ordeal::tools
