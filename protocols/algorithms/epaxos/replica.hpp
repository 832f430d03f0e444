#pragma once
// Defines an EPaxos replica. A fiber that leads or recovers an instance need not check its ballot
// after a blocking call, because it commits nothing without its own acceptor's vote.

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocols/algorithms/epaxos/acceptor.hpp"
#include "protocols/algorithms/epaxos/executor.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::epaxos {

class Replica {
 public:
  using Handles = sim::Handles<Request, PreAccept, Accept, Prepare, Commit, Status, Transfer>;

  Replica(sim::Node& node, Options options);
  void start();

  /// Leads a new instance and blocks until it is executed. Does not reply after a timeout.
  std::optional<key_value::ClientReply> on(const Request& request, sim::NodeId from);
  PreAcceptReply on(const PreAccept& message, sim::NodeId) { return acceptor_.on(message); }
  AcceptReply on(const Accept& message, sim::NodeId) { return acceptor_.on(message); }
  PrepareReply on(const Prepare& message, sim::NodeId) { return acceptor_.on(message); }
  void on(const Commit& message, sim::NodeId from);
  void on(const Status& message, sim::NodeId from);
  void on(const Transfer& message, sim::NodeId from);

  // For properties and diagrams
  const Options& options() const { return options_; }
  const Acceptor& acceptor() const { return acceptor_; }
  const Executor& executor() const { return executor_; }

 private:
  // replica.cpp
  void lead(InstanceId id, const Request& request);
  void run_accept_phase(const Accept& message);
  void decide(const Commit& commit, Path path);
  void execute_committed();
  void on_executed(const Executed& event, const key_value::ClientReply& reply);

  // recovery.cpp
  void recover(InstanceId id);
  std::optional<Ballot> recover_above(InstanceId id, Ballot seen);
  Proposal safe_proposal(const Round<Prepare>& promises) const;

  sim::Node& node_;
  const Options options_;
  const std::size_t own_row_ = options_.row_of(node_.id());
  std::vector<sim::NodeId> peers_ = options_.replicas;

  // Durable
  Acceptor acceptor_{node_, options_};

  // Volatile
  Executor executor_;
  std::set<sim::NodeId> heard_from_;  // The senders of a Status since the last full recovery pass.
  std::map<std::uint64_t, sim::Future<key_value::ClientReply>>
      replies_;  // By number in the own row.
};

}  // namespace ordeal::protocols::epaxos
