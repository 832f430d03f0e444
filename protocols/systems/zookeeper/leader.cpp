// Implements the leader's side of Zab's three phases (Zab paper, section 4). A single fiber drives
// the phases. The handlers for follower requests block until that fiber has reached the matching
// phase.
#include <algorithm>

#include "protocols/systems/zookeeper/events.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

// Runs all three phases. Returns when this server stops leading.
void Server::lead() {
  role_ = Role::leader;
  leader_ = node_.id();
  must_step_down_ = false;
  joined_ = {{node_.id(), history_.promised()}};
  promised_.clear();
  acked_.clear();
  last_contact_.clear();
  last_ping_.clear();
  node_.take_role("prospective", history_.promised());
  changed_.notify_all();
  if (!discover() || !synchronise()) return;
  is_serving_ = true;
  node_.take_role("leader", epoch_);
  node_.emit(BecameLeader{epoch_});
  while (has_quorum_contact() && !must_step_down_) {
    expire_sessions();
    changed_.wait(options_.heartbeat, [&] { return must_step_down_; });
  }
}

// Phase 1, discovery: chooses an epoch greater than any promised by a quorum of servers, then waits
// for a quorum to promise not to follow an earlier epoch. Returns false on timeout or if the leader
// must step down.
bool Server::discover() {
  if (!wait_for_quorum_of(joined_)) return false;
  Epoch latest = 0;
  for (const auto& [server, promised] : joined_) latest = std::max(latest, promised);
  history_.promise(latest + 1);
  node_.emit(Promised{latest + 1});
  epoch_ = latest + 1;
  promised_ = {node_.id()};
  changed_.notify_all();
  return wait_for_quorum_of(promised_);
}

// Phase 2: waits until a quorum has stored our history, which commits all of it. A single server is
// a quorum by itself and gets no Ack, so our own acknowledgement is counted here.
bool Server::synchronise() {
  history_.adopt({epoch_, history_.last(), {}});
  acked_[node_.id()] = history_.last();
  count_acks();
  return wait_for_quorum_of(acked_);
}

bool Server::wait_for_quorum_of(const auto& servers) {
  const auto is_over = [&] { return must_step_down_ || servers.size() >= quorum(); };
  return changed_.wait(options_.election_timeout, is_over) && !must_step_down_;
}

// A follower may learn the election result before the winner does, so wait briefly for the election
// to end. A follower that has promised a later epoch can never follow this leader and would be left
// waiting for the next, so step down to force a new election.
NewEpoch Server::on(const FollowerInfo& info, sim::NodeId from) {
  changed_.wait(options_.heartbeat, [&] { return role_ != Role::looking; });
  if (role_ != Role::leader) return {};
  joined_[from] = info.promised;
  if (epoch_ != 0 && info.promised > epoch_) must_step_down_ = true;
  changed_.notify_all();
  changed_.wait([&] { return role_ != Role::leader || epoch_ != 0; });
  return {role_ == Role::leader ? epoch_ : 0};
}

// A leader elected by stale votes may be less up to date than a follower in its quorum. It must
// then step down in favor of another server.
NewLeader Server::on(const AckEpoch& ack, sim::NodeId from) {
  if (!leads(ack.epoch)) return {};
  const auto has_quorum = [&] { return history_.summary().epoch == ack.epoch; };
  if (!has_quorum()) {
    if (is_newer(ack.summary, history_.summary())) must_step_down_ = true;
    if (ack.is_new) promised_.insert(from);
    changed_.notify_all();
    changed_.wait([&] { return !leads(ack.epoch) || has_quorum(); });
    if (!leads(ack.epoch)) return {};
  }
  const Zxid after = history_.end(history_.position_of(ack.summary.last));
  return {ack.epoch, after, history_.after(after)};
}

// Phase 3, broadcast: a transaction is committed once a quorum has acknowledged it. The response is
// delayed until there is a new proposal or commit, or for at most one heartbeat interval.
Proposals Server::on(const Ack& ack, sim::NodeId from) {
  if (!leads(ack.epoch)) return {};
  last_contact_[from] = node_.clock().monotonic();
  acked_[from] = std::max(acked_[from], ack.last);
  count_acks();
  changed_.wait(options_.heartbeat, [&] {
    return !leads(ack.epoch) || history_.last() > ack.last || committed() > ack.committed;
  });
  if (!leads(ack.epoch)) return {};
  return {ack.epoch, history_.after(ack.last), committed()};
}

void Server::count_acks() {
  changed_.notify_all();
  if (acked_.size() < quorum()) return;
  std::vector<Zxid> ends;
  for (const auto& [server, end] : acked_) ends.push_back(end);
  std::ranges::sort(ends, std::greater());
  deliver(ends[quorum() - 1]);
}

bool Server::has_quorum_contact() const {
  const sim::Duration now = node_.clock().monotonic();
  const auto is_recent = [&](const auto& contact) {
    return now - contact.second < options_.election_timeout;
  };
  const auto others = std::ranges::count_if(last_contact_, is_recent);
  return static_cast<std::size_t>(others) + 1 >= quorum();
}

}  // namespace ordeal::protocols::zookeeper
