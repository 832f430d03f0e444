#pragma once
// Decides whether the clients have used the servers under test. A client with a wrong address, or
// one that falls back to a mock, gives valid responses without them.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/faults/plan.hpp"
#include "sim/process/host.hpp"
#include "tools/backends/servers/contact_graph.hpp"

namespace ordeal::tools {

/// Notices a node on which only a mock has served, although it also runs another program.
class NodePrograms {
 public:
  void on_launch() { others_.clear(); }
  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process);
  void on_child_exit(const sim::process::ChildExit& child) { others_.erase(child.id); }
  void on_network_use(sim::process::Host& host, int process);

  /// Returns the name of that mock, if any.
  std::optional<std::string> only_sender() const {
    return !others_.empty() && !has_other_sender_ ? mock_ : std::nullopt;
  }

 private:
  std::optional<std::string> mock_;
  std::set<int> others_;  // The running processes that are neither mocks nor shell utilities.
  bool has_other_sender_ = false;
};

/// Returns why the clients and tests say nothing about the system under test: they have missed a
/// group with `auxiliary: false`, or have used only auxiliary servers while another was idle. By
/// default, a group is auxiliary if it is named like a mock, an exporter, a proxy or a cache,
/// or if only idle groups are named like an application.
std::optional<std::string> missing_system_contact(
    sim::World& world, const Deployment& deployment, const ContactGraph& contacts,
    const std::map<sim::NodeId, NodePrograms>& programs);

/// Returns why the tests say nothing about the servers: they have exchanged data with no other
/// node, although some group is not `auxiliary`. REQUIRES: `deployment` has tests.
std::optional<std::string> missing_test_contact(sim::World& world, const Deployment& deployment,
                                                const ContactGraph& contacts);

/// Returns the groups of servers with which neither clients nor tests have exchanged data, not even
/// through other servers. A node is a server if it has opened a port or has tried to reach another.
/// Omits the groups with `auxiliary: true`.
std::vector<std::string> unused_groups(sim::World& world, const Deployment& deployment,
                                       const ContactGraph& contacts);

/// Returns why the responses of the clients say nothing about the servers, about one system of a
/// twin run, or about the victims of `faults`. If there are no faults, they must reach each group
/// that their placeholders name instead. A contact of the tests also suffices. `faults` may be
/// null.
std::optional<std::string> missing_client_contact(sim::World& world, const Deployment& deployment,
                                                  const ContactGraph& contacts,
                                                  const sim::FaultDriver* faults);

}  // namespace ordeal::tools
