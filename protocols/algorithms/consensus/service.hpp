#pragma once
// Provides a shortcut for a protocol that is one replicated state machine (see
// protocols/lib/replica.hpp) on all nodes, with a client that is a single function:
//
//   Outcome perform(rsm::ServiceClient& bank, const Operation& operation) {
//     const auto reply = bank.execute(Deposit{operation.key, operation.value});
//     return reply ? Outcome::ok() : Outcome::in_doubt("timeout");
//   }
//   ... consensus::service<Bank>("bank", "replicated accounts", {"counter"}, &perform)

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "protocols/algorithms/consensus/group.hpp"
#include "protocols/api/simple_protocol.hpp"

namespace ordeal::protocols::consensus {

/// Performs one operation through `service` and returns its outcome.
using ServiceFunction = Outcome (*)(rsm::ServiceClient& service, const Operation& operation);

/// Returns the group of all of the cluster's nodes, with the options that its settings select.
Group group_of(const Cluster& cluster);

/// Returns the specification of a service, without `boot`. `messages` are its own message types.
ProtocolSpec service_spec(std::string name, std::string about, std::vector<std::string> workloads,
                          ServiceFunction perform, std::vector<std::string> messages);

/// Returns the specification of a protocol whose nodes replicate `Machine`. It has the settings of
/// with_settings() and the properties of Group::add_properties(). `Machine` must be constructible
/// without arguments or from a ClusterInfo, through which it receives the scenario's variant.
template <class Machine>
ProtocolSpec service(std::string name, std::string about, std::vector<std::string> workloads,
                     ServiceFunction perform) {
  std::vector<std::string> messages;
  if constexpr (rsm::require_machine<Machine>()) messages = handled_messages<Machine>();
  ProtocolSpec spec = service_spec(std::move(name), std::move(about), std::move(workloads), perform,
                                   std::move(messages));
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    const rsm::ReplicaOptions options = group_of(cluster).replica_options();
    if constexpr (std::is_constructible_v<Machine, const ClusterInfo&>) {
      return sim::runs<rsm::Replica<Machine>>(
          options, ClusterInfo{cluster.nodes, cluster.variant, cluster.settings});
    } else {
      return sim::runs<rsm::Replica<Machine>>(options);
    }
  };
  return spec;
}

}  // namespace ordeal::protocols::consensus
