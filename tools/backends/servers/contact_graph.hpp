#pragma once
// Records which nodes of a deployment communicate, to decide whether a fault or a failed server can
// have affected a test.

#include <map>
#include <set>
#include <utility>

#include "sim/faults/plan.hpp"
#include "sim/world.hpp"
#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

/// Two nodes are in contact if one has received data from the other, or if they share a volume. A
/// datagram may go to a closed port, so a chain of contacts cannot begin by merely sending one.
class ContactGraph {
 public:
  ContactGraph(sim::World& world, const Deployment& deployment);
  ContactGraph(const ContactGraph&) = delete;
  ContactGraph& operator=(const ContactGraph&) = delete;

  /// Returns true if a chain of contacts leads from `origin` to a node or over a link that `fault`
  /// affected. The first contact must have been used since the fault began.
  bool reaches(sim::NodeId origin, const sim::FaultRecord& fault) const;
  /// Returns true if a chain of contacts, or of attempts at one, leads from `origin` to `server`.
  /// The first must have been used since `since`.
  bool depends_on(sim::NodeId origin, sim::NodeId server, sim::Time since) const;
  /// Returns true if `node` has exchanged data with another node, and has used that contact since
  /// `since`.
  bool is_active(sim::NodeId node, sim::Time since) const {
    return !links_from(node, since, false).empty();
  }

 private:
  using Link = std::pair<sim::NodeId, sim::NodeId>;
  struct Contact {
    sim::Time last_use{};
    bool is_established = false;
  };

  std::set<Link> links_from(sim::NodeId origin, sim::Time since, bool counts_attempts) const;

  std::map<Link, Contact> contacts_;  // In both directions.
};

}  // namespace ordeal::tools
