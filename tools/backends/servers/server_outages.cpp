#include "tools/backends/servers/server_outages.hpp"

#include <algorithm>

#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {

ServerOutages::ServerOutages(sim::World& world, const DeploymentControl& control,
                             const ContactGraph& contacts)
    : control_(control), contacts_(contacts) {
  world.watch<ServerFailed>([this, &world](const ServerFailed&, sim::Node& node) {
    const SupervisedNode& server = control_.supervision().nodes.at(node.id());
    const std::string& group = control_.deployment().group_of(node.id().value).name;
    outages_.push_back(
        {node.id(),
         property_failure(kNoCrashProperty, {group, server.failure.cause, server.failure.site}),
         server.has_failed ? sim::kEndOfTime : world.now()});
  });
  world.watch<ServerEvent>([this, &world](const ServerEvent& event, sim::Node& node) {
    if (event.kind != ServerEvent::Kind::ready) return;
    for (Outage& outage : outages_) {
      if (outage.server == node.id()) outage.ended = std::min(outage.ended, world.now());
    }
  });
}

bool ServerOutages::explain(const FailureKey& failure, sim::NodeId origin, sim::Time since) const {
  return std::ranges::any_of(outages_, [&](const Outage& outage) {
    const auto excepts_failure = [&](const KnownFailure& known) {
      return known.matches(outage.crash) &&
             std::ranges::any_of(known.except,
                                 [&](const FailurePattern& each) { return each.matches(failure); });
    };
    return outage.ended >= since && contacts_.depends_on(origin, outage.server, since) &&
           std::ranges::none_of(control_.failures().known, excepts_failure);
  });
}

}  // namespace ordeal::tools
