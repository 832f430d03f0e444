// Implements the recipes for group membership, barriers and watched values (Hunt et al. 2010,
// section 2.4). They run entirely in the client, as sequences of ordinary requests.
#include "protocols/systems/zookeeper/client.hpp"
#include "protocols/systems/zookeeper/events.hpp"

namespace ordeal::protocols::zookeeper {

Outcome ZooKeeperClient::run_recipe(const Operation& operation, sim::Duration deadline) {
  if (operation.name == "share") return acquire(operation, deadline);
  if (operation.name == "join") return outcome_of(join(operation, false, deadline));
  if (operation.name == "enter") return enter(operation, deadline);
  return read(operation, deadline);
}

// Joins a group by creating an ephemeral child of the group's znode, so the membership ends with
// the session.
Response ZooKeeperClient::join(const Operation& operation, bool is_shared, sim::Duration deadline) {
  start_pings();
  Request request = make_request(operation, Action::create_sequential);
  request.value = is_shared;
  const Response created = call_server(request, deadline);
  if (created.status == Status::ok) held_[operation.key] = *created.value;
  return created;
}

// Reads a znode and its children. A `watch` operation first waits until either has changed since
// this client's last read. As in ZooKeeper 3.8.0, a watch reports that a change occurred, but not
// how many.
Outcome ZooKeeperClient::read(const Operation& operation, sim::Duration deadline) {
  Request request = make_request(operation, Action::get);
  if (operation.name == "watch") request.watch_after = changes_seen_[operation.key];
  while (true) {
    const Response response = call_server(request, deadline);
    if (response.status != Status::ok) return Outcome::failed("timeout");
    if (request.watch_after && response.changes <= *request.watch_after) {
      client_.on_blocked();
      continue;
    }
    changes_seen_[operation.key] = response.changes;
    Outcome outcome = outcome_of(response);
    outcome.values = response.children;
    return outcome;
  }
}

// Enters a barrier and waits until `value` clients have entered. Counting the children is not
// enough: the last client to arrive sees them all, passes and leaves, after which a slow client
// counts one too few and waits forever. A client that finds the barrier full therefore marks it as
// open.
Outcome ZooKeeperClient::enter(const Operation& operation, sim::Duration deadline) {
  const Response created = join(operation, false, deadline);
  if (created.status != Status::ok) return outcome_of(created);
  Request get_request = make_request(operation, Action::get);
  while (true) {
    const Response barrier = call_server(get_request, deadline);
    if (barrier.status != Status::ok) return Outcome::in_doubt("timeout");
    const bool opens = !barrier.value && std::ssize(barrier.children) >= operation.value;
    if (opens && options_.rules.barrier_stays_open) {
      const Response opened = call_server(make_request(operation, Action::set), deadline);
      if (opened.status != Status::ok) return outcome_of(opened);
    }
    const bool passes = opens || barrier.value.has_value();
    machine_.emit(BarrierChecked{get_request.path, operation.value, last_seen_zxid_, passes});
    if (passes) return Outcome::ok();
    client_.on_blocked();
    get_request.watch_after = barrier.changes;
  }
}

}  // namespace ordeal::protocols::zookeeper
