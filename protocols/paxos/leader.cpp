// Implements leader election (Lamport 2001, sections 2.4 and 3). The leader, or distinguished
// proposer, runs phase 1 once and then needs only phase 2 for each command. A unique leader matters
// only for progress: two leaders preempt each other but cannot violate safety.
#include <algorithm>

#include "protocols/paxos/facts.hpp"
#include "protocols/paxos/paxos.hpp"

namespace ordeal::protocols::paxos {

Paxos::Paxos(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      acceptor_(node, options.rules),
      learner_(node, options.rules),
      lease_(node, options.rules, options.lease, options.accept_quorum),
      highest_number_(acceptor_.promised().number),
      progress_(node) {
  for (const sim::NodeId server : options_.servers) {
    if (server != node_.id()) others_.push_back(server);
  }
}

void Paxos::start() {
  node_.take_role("acceptor", highest_number_);
  restart_leader_timer();
}

void Paxos::become_acceptor() {
  role_ = Role::acceptor;
  node_.take_role("acceptor", highest_number_);
  progress_.notify_all();
}

void Paxos::become_proposer() {
  role_ = Role::proposer;
  leader_.reset();
  ballot_ = {++highest_number_, options_.rules.ballot_is_own ? node_.id() : sim::NodeId{}};
  node_.take_role("proposer", ballot_.number);
}

void Paxos::become_leader(const std::vector<Decree>& unfinished) {
  role_ = Role::leader;
  leader_ = node_.id();
  unfinished_through_ = unfinished.empty() ? learner_.applied() : unfinished.back().instance;
  next_instance_ = unfinished_through_ + 1;
  lease_.begin();
  const auto is_no_op = [](const Decree& decree) { return !decree.command; };
  const auto filled = std::ranges::count_if(unfinished, is_no_op);
  node_.take_role("leader", ballot_.number);
  node_.note(Led{ballot_, unfinished.size(), static_cast<std::uint64_t>(filled)});
  progress_.notify_all();
  if (!unfinished.empty()) {
    node_.spawn("finish", [this, unfinished, ballot = ballot_] { propose(ballot, unfinished); });
  }
  for (const sim::NodeId server : others_) {
    node_.spawn("inform", [this, server, ballot = ballot_] { inform(server, ballot); });
  }
}

// Records that some server has started or promised `ballot`. Steps down if it is higher than ours.
void Paxos::hear_of(const Ballot& ballot) {
  highest_number_ = std::max(highest_number_, ballot.number);
  if (role_ == Role::acceptor || ballot <= ballot_) return;
  node_.note(Outranked{ballot});
  become_acceptor();
}

void Paxos::hear_from(sim::NodeId proposer) {
  leader_ = proposer;
  heard_at_ = node_.clock().monotonic();
}

Promise Paxos::on(const Prepare& request, sim::NodeId from) {
  if (!lease_.allows(from)) return {};
  hear_of(request.ballot);
  const Promise promise = acceptor_.on(request);
  if (promise.promised == request.ballot) hear_from(from);
  return promise;
}

Accepted Paxos::on(const Accept& request, sim::NodeId from) {
  hear_of(request.ballot);
  const Accepted answer = acceptor_.on(request);
  if (answer.promised == request.ballot) hear_from(from);
  return answer;
}

// Sends `server` periodic heartbeats that carry the chosen commands it lacks and renew the lease.
// Runs in one fiber per server while we lead `ballot`.
void Paxos::inform(sim::NodeId server, const Ballot& ballot) {
  Instance next = learner_.applied() + 1;
  while (leads(ballot)) {
    const sim::Duration asked_at = node_.clock().monotonic();
    const Learn news{ballot, learner_.applied_from(next)};
    const auto reply = node_.call(server, news, options_.round_timeout);
    if (!leads(ballot)) return;
    if (!reply) continue;
    if (reply->promised > ballot) return hear_of(reply->promised);
    next = reply->through + 1;
    lease_.on_granted(server, asked_at);
    node_.sleep(options_.heartbeat);
  }
}

// Learns the chosen commands regardless of the sender's ballot, since a chosen value never changes.
// Recognizes the sender as leader only if no higher ballot has been promised.
Learned Paxos::on(const Learn& news, sim::NodeId from) {
  learner_.learn(news.chosen);
  progress_.notify_all();
  hear_of(news.ballot);
  if (news.ballot >= acceptor_.promised()) {
    hear_from(from);
    lease_.grant(from);
  }
  return {acceptor_.promised(), learner_.applied()};
}

void Paxos::restart_leader_timer() {
  heard_at_ = node_.clock().monotonic();
  leader_timeout_ = node_.draw("leader_timeout", options_.leader_timeout);
  wait_for_leader(leader_timeout_);
}

void Paxos::wait_for_leader(sim::Duration span) {
  node_.after(span, [this] { on_leader_timeout(); });
}

// Starts phase 1 if the timeout has really elapsed. Messages from the leader only update
// `heard_at_`, because resetting a timer for each would cost more than the message itself.
void Paxos::on_leader_timeout() {
  const sim::Duration left = heard_at_ + leader_timeout_ - node_.clock().monotonic();
  if (role_ == Role::acceptor && left > sim::Duration::zero()) return wait_for_leader(left);
  restart_leader_timer();
  if (role_ == Role::acceptor && lease_.allows(node_.id())) prepare();
}

}  // namespace ordeal::protocols::paxos
