#include "protocols/algorithms/consensus/group.hpp"

#include <algorithm>
#include <map>

#include "protocols/algorithms/paxos/api.hpp"
#include "protocols/algorithms/pbft/api.hpp"
#include "protocols/algorithms/raft/api.hpp"
#include "protocols/algorithms/viewstamped/api.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::consensus {
namespace {

raft::Options raft_options(const Group& group) {
  raft::Options options;
  options.servers = group.servers;
  options.election_timeout = group.options.election_timeout;
  options.heartbeat = group.options.heartbeat;
  options.rpc_timeout = group.options.rpc_timeout;
  options.snapshot_every = group.options.snapshot_every;
  options.pre_vote = options.check_quorum = true;
  return options;
}

paxos::Options paxos_options(const Group& group) {
  paxos::Options options;
  options.servers = group.servers;
  options.alpha = paxos::kUnlimited;  // The members never change.
  options.snapshot_every = group.options.snapshot_every;
  options.leader_timeout = group.options.election_timeout;
  options.heartbeat = group.options.heartbeat;
  options.round_timeout = group.options.rpc_timeout;
  return options;
}

viewstamped::Options viewstamped_options(const Group& group) {
  viewstamped::Options options;
  options.servers = group.servers;
  options.view_timeout = group.options.election_timeout;
  options.heartbeat = group.options.heartbeat;
  options.rpc_timeout = group.options.rpc_timeout;
  options.checkpoint_every = group.options.snapshot_every;
  options.roles = {"leader", "follower", "candidate"};
  return options;
}

// Detects a state machine that is not deterministic, or that keeps replicated data outside `state`.
class ReplicaAgreement final : public WorldProperties {
 public:
  ReplicaAgreement(sim::World& world, Group group)
      : WorldProperties(world), group_(std::move(group)) {}

  void before_healing() override { compare(); }
  void finish() override { compare(); }

 private:
  void compare() {
    std::map<rsm::Index, const rsm::AnyReplica*> first_at;
    for (const sim::NodeId id : group_.servers) {
      const sim::Node* node = world_.node(id).find_component(group_.component);
      const auto* replica = node != nullptr ? node->program<rsm::AnyReplica>() : nullptr;
      if (replica == nullptr) continue;
      const rsm::AnyReplica* first =
          first_at.try_emplace(replica->applied(), replica).first->second;
      if (first == replica) continue;
      expect(agree_, first->encoded_state() == replica->encoded_state(), [&] {
        return first->node().name() + " and " + node->name() +
               " applied the same commands up to index " + std::to_string(replica->applied()) +
               " and are in different states: apply() must depend only on the command and `state`";
      });
    }
  }

  const Group group_;
  const std::size_t agree_ = declare("replicas-agree", PropertyKind::always);
};

void add_missing(std::vector<std::string>& names, const std::vector<std::string>& more) {
  for (const std::string& name : more) {
    if (std::ranges::find(names, name) == names.end()) names.push_back(name);
  }
}

// Declares names that occur only with some algorithms, unless the protocol uses them itself.
void add_conditional(ProtocolSpec& spec, std::vector<std::string>& declared,
                     std::vector<std::string> names,
                     std::initializer_list<const char*> algorithms) {
  std::erase_if(names, [&](const auto& name) { return std::ranges::count(declared, name) != 0; });
  add_missing(declared, names);
  for (const char* algorithm : algorithms)
    spec.vocabulary.conditional_names.push_back({names, "consensus", algorithm});
}

}  // namespace

std::vector<Setting> with_settings(std::vector<Setting> own, Options& options) {
  own.insert(
      own.end(),
      {Setting::choice("consensus", options.algorithm, "the algorithm that replicates the log"),
       Setting::timeout_range("election_timeout", options.election_timeout,
                              "a replica starts an election after this long without hearing from "
                              "a leader; randomized each time"),
       Setting::timeout("consensus_heartbeat", options.heartbeat,
                        "interval between the heartbeats of a consensus leader"),
       Setting::timeout(
           "consensus_timeout", options.rpc_timeout,
           "timeout of a request between replicas; must exceed a round trip and a sync"),
       Setting::count("snapshot_every", options.snapshot_every,
                      "a replica takes a snapshot after applying this many entries")
           .tunable()
           .needs(options.algorithm, {Algorithm::raft, Algorithm::paxos, Algorithm::viewstamped})});
  return own;
}

void add_to_spec(ProtocolSpec& spec) {
  add_conditional(spec, spec.vocabulary.messages,
                  messages_of<raft::RequestPreVote, raft::RequestVote, raft::AppendEntries,
                              raft::InstallSnapshot>(),
                  {"raft"});
  add_conditional(spec, spec.vocabulary.failpoints,
                  {"entry_appended_unsynced", "committed_before_reply", "vote_cast_unsynced",
                   "vote_granted", "snapshot_taken"},
                  {"raft"});
  spec.vocabulary.conditional_names.push_back(
      {messages_of<raft::InstallSnapshot>(), "snapshot_every"});
  spec.vocabulary.conditional_names.push_back({{"snapshot_taken"}, "snapshot_every"});
  add_conditional(spec, spec.vocabulary.messages, {"Prepare"}, {"paxos", "viewstamped", "pbft"});
  spec.vocabulary.conditional_names.push_back(
      {{"InstallSnapshot", "snapshot_taken"}, "consensus", "paxos"});
  add_conditional(spec, spec.vocabulary.messages,
                  messages_of<paxos::Prepare, paxos::Accept, paxos::Learn>(), {"paxos"});
  add_conditional(spec, spec.vocabulary.failpoints, {"promise_unsynced", "vote_unsynced", "chosen"},
                  {"paxos"});
  add_conditional(
      spec, spec.vocabulary.messages,
      messages_of<viewstamped::Prepare, viewstamped::StartViewChange, viewstamped::DoViewChange,
                  viewstamped::StartView, viewstamped::GetState, viewstamped::NewState>(),
      {"viewstamped"});
  add_conditional(spec, spec.vocabulary.failpoints,
                  {"view_promised", "view_started", "state_requested"}, {"viewstamped"});
  add_conditional(spec, spec.vocabulary.messages,
                  messages_of<pbft::PrePrepare, pbft::Commit, pbft::Checkpoint, pbft::ViewChange,
                              pbft::NewView, pbft::Status, pbft::Transfer>(),
                  {"pbft"});
  if (!spec.vocabulary.roles) spec.vocabulary.roles.emplace();
  add_missing(*spec.vocabulary.roles, {"leader", "follower", "candidate", "acceptor", "proposer"});
  if (spec.vocabulary.role_number.empty()) spec.vocabulary.role_number = "term";
  if (!spec.availability.leader_condition) {
    spec.availability.leader_condition = [](const Settings&) {
      return LeaderCondition{{"proposer", "leader"}};
    };
  }
  if (spec.diagrams.watch_states) return;
  spec.diagrams.watch_states = [](sim::World& world, const StateCallback& report_state) {
    raft::watch_states(world, report_state);
    paxos::watch_states(world, report_state);
    viewstamped::watch_states(world, report_state);
    pbft::watch_states(world, report_state);
  };
}

std::size_t quorum_of(const Settings& settings, std::size_t servers) {
  Options options;
  for (const Setting& setting : with_settings({}, options)) setting.read(settings);
  return options.algorithm == Algorithm::pbft ? pbft::quorum_of(servers)
                                              : majority_of(settings, servers);
}

pbft::Options Group::pbft_options() const {
  pbft::Options result;
  result.replicas = servers;
  result.view_timeout = options.election_timeout.high;
  result.retransmit = options.heartbeat;
  // Not `snapshot_every`, which may differ between servers and is too large for a view change.
  result.checkpoint_every = 32;
  result.trusts_primary = trusts_primary;
  result.roles = {"leader", "follower", "candidate"};
  return result;
}

bool Group::has(sim::NodeId node) const { return std::ranges::count(servers, node) != 0; }

rsm::ReplicaOptions Group::replica_options() const {
  if (options.algorithm == Algorithm::raft) return raft::replica_options(raft_options(*this));
  if (options.algorithm == Algorithm::paxos) return paxos::replica_options(paxos_options(*this));
  if (options.algorithm == Algorithm::pbft) return pbft::replica_options(pbft_options());
  return viewstamped::replica_options(viewstamped_options(*this));
}

rsm::RetryPolicy Group::retry_policy() const {
  // A request takes two round trips: client to leader, and leader to followers. PBFT has a third
  // phase.
  const int round_trips = options.algorithm == Algorithm::pbft ? 3 : 2;
  return {.attempt_timeout = round_trips * options.rpc_timeout, .backoff = options.heartbeat};
}

rsm::ServiceClient Group::client(sim::Node& machine, ProcessNumber process,
                                 const ClientOptions& client) const {
  rsm::RetryPolicy policy = retry_policy();
  policy.timeout = client.timeout;
  policy.retries = client.retries;
  return {machine.machine().component(component), servers, policy, process};
}

rsm::ServiceClient Group::client(sim::Node& machine) const {
  return {machine.machine().component(component), servers, retry_policy()};
}

void Group::add_properties(CombinedProperties& properties, sim::World& world) const {
  if (options.algorithm == Algorithm::raft) {
    properties.add(std::make_unique<raft::RaftProperties>(world, raft_options(*this), component),
                   component);
  } else if (options.algorithm == Algorithm::viewstamped) {
    properties.add(viewstamped::make_properties(world, viewstamped_options(*this), component),
                   component);
  } else if (options.algorithm == Algorithm::pbft) {
    properties.add(std::make_unique<pbft::PbftProperties>(world, pbft_options(), component),
                   component);
  } else {
    properties.add(std::make_unique<paxos::PaxosProperties>(world, paxos_options(*this), component),
                   component);
  }
  properties.add(std::make_unique<ReplicaAgreement>(world, *this), component);
}

}  // namespace ordeal::protocols::consensus
