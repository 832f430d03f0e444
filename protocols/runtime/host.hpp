#pragma once
// Runs one node of a real cluster in this process: a World that is paced by the real clock, and
// whose network leads to other processes. Servers and clients are built on it.

#include <optional>
#include <string>

#include "protocols/runtime/cluster_config.hpp"
#include "sim/real/gateway.hpp"

namespace ordeal::protocols::runtime {

class Host {
 public:
  enum class Role { server, client };

  /// Prepares to run the server or client `name`, which is down until it is started in world().
  /// A server listens on `listen` or, by default, on its own address.
  /// REQUIRES: `spec` outlives this object.
  Host(const ProtocolSpec& spec, const ClusterConfig& config, Role role, const std::string& name,
       std::optional<Address> listen = {});

  sim::World& world() { return world_; }
  sim::Node& node() { return node_; }
  const Cluster& cluster() const { return cluster_; }
  sim::real::Reactor& reactor() { return reactor_; }
  sim::real::Gateway& gateway() { return gateway_; }
  /// Returns the address on which a server listens.
  const std::optional<Address>& address() const { return listen_; }

  /// Waits briefly for input or a timer, and runs all events that are due. Returns false if the
  /// World has failed.
  bool turn();

 private:
  sim::World world_;
  Cluster cluster_;
  sim::Node& node_;
  std::optional<Address> listen_;
  sim::real::Reactor reactor_;
  sim::real::Gateway gateway_;
};

}  // namespace ordeal::protocols::runtime
