#pragma once
// Implements the notary: a replicated state machine that signs a transaction only if no other
// transaction has consumed one of its inputs. Source: Hearn and Brown 2019, on notaries.

#include <map>
#include <memory>
#include <set>
#include <vector>

#include "protocols/algorithms/pbft/api.hpp"
#include "protocols/systems/corda/messages.hpp"

namespace ordeal::protocols::corda {

struct NotaryState {
  std::map<StateRef, TransactionId> consumed;
  /// Includes rejections. A delayed copy of an expired request could otherwise be accepted by a
  /// leader with a slower clock, after the flow has given the transaction up.
  std::map<TransactionId, Status> decided;
  Transactions verified;  ///< Empty unless the notary is validating.
};
BOOST_DESCRIBE_STRUCT(NotaryState, (), (consumed, decided, verified))

/// Corda's uniqueness provider.
class Notary {
 public:
  using Commands = sim::Handles<Notarize>;

  explicit Notary(const Options& options) : options_(options) {}
  /// Consumes all inputs of the transaction, or none. A repeated request gets the first verdict.
  Verdict apply(const Notarize& request);

  NotaryState state;

 private:
  Status decide(const Notarize& request);
  Status validate(const Notarize& request);

  const Options& options_;
};

/// The program of a notary machine, which has one replica of each notary.
class NotaryServer {
 public:
  NotaryServer(sim::Node& node, Options options,
               const std::shared_ptr<const sim::ByzantineNodes>& byzantine);
  void start();

 private:
  const Options options_;
  std::vector<std::unique_ptr<rsm::Replica<Notary>>> replicas_;
};

/// The connection of one machine to one notary. It believes the leader of a crash-tolerant notary,
/// and f + 1 equal replies of a Byzantine fault-tolerant one.
class NotaryClient {
 public:
  NotaryClient(sim::Node& machine, const consensus::Group& group);
  /// Returns the verdict with the servers that have signed it, or nullopt after `timeout`. Several
  /// fibers may call it concurrently; with PBFT they take turns, and each turn has that timeout.
  std::optional<pbft::Certified<Verdict>> call(const Notarize& request,
                                               sim::Duration timeout = std::chrono::seconds(1));

 private:
  sim::Node& node_;
  rsm::ServiceClient leader_;
  std::optional<pbft::QuorumClient> quorum_;
};

/// Returns the request for `transaction`, with as much data as the kind of notary needs. Its
/// backchain is taken from `ledger`, and omits the transactions in `except`.
Notarize notarization_request(const Transaction& transaction, const Ledger& ledger,
                              const std::set<TransactionId>& except, const Options& options);

}  // namespace ordeal::protocols::corda
