#include "protocols/algorithms/epaxos/acceptor.hpp"

namespace ordeal::protocols::epaxos {

Acceptor::Acceptor(sim::Node& node, const Options& options)
    : node_(node), options_(options), rows_(options.replicas.size()) {
  file_.recover([this](Record record) {
    index(record.id, record.instance.proposal);
    at(record.id) = std::move(record.instance);
  });
}

PreAcceptReply Acceptor::on(const PreAccept& message) {
  Instance& instance = at(message.id);
  if (instance.phase > Phase::pre_accepted) return {};
  if (instance.promised > 0 && options_.rules.promise_is_kept) return {};
  if (instance.phase == Phase::unknown) {
    const Accesses& earlier = accesses_[message.request.command.key];
    instance.phase = Phase::pre_accepted;
    instance.proposal = {message.request, message.deps};
    extend(instance.proposal.deps, message.request.is_read() ? earlier.updates : earlier.all);
    instance.is_fast_vote =
        message.id.leader != node_.id() && instance.proposal.deps == message.deps;
    persist(message.id);
  }
  PreAcceptReply reply{true, instance.proposal.deps};  // The instance may change during the sync.
  sync();
  return reply;
}

AcceptReply Acceptor::on(const Accept& message) {
  Instance& instance = at(message.id);
  if (instance.phase == Phase::committed) return {};
  if (instance.promised > message.ballot && options_.rules.promise_is_kept) return {};
  instance = {.phase = Phase::accepted,
              .promised = std::max(instance.promised, message.ballot),
              .accepted_in = message.ballot,
              .proposal = message.proposal};
  persist(message.id);
  sync();
  return {true};
}

PrepareReply Acceptor::on(const Prepare& message) {
  Instance& instance = at(message.id);
  PrepareReply reply{instance};
  if (instance.phase == Phase::committed) return reply;
  if (message.ballot > instance.promised) {
    instance.promised = message.ballot;
    if (!options_.rules.remembers_accepted_ballot) instance.accepted_in = message.ballot;
    persist(message.id);
  }
  sync();
  return reply;
}

void Acceptor::commit(const Commit& message) {
  Instance& instance = at(message.id);
  if (instance.phase == Phase::committed) return;
  instance.phase = Phase::committed;
  instance.proposal = message.proposal;
  persist(message.id);
}

// Returns the instance, and extends its row if necessary. References remain valid.
Instance& Acceptor::at(InstanceId id) {
  std::deque<Instance>& instances = rows_[options_.row_of(id.leader)];
  while (instances.size() < id.number) instances.emplace_back();
  return instances[id.number - 1];
}

// Makes later requests depend on this one, and makes its dependencies known to recovery.
void Acceptor::index(InstanceId id, const Proposal& proposal) {
  if (!proposal.request) return;
  const auto add_to = [&](Frontier& frontier) {
    frontier.resize(rows_.size());
    std::uint64_t& last = frontier[options_.row_of(id.leader)];
    last = std::max(last, id.number);
  };
  Accesses& accesses = accesses_[proposal.request->command.key];
  add_to(accesses.all);
  if (!proposal.request->is_read()) add_to(accesses.updates);
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    if (rows_[i].size() < proposal.deps[i]) rows_[i].resize(proposal.deps[i]);
  }
}

void Acceptor::persist(InstanceId id) {
  const Instance& instance = at(id);
  index(id, instance.proposal);
  file_.append({id, instance});
}

void Acceptor::sync() {
  if (options_.rules.vote_is_synced) file_.sync();
}

}  // namespace ordeal::protocols::epaxos
