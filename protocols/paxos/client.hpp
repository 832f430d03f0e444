#pragma once
// Implements the Paxos client. It follows the servers' hints to find the leader, and resends a
// command with the same serial number until it gets a reply or the operation times out.

#include <cstdint>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/paxos/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::paxos {

class PaxosClient final : public Client {
 public:
  /// `process` identifies the client's session and must be unique within the run.
  /// `response_timeout` is the timeout for one request to one server.
  PaxosClient(const Cluster& cluster, sim::Node& machine, int process, const ClientOptions& options,
              sim::Duration response_timeout);

  /// Performs `operation` and blocks until it completes or times out. A read that times out is
  /// `fail`, because it has no effect. Any other timeout is `info`, because the command may still
  /// be chosen. If `operation.through` names a server, the client contacts only that server.
  Outcome perform(const Operation& operation) override;

 private:
  void choose_next(const ClientReply* rejection);
  Outcome outcome_of(const ClientReply& reply) const;

  sim::Node& machine_;
  const ClientOptions options_;
  const sim::Duration response_timeout_;
  const std::vector<sim::NodeId> servers_;
  std::size_t target_;  // index in `servers_` of the server to contact next
  const std::uint64_t session_;
  std::uint64_t serial_ = 0;
};

}  // namespace ordeal::protocols::paxos
