#pragma once
// Records which nodes of a deployment communicate, to decide whether a fault or a failed server can
// have affected a test or a client.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "sim/faults/plan.hpp"
#include "sim/world.hpp"
#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

/// Two nodes are in contact if one has received data from the other, or if they share a volume. The
/// kernel also accepts data for a program that hangs, so a chain of contacts begins only with a
/// peer that has sent data or has read some.
class ContactGraph {
 public:
  ContactGraph(sim::World& world, const Deployment& deployment);
  ContactGraph(const ContactGraph&) = delete;
  ContactGraph& operator=(const ContactGraph&) = delete;

  /// Returns true if a chain of contacts leads from `origin` to a node or over a link that `fault`
  /// affected. The first contact must have been used since the fault began. If it was used after
  /// the fault ended, the peer's program must have taken part since the fault began.
  bool reaches(sim::NodeId origin, const sim::FaultRecord& fault) const;
  /// Returns true if a chain of contacts, or of attempts at one, leads from `origin` to `server`.
  /// The first must have been used since `since`.
  bool depends_on(sim::NodeId origin, sim::NodeId server, sim::Time since) const;
  /// Returns true if `node` has exchanged data with another node, and its program has used that
  /// contact since `since`.
  bool is_active(sim::NodeId node, sim::Time since) const;
  /// Returns the nodes to which a chain of contacts has led from `origin`, at any time. The program
  /// of each has sent or read data.
  std::set<sim::NodeId> reachable_from(sim::NodeId origin) const;
  /// Returns true if `node` has sent data or a request to connect to another node.
  bool has_sent(sim::NodeId node) const;
  /// Returns true if another node has tried to connect to `node`.
  bool is_called(sim::NodeId node) const { return called_.contains(node); }
  /// Returns true if another node mounts a volume of `node`.
  bool shares_volume(sim::NodeId node) const;

 private:
  using Link = std::pair<sim::NodeId, sim::NodeId>;
  // The view of the first node of a link.
  struct Contact {
    sim::Time last_use{};                     // By either node. Attempts to connect count.
    std::optional<sim::Time> last_sent = {};  // A request to connect, or data.
    bool has_received = false;
  };
  using LinkFilter = std::function<bool(const Link&)>;

  bool has_carried_data(const Link& link) const;
  bool has_acted(const Link& link, sim::Time since) const;
  std::set<Link> links_from(sim::NodeId origin, const LinkFilter& may_begin,
                            const LinkFilter& may_continue) const;

  sim::World& world_;
  std::map<Link, Contact> contacts_;  // In both directions.
  std::set<sim::NodeId> called_;
};

}  // namespace ordeal::tools
