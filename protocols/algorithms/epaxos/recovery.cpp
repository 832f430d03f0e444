// Finishes the instances that their command leaders did not (Explicit Prepare; Moraru et al. 2013,
// figure 3), and retransmits lost commits.
#include "protocols/algorithms/epaxos/replica.hpp"

namespace ordeal::protocols::epaxos {
namespace {

// Returns the number of instances of `row` that a pass may recover, given the indices that the last
// pass `tried`. Failed rounds shrink the window, because they may have timed out behind each
// other's messages. Pitfall: a return to the initial size after one commit renews the overload.
std::size_t recovery_window(const std::deque<Instance>& row,
                            const std::vector<std::uint64_t>& tried) {
  constexpr std::size_t kInitial = 16;
  constexpr std::size_t kGrowthPerCommit = 4;
  if (tried.empty()) return kInitial;
  const auto commits = static_cast<std::size_t>(std::ranges::count_if(
      tried, [&](std::uint64_t i) { return row[i].phase == Phase::committed; }));
  return (tried.size() + 1) / 2 + kGrowthPerCommit * commits;
}

}  // namespace

// Recovers the oldest instances that have been known for a whole timeout and are still not
// committed. A replica that seems cut off from a majority tries only the first of each row.
void Replica::start() {
  execute_committed();
  Frontier known(options_.replicas.size());
  std::vector<std::vector<std::uint64_t>> tried(known.size());
  while (true) {
    const bool is_connected = heard_from_.size() + 1 >= options_.majority();
    if (is_connected) heard_from_.clear();
    for (std::size_t row = 0; row < known.size(); ++row) {
      const std::size_t window = is_connected ? recovery_window(acceptor_.row(row), tried[row]) : 1;
      tried[row].clear();
      for (std::uint64_t i = executor_.committed()[row]; i < known[row]; ++i) {
        if (acceptor_.row(row)[i].phase == Phase::committed) continue;
        const InstanceId id{options_.replicas[row], i + 1};
        node_.spawn("recover", [this, id] { recover(id); });
        tried[row].push_back(i);
        if (tried[row].size() == window) break;
      }
      known[row] = acceptor_.row(row).size();
    }
    for (const sim::NodeId peer : peers_) node_.send(peer, Status{executor_.committed()});
    node_.sleep(node_.draw("recovery_timeout", options_.recovery_timeout));
  }
}

// Retries once without a pause. Otherwise a replica that can send but not receive could raise the
// ballot between any two attempts.
void Replica::recover(InstanceId id) {
  if (const std::optional<Ballot> higher = recover_above(id, 0)) recover_above(id, *higher);
}

// Runs a new ballot above `seen`. If its Prepare is refused, returns the ballot that preempted it.
std::optional<Ballot> Replica::recover_above(InstanceId id, Ballot seen) {
  const std::size_t count = options_.replicas.size();
  seen = std::max(seen, acceptor_.row(options_.row_of(id.leader))[id.number - 1].promised);
  const Prepare prepare{id, (seen / count + 1) * count + own_row_};
  // Pitfall: sync before sending, or the ballot could be used again after a crash.
  const PrepareReply own = acceptor_.on(prepare);
  if (own.instance.phase == Phase::committed) return std::nullopt;
  const auto round = call_all(node_, peers_, prepare, options_.round_timeout);
  round->add(node_.id(), own);
  if (!round->wait_for(options_.majority())) return std::nullopt;
  for (const auto& [from, reply] : round->responses()) {
    if (reply.instance.phase == Phase::committed) {
      on(Commit{id, reply.instance.proposal}, from);
      return std::nullopt;
    }
    seen = std::max(seen, reply.instance.promised);
  }
  if (seen > prepare.ballot) return seen;
  run_accept_phase({id, prepare.ballot, safe_proposal(*round)});
  return std::nullopt;
}

// Returns the proposal for a ballot that a majority of M replicas has promised.
//
// Agreement: an accepted proposal is treated as in Paxos. After a commit on the fast path, either
// the command leader is among the M and has accepted the proposal, or at least M - 1 of them cast
// fast votes, since a fast quorum omits only one replica. All fast votes are equal.
//
// Order: of two interfering requests, one must depend on the other. This holds if the dependencies
// of each were collected from a majority, and M - 1 fast votes with the command leader are one. A
// no-op interferes with nothing. With a smaller fast quorum, this step of the argument fails.
Proposal Replica::safe_proposal(const Round<Prepare>& promises) const {
  const Instance* latest = nullptr;
  Proposal fast;
  std::size_t fast_votes = 0;
  for (const auto& response : promises.responses()) {
    const Instance& instance = response.reply.instance;
    if (instance.phase == Phase::accepted) {
      if (latest == nullptr || instance.accepted_in > latest->accepted_in) latest = &instance;
    } else if (instance.is_fast_vote && options_.rules.recovery_keeps_fast_path) {
      fast = instance.proposal;
      ++fast_votes;
    }
  }
  if (latest != nullptr) return latest->proposal;
  return fast_votes + 1 >= options_.majority() ? fast : Proposal{};
}

void Replica::on(const Status& message, sim::NodeId from) {
  heard_from_.insert(from);
  Transfer transfer;
  for (std::size_t row = 0; row < options_.replicas.size(); ++row) {
    for (std::uint64_t i = message.committed[row]; i < executor_.committed()[row]; ++i) {
      transfer.commits.push_back({{options_.replicas[row], i + 1}, acceptor_.row(row)[i].proposal});
    }
  }
  if (!transfer.commits.empty()) node_.send(from, std::move(transfer));
}

void Replica::on(const Transfer& message, sim::NodeId) {
  for (const Commit& commit : message.commits) acceptor_.commit(commit);
  execute_committed();
}

}  // namespace ordeal::protocols::epaxos
