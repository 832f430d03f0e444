// Processes client requests (Hunt et al. 2010, section 4). Any server serves reads from its local
// tree. Updates are forwarded to the leader, which orders them as transactions.
#include <algorithm>

#include "protocols/systems/zookeeper/events.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

// A client that has used another server may have seen a later zxid than this server has delivered.
// The server must catch up before responding, or the client would see the state go back in time.
Response Server::on(const Request& request, sim::NodeId) {
  if (!is_serving_) return {};
  Zxid needed = options_.rules.catch_up_to_client ? request.last_seen_zxid : Zxid{};
  if (request.action != Action::get || request.sync_first) {
    const std::optional<Zxid> assigned = submit(request);
    if (!assigned) return {};
    needed = std::max(needed, *assigned);
  } else if (committed() < needed) {
    node_.emit(BehindClient{request.path});
  }
  const sim::Duration response_timeout = options_.rpc_timeout;
  if (!progress_.wait(response_timeout, [&] { return committed() >= needed; })) return {};
  if (request.watch_after) {
    progress_.wait(response_timeout,
                   [&] { return tree_.changes(request.path) > *request.watch_after; });
  }
  const bool is_read = request.action == Action::get;
  Response response = is_read ? tree_.get(request.path) : tree_.response_to(request);
  response.last_seen_zxid = committed();
  return response;
}

std::optional<Zxid> Server::submit(const Request& request) {
  const Forward forward{request};
  if (leader_ == node_.id()) return on(forward, leader_).zxid;
  const auto assigned = node_.call(leader_, forward, options_.rpc_timeout);
  return assigned ? assigned->zxid : std::nullopt;
}

// ZooKeeper's sync only asks the leader for its last zxid, so a deposed leader can cause a stale
// read. Here a sync is proposed as a transaction, which a quorum must acknowledge.
ForwardReply Server::on(const Forward& forward, sim::NodeId) {
  if (role_ != Role::leader || !is_serving_) return {};
  const bool is_sync = forward.request.action == Action::get;
  if (is_sync && !options_.rules.sync_needs_quorum) return {history_.last()};
  return {propose(forward.request)};
}

// Proposes `request` (phase 3) and returns its zxid. Followers receive the proposal in the response
// to an `Ack`. Blocks until the proposal is on the leader's disk.
// REQUIRES: this server is the leader.
Zxid Server::propose(const Request& request) {
  const Epoch epoch = epoch_;
  const Zxid last = history_.last();
  const Zxid zxid = {epoch, last.epoch == epoch ? last.counter + 1 : 1};
  history_.append({{zxid, request}});
  changed_.notify_all();
  history_.sync();
  if (leads(epoch)) {
    acked_[node_.id()] = std::max(acked_[node_.id()], zxid);
    count_acks();
  }
  return zxid;
}

void Server::deliver(const Zxid& through) {
  const std::uint64_t first = delivered_ + 1;
  while (delivered_ < history_.size() && history_.end(delivered_ + 1) <= through) {
    tree_.apply(history_.at(++delivered_).request);
  }
  if (delivered_ < first) return;
  node_.emit(Delivered{first, delivered_});
  progress_.notify_all();
}

}  // namespace ordeal::protocols::zookeeper
