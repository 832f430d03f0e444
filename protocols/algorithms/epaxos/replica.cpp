// Implements the commit protocol (Moraru et al. 2013, figure 2).
#include "protocols/algorithms/epaxos/replica.hpp"

namespace ordeal::protocols::epaxos {

Replica::Replica(sim::Node& node, Options options)
    : node_(node),
      options_(std::move(options)),
      executor_(options_, std::bind_front(&Replica::on_executed, this)) {
  std::erase(peers_, node_.id());
}

std::optional<key_value::ClientReply> Replica::on(const Request& request, sim::NodeId) {
  const InstanceId id{node_.id(), acceptor_.row(own_row_).size() + 1};
  auto& future = replies_.try_emplace(id.number, node_).first->second;
  lead(id, request);
  std::optional<key_value::ClientReply> reply;
  if (const auto* result = future.get(options_.response_timeout())) reply = *result;
  replies_.erase(id.number);
  return reply;
}

// Runs ballot 0. If that fails, the instance is left to recovery.
void Replica::lead(InstanceId id, const Request& request) {
  // Pitfall: sync before sending, or the instance could be used again after a crash.
  const PreAcceptReply own =
      acceptor_.on(PreAccept{id, request, Frontier(options_.replicas.size())});
  const auto round =
      call_all(node_, peers_, PreAccept{id, request, own.deps}, options_.round_timeout);
  round->add(node_.id(), own);
  Proposal merged{request, own.deps};
  std::size_t votes = 0;
  std::size_t unchanged = 0;
  while (unchanged < options_.fast_quorum() && round->wait_for(votes + 1)) {
    const PreAcceptReply& reply = round->responses()[votes++].reply;
    if (!reply.ok) return;
    if (reply.deps == own.deps) ++unchanged;
    if (options_.rules.slow_path_takes_union) extend(merged.deps, reply.deps);
    // After a conflict, the fast path would need even the slowest replica, which may be down.
    if (votes >= options_.majority() && unchanged < votes) break;
  }
  if (unchanged >= options_.fast_quorum()) {
    // The local Accept fails if a recovery has passed this replica, and informs any later one.
    if (options_.rules.fast_path_is_recorded && !acceptor_.on(Accept{id, 0, merged}).ok) return;
    decide({id, std::move(merged)}, Path::fast);
  } else if (votes >= options_.majority()) {
    run_accept_phase({id, 0, std::move(merged)});
  }
}

// Commits the proposal if a majority accepts it. Blocks for one round.
void Replica::run_accept_phase(const Accept& message) {
  const auto round = call_all(node_, peers_, message, options_.round_timeout);
  round->add(node_.id(), acceptor_.on(message));
  if (!round->wait_for(options_.majority())) return;
  for (const auto& response : round->responses()) {
    if (!response.reply.ok) return;
  }
  decide({message.id, message.proposal}, message.ballot == 0 ? Path::slow : Path::recovery);
}

void Replica::decide(const Commit& commit, Path path) {
  node_.emit(Decided{commit.id, path, commit.proposal});
  node_.reached("decided");
  const sim::Payload payload = sim::Payload::of(commit);
  for (const sim::NodeId peer : peers_) node_.send(peer, payload);
  on(commit, node_.id());
}

void Replica::on(const Commit& message, sim::NodeId) {
  acceptor_.commit(message);
  execute_committed();
}

void Replica::execute_committed() {
  for (std::size_t row = 0; row < options_.replicas.size(); ++row) {
    const std::deque<Instance>& instances = acceptor_.row(row);
    for (std::size_t i = executor_.committed()[row]; i < instances.size(); ++i) {
      if (instances[i].phase != Phase::committed) break;
      executor_.add(row, instances[i].proposal);
    }
  }
  executor_.execute_ready();
}

void Replica::on_executed(const Executed& event, const key_value::ClientReply& reply) {
  node_.emit(event);
  if (event.id.leader != node_.id()) return;
  const auto waiting = replies_.find(event.id.number);
  if (waiting != replies_.end()) waiting->second.set(reply);
}

}  // namespace ordeal::protocols::epaxos
