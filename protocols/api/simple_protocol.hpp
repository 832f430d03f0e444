#pragma once
// Provides a shortcut for specifying a protocol whose nodes all run the same program and whose
// client is a single function. That function performs one operation against the nodes and returns
// its outcome:
//
//   Outcome perform(const Request& request) {
//     if (request.operation.function != Function::read) return Outcome::failed("reads only");
//     const auto reply = request.call(Get{request.operation.key});
//     return reply ? Outcome::ok(reply->value) : Outcome::failed("timeout");
//   }
//   ... simple_protocol<Keeper>("keeper", "a register in memory", {"register"}, &perform)
//
// Variants, settings and properties can be added to the returned `ProtocolSpec`. The program
// receives the selected variant and settings through `ClusterInfo`.

#include <algorithm>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/node.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols {

/// An operation to perform, with the client's context.
struct Request {
  const Operation& operation;
  sim::Node& machine;  ///< The client's own node.
  const std::vector<sim::NodeId>& nodes;
  sim::Duration timeout;      ///< Time limit for the whole operation.
  ProcessNumber process = 0;  ///< The logical process id, unique within a run.

  /// Calls the node named by `operation.through`, or the first node by default, and blocks. Returns
  /// the reply, or nullopt if there was none (see Node::call()).
  template <class M>
  auto call(M message) const {
    const sim::Node* through = machine.world().find(operation.through);
    return machine.call(through != nullptr ? through->id() : nodes.front(), std::move(message),
                        timeout);
  }
};

/// A client function, which performs one operation and returns its outcome.
using ClientFunction = Outcome (*)(const Request& request);

/// Information about the cluster, passed to a program whose constructor accepts it after the Node:
///   Office(sim::Node& node, const protocols::ClusterInfo& cluster)
struct ClusterInfo {
  std::vector<sim::NodeId> nodes;  ///< All nodes, including this one.
  std::string variant;             ///< `variant` and `settings` are copied from Cluster.
  Settings settings;
};

namespace simple_protocol_detail {

class FunctionClient final : public Client {
 public:
  FunctionClient(ClientFunction function, const Cluster& cluster, sim::Node& machine,
                 ProcessNumber process, const ClientOptions& options)
      : perform_(function),
        nodes_(cluster.nodes),
        machine_(machine),
        process_(process),
        timeout_(options.timeout) {}

  Outcome perform(const Operation& operation) override {
    return perform_({operation, machine_, nodes_, timeout_, process_});
  }

 private:
  ClientFunction perform_;
  std::vector<sim::NodeId> nodes_;
  sim::Node& machine_;
  ProcessNumber process_;
  sim::Duration timeout_;
};

}  // namespace simple_protocol_detail

/// Returns the specification of a protocol whose nodes run `Program` and whose clients call
/// `perform`. `Program` must be constructible from (Node&) or (Node&, const ClusterInfo&).
/// `workloads` names the supported workloads (see `sim list workloads`).
template <class Program>
ProtocolSpec simple_protocol(std::string name, std::string about,
                             std::vector<std::string> workloads, ClientFunction perform) {
  ProtocolSpec spec;
  spec.name = std::move(name);
  spec.about = std::move(about);
  spec.clients.workloads = std::move(workloads);
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    if constexpr (std::is_constructible_v<Program, sim::Node&, const ClusterInfo&>) {
      return sim::runs<Program>(ClusterInfo{cluster.nodes, cluster.variant, cluster.settings});
    } else {
      return sim::runs<Program>();
    }
  };
  spec.client = [perform](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                          const ClientOptions& options) -> std::unique_ptr<Client> {
    return std::make_unique<simple_protocol_detail::FunctionClient>(perform, cluster, machine,
                                                                    process, options);
  };
  return spec;
}

}  // namespace ordeal::protocols
