#include "protocols/systems/zookeeper/client.hpp"

#include <algorithm>

#include "sim/world.hpp"

namespace ordeal::protocols::zookeeper {

Outcome ZooKeeperClient::perform(const Operation& operation) {
  const sim::Duration deadline = machine_.clock().monotonic() + client_.timeout;
  const sim::Node* through = machine_.world().find(operation.through);
  pinned_server_ = through != nullptr ? through->id() : sim::kNoNode;
  switch (operation.function) {
    case Function::read:
      return read(operation, deadline);
    case Function::other:
      return run_recipe(operation, deadline);
    case Function::cas:
      return compare_and_set(operation, deadline);
    case Function::acquire:
      return acquire(operation, deadline);
    case Function::release:
      return release(operation, deadline);
    case Function::remove: {
      const Response response = call_server(make_request(operation, Action::remove), deadline);
      return response.status == Status::no_node ? Outcome::ok() : outcome_of(response);
    }
    default:
      if (operation.expected != 0) return write_fenced(operation);
      return outcome_of(call_server(make_request(operation, Action::set), deadline));
  }
}

// ZooKeeper's conditional update compares versions rather than values, so this first reads the
// value and its version. The two comparisons are equivalent because no value is written twice.
Outcome ZooKeeperClient::compare_and_set(const Operation& operation, sim::Duration deadline) {
  const Response found = call_server(make_request(operation, Action::get), deadline);
  if (found.status != Status::ok) return Outcome::failed("timeout");
  if (found.value != operation.expected) return Outcome::refused("not the expected value");
  Request request = make_request(operation, Action::set);
  request.version = found.version;
  return outcome_of(call_server(request, deadline));
}

Request ZooKeeperClient::make_request(const Operation& operation, Action action) const {
  Request request;
  request.action = action;
  request.path = "/" + operation.key;
  request.value = operation.value;
  request.sync_first = action == Action::get && options_.reads_sync;
  return request;
}

Response ZooKeeperClient::call_server(Request request, sim::Duration deadline) {
  static constexpr sim::Duration kRetryDelay = std::chrono::milliseconds(10);
  // Allow time for the server to forward the request to the leader.
  const sim::Duration response_timeout = 3 * options_.rpc_timeout;
  request.session = session_;
  request.xid = ++xid_;
  request.last_seen_zxid = last_seen_zxid_;
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return {};
    server_ = pinned_server_ != sim::kNoNode ? pinned_server_ : options_.servers[target_];
    const auto response = machine_.call(server_, request, std::min(left, response_timeout));
    if (response && response->status != Status::not_served) {
      last_seen_zxid_ = std::max(last_seen_zxid_, response->last_seen_zxid);
      if (response->status == Status::session_ended) end_session();
      return *response;
    }
    if (!response && !client_.retries) return {};
    target_ = (target_ + 1) % options_.servers.size();
    if (response) machine_.sleep(kRetryDelay);
  }
}

Outcome ZooKeeperClient::outcome_of(const Response& response) const {
  switch (response.status) {
    case Status::ok:
      break;
    case Status::not_served:
      return Outcome::in_doubt("timeout");
    case Status::bad_version:
      return Outcome::refused("not the expected version");
    default:
      return Outcome::refused("the session has ended");
  }
  Outcome outcome = Outcome::ok(response.value);
  outcome.served_by = machine_.world().node(server_).name() + ", zxid " +
                      std::to_string(last_seen_zxid_.epoch) + "." +
                      std::to_string(last_seen_zxid_.counter);
  return outcome;
}

}  // namespace ordeal::protocols::zookeeper
