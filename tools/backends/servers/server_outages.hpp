#pragma once
// Decides whether the crash of a server explains the failure of a test, which then does not show
// another bug.

#include <vector>

#include "tools/backends/servers/contact_graph.hpp"
#include "tools/backends/servers/deployment_control.hpp"

namespace ordeal::tools {

class ServerOutages {
 public:
  /// REQUIRES: the arguments outlive this object.
  ServerOutages(sim::World& world, const DeploymentControl& control, const ContactGraph& contacts);
  ServerOutages(const ServerOutages&) = delete;
  ServerOutages& operator=(const ServerOutages&) = delete;

  bool empty() const { return outages_.empty(); }
  /// Returns true if a server has been down since `since`, and `origin` has depended on it since
  /// then. A known crash does not count if its entry lists `failure` under `except`.
  bool explain(const FailureKey& failure, sim::NodeId origin, sim::Time since) const;

 private:
  struct Outage {
    sim::NodeId server;
    FailureKey crash;
    sim::Time ended;  // When the server was ready again, or kEndOfTime.
  };

  const DeploymentControl& control_;
  const ContactGraph& contacts_;
  std::vector<Outage> outages_;
};

}  // namespace ordeal::tools
