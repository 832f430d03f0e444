#pragma once
// Implements the Raft client (Ongaro and Ousterhout 2014, section 8). It follows the servers' hints
// to find the leader, and resends a command with the same serial number until it gets a reply or
// the operation times out.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/raft/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::raft {

class RaftClient final : public Client {
 public:
  /// Timeouts and read routing.
  struct RetryPolicy {
    sim::Duration request_timeout;       ///< timeout for one request to one server
    sim::Duration backoff;               ///< backoff before a retry while no leader is known
    bool read_from_home_server = false;  ///< send reads to the client's home server, leader or not
  };

  /// `process` identifies the client's session and must be unique within the run. A machine runs
  /// one client at a time, with increasing `process`.
  RaftClient(const Cluster& cluster, sim::Node& machine, int process, const ClientOptions& options,
             RetryPolicy retry_policy);

  /// Performs `operation` and blocks until it completes or times out.
  /// - A read that times out is `fail`, because it has no effect.
  /// - A write or cas that times out is `info`. Even if every server rejected it, a copy may still
  ///   be in the network and reach a leader later.
  /// - A cas that reports a mismatch is `fail`. Its serial number is consumed, so it cannot apply
  ///   later.
  ///
  /// If `operation.through` names a server, the client contacts only that server. A request that
  /// needs the leader then times out unless that server becomes leader.
  Outcome perform(const Operation& operation) override;

 private:
  template <class Message>
  std::optional<ClientReply> send_request(const Message& message);
  void select_server(const std::string& server_name);
  bool redirect(const ClientReply& rejection);
  void try_next_server();
  std::string served_by(const ClientReply& reply) const;

  sim::Node& machine_;
  const ClientOptions options_;
  const RetryPolicy retry_policy_;
  std::vector<sim::NodeId> servers_;
  std::vector<std::string> names_;  // parallel to `servers_`
  std::size_t target_;              // index of the server to contact next
  std::size_t home_;                // index of the home server, for follower reads
  bool is_pinned_ = false;          // the current operation is pinned to `target_`
  std::uint64_t session_;
  std::uint64_t serial_ = 0;
};

}  // namespace ordeal::protocols::raft
