#pragma once
// Lets a service run on Raft, Multi-Paxos, Viewstamped Replication or PBFT, as the scenario's
// `consensus` setting chooses. A Group describes one instance of the algorithm, and creates its
// replicas, clients and properties. Sources: Ongaro and Ousterhout 2014; Lamport 2001; Liskov and
// Cowling 2012; Castro and Liskov 1999.
//
// Raft runs with pre-vote and check quorum, as in etcd. Viewstamped Replication keeps its log on
// disk. PBFT alone does not make a service Byzantine fault-tolerant; see pbft/api.hpp. The members
// of a group are fixed.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/combined_properties.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/lib/replica.hpp"
#include "protocols/lib/service_client.hpp"

namespace ordeal::protocols::pbft {
struct Options;
}

namespace ordeal::protocols::consensus {

enum class Algorithm : std::uint8_t { raft, paxos, viewstamped, pbft };
BOOST_DESCRIBE_ENUM(Algorithm, raft, paxos, viewstamped, pbft)

struct Options {
  Algorithm algorithm = Algorithm::raft;
  sim::Distribution election_timeout =
      sim::Distribution::uniform(std::chrono::milliseconds(150), std::chrono::milliseconds(300));
  sim::Duration heartbeat = std::chrono::milliseconds(50);
  sim::Duration rpc_timeout = std::chrono::milliseconds(50);
  std::uint64_t snapshot_every = 1000;  ///< Not for PBFT: applied entries between snapshots.
};

/// Returns `own` followed by the settings of `options`: consensus, election_timeout,
/// consensus_heartbeat, consensus_timeout and snapshot_every.
std::vector<Setting> with_settings(std::vector<Setting> own, Options& options);

/// Adds the messages, failpoints, roles and leader condition of all
/// algorithms to `spec`, and their logs to its diagrams unless it has `watch_states`. Call it after
/// setting the protocol's own. REQUIRES: `spec.settings` includes those of with_settings().
void add_to_spec(ProtocolSpec& spec);

/// Returns the number of healthy servers, of `servers`, that a group needs under `settings`: a
/// majority, or more for PBFT. It is a value for `min_healthy_nodes`.
std::size_t quorum_of(const Settings& settings, std::size_t servers);

/// One consensus group.
struct Group {
  std::string component;  ///< Its name on servers and clients. May be empty if it is the only one.
  std::vector<sim::NodeId> servers;
  Options options = {};
  /// For PBFT: false if servers may be Byzantine. See pbft::Options::trusts_primary.
  bool trusts_primary = true;

  bool has(sim::NodeId node) const;
  /// Returns the options of an rsm::Replica in this group. Construct it on
  /// `node.component(component)`.
  rsm::ReplicaOptions replica_options() const;
  /// Returns the options for pbft/api.hpp. REQUIRES: the algorithm is PBFT.
  pbft::Options pbft_options() const;
  /// Returns the retry policy that suits the group's timeouts.
  rsm::RetryPolicy retry_policy() const;
  /// Returns a client of this group for a process of the workload on `machine`.
  rsm::ServiceClient client(sim::Node& machine, ProcessNumber process,
                            const ClientOptions& client) const;
  /// Returns a client without a session, for a server that calls this group.
  rsm::ServiceClient client(sim::Node& machine) const;
  /// Adds the algorithm's properties for this group, and `replicas-agree`: at the end of the run,
  /// replicas that have applied the same commands are in the same state.
  void add_properties(CombinedProperties& properties, sim::World& world) const;
};

}  // namespace ordeal::protocols::consensus
