#pragma once
// Implements a key-value store of integers as a replicated state machine, with its client for the
// register workload. The `raft` and `paxos` protocols replicate this store.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "protocols/api/client.hpp"
#include "protocols/lib/replica.hpp"
#include "protocols/lib/service_client.hpp"

namespace ordeal::protocols::key_value {

struct ClientReply {
  std::optional<std::int64_t> value;  ///< The value read, if any.
  bool mismatch = false;              ///< A cas found a different value and had no effect.
};
BOOST_DESCRIBE_STRUCT(ClientReply, (), (value, mismatch))

struct Command {
  using Reply = ClientReply;
  Function function = Function::write;  ///< write, cas or remove
  std::string key;
  std::int64_t value = 0;
  std::int64_t expected = 0;
};
BOOST_DESCRIBE_STRUCT(Command, (), (function, key, value, expected))

struct Read {
  using Reply = ClientReply;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (key))

struct Store {
  using Commands = sim::Handles<Command>;
  using Queries = sim::Handles<Read>;

  ClientReply apply(const Command& command);
  ClientReply query(const Read& read) const;

  std::map<std::string, std::int64_t> state;
};

/// Returns the program of a server that replicates a Store.
std::shared_ptr<const sim::ProgramFactory> server(const rsm::ReplicaOptions& options);

/// Performs the operations of the register workload.
/// - A read that times out is `fail`, because it has no effect.
/// - A write or cas that times out is `info`. Even if every server rejected it, a copy may still
///   be in the network and reach a leader later. The same holds if its session has expired.
/// - A cas that reports a mismatch is `fail`. Its serial number is consumed, so it cannot apply
///   later.
class StoreClient final : public Client {
 public:
  /// `term_name` is "term" or "ballot". If `reads_from_home` is true, reads go first to the server
  /// that `service` contacts initially, whether or not it is the leader.
  StoreClient(rsm::ServiceClient service, std::string term_name, bool reads_from_home = false);
  Outcome perform(const Operation& operation) override;

 private:
  rsm::ServiceClient service_;
  std::string term_name_;
  std::optional<sim::NodeId> home_;
};

}  // namespace ordeal::protocols::key_value
