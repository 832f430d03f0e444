// Implements locks without the herd effect, and read/write locks (Hunt et al. 2010, section 2.4). A
// client creates a sequential ephemeral znode and holds the lock once no znode with a lower
// sequence number remains. Until then it watches only its predecessor, so a release does not wake
// the other waiters. The sequence number serves as the fencing token. A reader waits only for
// writers. Leader election uses the same recipe, with a winner that never releases the lock.
#include <algorithm>

#include "protocols/lib/fenced_files.hpp"
#include "protocols/systems/zookeeper/client.hpp"
#include "protocols/systems/zookeeper/events.hpp"

namespace ordeal::protocols::zookeeper {

Outcome ZooKeeperClient::acquire(const Operation& operation, sim::Duration deadline) {
  const bool is_shared = operation.name == "share";
  const Response created = join(operation, is_shared, deadline);
  if (created.status != Status::ok) return outcome_of(created);
  const std::int64_t number = *created.value;
  const Request get_request = make_request(operation, Action::get);
  while (true) {
    const Response lock = call_server(get_request, deadline);
    if (lock.status != Status::ok) return abandon(operation);
    if (std::ranges::count(lock.children, number) == 0)
      return Outcome::refused("the session has ended");
    const std::int64_t before = blocking_predecessor(lock, number, is_shared);
    if (before == 0) break;
    client_.on_blocked();
    // Check again after the predecessor is deleted: it may have abandoned its request without ever
    // holding the lock, in which case another client still holds it.
    Request watch = get_request;
    watch.path += "/" + std::to_string(before);
    watch.watch_after = 1;  // change 1 was its creation; the next is its deletion
    const Response predecessor = call_server(watch, deadline);
    if (predecessor.status != Status::ok) return abandon(operation);
    if (!predecessor.value && !options_.rules.recheck_lock_queue) break;
  }
  machine_.emit(LockAcquired{get_request.path, number, is_shared});
  return Outcome::ok(number);
}

// Deletes the znode of an acquire that timed out. Left to expire with its session, it would make
// the next waiters time out and leave their znodes too, and the lock would never be granted again.
Outcome ZooKeeperClient::abandon(const Operation& operation) {
  release(operation, machine_.clock().monotonic() + options_.rpc_timeout);
  return Outcome::in_doubt("timeout");
}

// Returns the sequence number of the closest earlier znode that conflicts with ours, or 0 if there
// is none. A reader must look past an earlier reader, which may itself be waiting for a writer.
std::int64_t ZooKeeperClient::blocking_predecessor(const Response& lock, std::int64_t number,
                                                   bool is_shared) const {
  std::int64_t before = 0;
  for (const std::int64_t other : lock.children) {
    if (other >= number) break;
    const bool both_read = is_shared && std::ranges::count(lock.readers, other) != 0;
    if (!both_read) before = other;
    if (both_read && !options_.rules.reader_waits_for_all_writers) before = 0;
  }
  return before;
}

// Writes to the protected storage with a fencing token. A paused client cannot know that its
// session has expired and that another client holds the lock, so the storage must check the token.
Outcome ZooKeeperClient::write_fenced(const Operation& operation) {
  return fenced_files::write(machine_, {options_.files},
                             {operation.key, operation.expected, operation.value}, client_.timeout);
}

// Deletes the lock znode. If the outcome is unknown, the client falls back on session expiry to
// release the lock.
Outcome ZooKeeperClient::release(const Operation& operation, sim::Duration deadline) {
  Request request = make_request(operation, Action::remove);
  request.path += "/" + std::to_string(held_[operation.key]);
  return outcome_of(call_server(request, deadline));
}

// Starts a fiber that keeps the session alive, unless one is running. It pings every server, so it
// need not know the leader. The pings stop when the client is destroyed, and the session then
// expires.
void ZooKeeperClient::start_pings() {
  if (is_pinging_) return;
  is_pinging_ = std::make_shared<bool>(true);
  machine_.spawn("ping", [&machine = machine_, servers = options_.servers, is_pinging = is_pinging_,
                          ping = Ping{session_}, pause = options_.session_timeout / 4] {
    while (*is_pinging) {
      for (const sim::NodeId server : servers) machine.send(server, ping);
      machine.sleep(pause);
    }
  });
}

void ZooKeeperClient::end_session() {
  if (is_pinging_) *is_pinging_ = false;
  is_pinging_.reset();
  session_ += kSessionIdStride;
}

}  // namespace ordeal::protocols::zookeeper
