#pragma once
// Defines the configuration of a real cluster, and reads its peers file:
//
//   # name  address         attributes (optional)
//   n1      127.0.0.1:7001  zone=a
//   n2      7002            # a port on 127.0.0.1
//   zk1     db7:7003        group=zookeeper

#include <optional>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/real/address.hpp"
#include "sim/real/setup_error.hpp"
#include "sim/real/tls.hpp"

/// Runs a protocol on real sockets, files and clocks. Functions report errors by throwing
/// SetupError. See docs/tutorial/run_on_real_machines.md.
namespace ordeal::protocols::runtime {

using sim::real::Address;
using sim::real::SetupError;
using sim::real::TlsFiles;

/// The clients of a real cluster are c1 to c1000. Their ids follow those of the servers.
inline constexpr std::uint32_t kClientsMax = 1'000;

/// One server of a cluster.
struct Peer {
  std::string name;
  Address address;
  std::string group = {};  ///< One of ProtocolSpec::groups; empty for the main group.
  std::string zone = {};
  std::string rack = {};
};

struct ClusterConfig {
  /// All processes must have the same servers in the same order, which determines their ids.
  /// Servers of the main group come first.
  std::vector<Peer> peers;
  std::string variant = {};            ///< Empty for the correct protocol.
  Settings settings = {};              ///< Those that are missing have their defaults.
  std::size_t stack_size = 256 << 10;  ///< Of each fiber, in bytes.
  /// This process's credentials for mutual TLS. All processes use TLS, or none.
  std::optional<TlsFiles> tls = {};
  /// If true, the fixed settings may differ from those of the peers and of the data directory.
  bool is_reconfiguring = false;
};

/// Returns the servers in the peers file `path`, ordered by their groups in `spec`. An error names
/// the line.
std::vector<Peer> read_peers(const std::string& path, const ProtocolSpec& spec);

/// Returns the contents of a peers file for `peers`.
std::string peers_text(const std::vector<Peer>& peers);

/// Returns the values of the settings that are not SettingSpec::is_tunable, including the defaults,
/// and the attributes of each server as "peers.NAME".
Settings fixed_settings(const ProtocolSpec& spec, const ClusterConfig& config);

/// Returns the cluster of `config` in `world`, to which it adds the servers and clients without
/// programs. Fails if `spec` does not accept the configuration or works only in simulation.
/// REQUIRES: `world` has no nodes.
Cluster add_cluster(sim::World& world, const ProtocolSpec& spec, const ClusterConfig& config);

}  // namespace ordeal::protocols::runtime
