// Implements phase 0, fast leader election. Each server votes for the candidate with the most
// up-to-date history that it has heard of, and switches its vote when it learns of a better
// candidate. A candidate with a quorum of votes becomes the prospective leader, and so does not
// need to fetch history from its followers. The election may choose the wrong server; phase 1
// detects that.
#include <algorithm>

#include "protocols/systems/zookeeper/events.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

Server::Server(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      history_(node, options.rules),
      changed_(node),
      progress_(node) {
  for (const sim::NodeId server : options_.servers) {
    if (server != node_.id()) others_.push_back(server);
  }
}

void Server::start() {
  node_.spawn("serve", [this] {
    while (true) {
      const sim::NodeId leader = elect();
      leader == node_.id() ? lead() : follow(leader);
    }
  });
}

void Server::become_looking() {
  role_ = Role::looking;
  epoch_ = 0;
  is_serving_ = false;
  node_.take_role("looking", history_.promised());
  changed_.notify_all();
}

// Blocks until a leader is elected, and returns it. A vote must describe the history on disk, and a
// former leader may have proposals that are not synced yet. If it voted with those, it could win
// the election with a history that a crash then takes away.
sim::NodeId Server::elect() {
  become_looking();
  votes_.clear();
  history_.sync();
  vote_ = {vote_.round + 1, history_.summary(), node_.id(), false};
  votes_ = {{node_.id(), vote_}};
  node_.emit(HistoryReported{vote_.summary});
  while (true) {
    broadcast_vote();
    const auto is_decided = [&] { return vote_.leads || supporters() >= quorum(); };
    if (changed_.wait(options_.heartbeat, is_decided)) return vote_.candidate;
  }
}

void Server::broadcast_vote() {
  for (const sim::NodeId server : others_) node_.send(server, vote_);
}

std::size_t Server::supporters() const {
  const auto agrees = [&](const auto& vote) { return vote.second.candidate == vote_.candidate; };
  return static_cast<std::size_t>(std::ranges::count_if(votes_, agrees));
}

void Server::on(const Vote& vote, sim::NodeId from) {
  if (role_ == Role::leader && !vote.leads) {
    node_.send(from, Vote{vote.round, history_.summary(), node_.id(), true});
  }
  if (role_ != Role::looking || votes_.empty()) return;
  if (vote.leads) {
    vote_ = vote;
  } else if (vote.round < vote_.round) {
    return node_.send(from, vote_);  // the vote was delayed, or its sender is in an old round
  } else {
    // Without election rounds, votes for a crashed server would circulate forever.
    const bool is_new_round = vote.round > vote_.round;
    if (is_new_round) {
      vote_ = {vote.round, history_.summary(), node_.id(), false};
      votes_.clear();
    }
    const bool switches_vote = is_better(vote, vote_);
    if (switches_vote) vote_ = vote;
    votes_[node_.id()] = vote_;
    votes_[from] = vote;
    if (switches_vote || is_new_round) broadcast_vote();
  }
  changed_.notify_all();
}

// Returns true if history `a` is more up to date than `b`. Epochs are compared first: a transaction
// that the leader of a later epoch did not have is obsolete, however long the older history is.
bool Server::is_newer(const HistorySummary& a, const HistorySummary& b) const {
  return options_.rules.compare_epoch_first ? a > b : a.last.counter > b.last.counter;
}

// Returns true if `a` names a better candidate than `b`. Ties are broken by server id.
bool Server::is_better(const Vote& a, const Vote& b) const {
  if (is_newer(a.summary, b.summary)) return true;
  return !is_newer(b.summary, a.summary) && a.candidate > b.candidate;
}

}  // namespace ordeal::protocols::zookeeper
