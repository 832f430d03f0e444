#include "tools/analysis/failure/wait_graph.hpp"

#include <algorithm>
#include <vector>

#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/node_states.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {

void WaitGraph::add(const sim::TraceEvent& event) {
  using enum sim::EventKind;
  const bool is_message = event.kind == send || event.kind == deliver || event.kind == drop;
  if (!is_message || event.node == event.peer) return;
  if (event.time < outage_.began || event.time > outage_.ended) return;
  const bool leaves = event.kind == send;
  const auto link = leaves ? std::pair(event.node, event.peer) : std::pair(event.peer, event.node);
  Traffic& traffic = traffic_[link];
  if (leaves) {
    ++traffic.sent;
    traffic.type = std::string(event.payload.type().name);
  } else if (event.kind == drop) {
    traffic.lost = event.label;
  } else {
    ++traffic.arrived;
    traffic.last_delivered = event.payload;
  }
}

const WaitGraph::Traffic& WaitGraph::between(sim::NodeId from, sim::NodeId to) const {
  static const Traffic none;
  const auto found = traffic_.find({from, to});
  return found == traffic_.end() ? none : found->second;
}

// Returns the reason why `requester` is still waiting for `responder`. Returns an empty string if
// `requester` is a protocol node that receives messages from `responder`.
std::string WaitGraph::describe_link(sim::NodeId requester, sim::NodeId responder) const {
  const Traffic& there = between(requester, responder);
  const Traffic& back = between(responder, requester);
  const auto why = [](const Traffic& traffic) {
    return traffic.lost.empty() ? "" : " (" + traffic.lost + ")";
  };
  if (back.arrived > 0) {
    const bool is_client = requester.value >= nodes_;
    return is_client ? "the last response was " + back.last_delivered.text({&result_.node_names})
                     : "";
  }
  if (there.arrived == 0) return there.type + " does not arrive" + why(there);
  if (back.sent == 0) return there.type + " arrives, but no reply is sent";
  return there.type + " arrives, but the reply is lost" + why(back);
}

// Returns text such as ", leader of term 2,", or an empty string if the node has no role.
std::string WaitGraph::role_of(sim::NodeId node) const {
  ByComponent roles;
  for (const RoleChange& change : result_.cluster.roles) {
    if (change.time > outage_.ended) break;
    if (change.node != result_.node_names[node.value]) continue;
    roles[component_of_role(change.role)] = role_text(change, result_.cluster.role_number);
  }
  return roles.empty() ? "" : ", " + join_components(roles, ", ") + ',';
}

protocols::Diagnostic WaitGraph::diagnostic() const {
  protocols::Diagnostic graph{"Wait-for graph, from " +
                                  sim::seconds_text(outage_.began.time_since_epoch()) + " to " +
                                  sim::seconds_text(outage_.ended.time_since_epoch()),
                              {}};
  std::vector<sim::NodeId> requesters;
  for (const auto& [link, traffic] : traffic_) {
    if (traffic.sent > 0 && (requesters.empty() || requesters.back() != link.first)) {
      requesters.push_back(link.first);
    }
  }
  std::stable_partition(requesters.begin(), requesters.end(),
                        [&](sim::NodeId id) { return id.value >= nodes_; });
  for (const sim::NodeId requester : requesters) {
    // Each reason, with the peers to which it applies.
    std::vector<std::pair<std::string, std::vector<std::string>>> waits;
    for (std::uint32_t id = 0; id < result_.node_names.size(); ++id) {
      if (between(requester, {id}).sent == 0) continue;
      const std::string words = describe_link(requester, {id});
      if (words.empty()) continue;
      auto same = std::ranges::find(waits, words, [](const auto& wait) { return wait.first; });
      if (same == waits.end()) same = waits.insert(waits.end(), {words, {}});
      same->second.push_back(result_.node_names[id]);
    }
    for (const auto& [words, others] : waits) {
      graph.lines.push_back(result_.node_names[requester.value] + role_of(requester) +
                            " waits for " + enumerated(others) + ": " + words);
    }
  }
  return graph;
}

}  // namespace ordeal::tools
