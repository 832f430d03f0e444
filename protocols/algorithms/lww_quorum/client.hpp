#pragma once
// Implements the client of the Dynamo-style store (DeCandia et al. 2007, section 4.1). get()
// returns all siblings of a key, which determine the causal context. put() passes that context back
// to say which versions the write supersedes.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/algorithms/lww_quorum/peer.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lww_quorum {

class StoreClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  /// Performs `operation`. A register write supersedes every version of the key that this client
  /// has seen. A set add works like Dynamo's shopping cart: it reads the set, merges all siblings,
  /// and writes the union plus the new element with the context of that read.
  ///
  /// Reads may be retried at another coordinator. Writes are never retried, because the first
  /// attempt may have taken effect. A failed read is `fail`. A write that times out or reaches
  /// fewer than W replicas is `info`.
  Outcome perform(const Operation& operation) override;
  /// Writes a tombstone that supersedes the versions this client has seen. If `through` names a
  /// node, that node is the coordinator.
  Outcome remove(const std::string& key, const std::string& through);

 private:
  /// The client's causal context for one key.
  struct KeyContext {
    VersionVector context;
    std::uint64_t timestamp = 0;
    Siblings written;          // the siblings returned by its last write
    std::set<WriteId> writes;  // for properties: its last write, and writes seen since
  };

  std::optional<Siblings> get(const std::string& key);
  Outcome put(const std::string& key, std::vector<std::int64_t> elements, bool deleted,
              const KeyContext& key_context);
  Outcome read(const std::string& key);
  Outcome add(const std::string& key, std::int64_t element);
  void begin(const std::string& key, const std::string& through);
  static void observe(KeyContext& key_context, const Siblings& siblings);
  std::string served_by() const;

  const Precedence precedence_{options_.order, options_.rules.dot_is_separate};
  const Ring ring_{options_.nodes, options_.tokens, options_.replicas};
  std::uint64_t serial_ = 0;
  std::map<std::string, KeyContext> contexts_;

  // State of the current operation
  std::vector<sim::NodeId> coordinators_;  // candidates, in the order to try
  std::size_t coordinator_index_ = 0;
};

}  // namespace ordeal::protocols::lww_quorum
