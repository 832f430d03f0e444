// A lock without a herd (Hunt and others 2010, section 2.4): who wants it makes a sequential,
// ephemeral znode, and has it when no smaller number is left. Until then it watches the next
// smaller one only, so that nobody else wakes when the lock is given back. The number is its
// fencing token. A reader waits for writers only. An election is a lock that its winner keeps.
#include <algorithm>

#include "protocols/coordination/client.hpp"
#include "protocols/coordination/facts.hpp"

namespace ordeal::protocols::coordination {

Outcome CoordinationClient::acquire(const Operation& operation, sim::Duration deadline) {
  const bool is_shared = operation.word == "share";
  const Answer made = join(operation, is_shared, deadline);
  if (made.status != Status::ok) return ending_of(made);
  const std::int64_t number = *made.value;
  const Request look = about(operation, Action::get);
  while (true) {
    const Answer lock = ask(look, deadline);
    if (lock.status != Status::ok) return abandon(operation);
    if (std::ranges::count(lock.queue, number) == 0)
      return Outcome::refused("the session has ended");
    const std::int64_t before = next_in_the_way(lock, number, is_shared);
    if (before == 0) break;
    options_.on_blocked();
    // Trap: whoever was before may have given up, and not given back: somebody else has the lock.
    Request watch = look;
    watch.path += "/" + std::to_string(before);
    watch.watches = 1;  // it was made, and the next change is its end
    const Answer seen = ask(watch, deadline);
    if (seen.status != Status::ok) return abandon(operation);
    if (!seen.value && !settings_.rules.waiter_looks_again) break;
  }
  machine_.note(Locked{look.path, number, is_shared});
  return Outcome::ok(number);
}

// Deletes the znode of an acquire that timed out. Left to expire with its session, it would make
// the next waiters time out and leave their znodes too, and the lock would never be granted again.
Outcome CoordinationClient::abandon(const Operation& operation) {
  release(operation, machine_.clock().monotonic() + settings_.answer_timeout);
  return Outcome::in_doubt("timeout");
}

// Returns 0 if nobody is. Trap: the reader just before us may be waiting for a writer itself.
std::int64_t CoordinationClient::next_in_the_way(const Answer& lock, std::int64_t number,
                                                 bool is_shared) const {
  std::int64_t before = 0;
  for (const std::int64_t other : lock.queue) {
    if (other >= number) break;
    const bool both_read = is_shared && std::ranges::count(lock.shared, other) != 0;
    if (!both_read) before = other;
    if (both_read && !settings_.rules.reader_minds_all_writers) before = 0;
  }
  return before;
}

// Trap: a client that was paused does not know that its session has ended and somebody else has the
// lock. What the lock guards has to know.
Outcome CoordinationClient::write_guarded(const Operation& operation) {
  const WriteFile write{operation.key, operation.expected, operation.value};
  const auto written = machine_.call(settings_.files, write, options_.timeout);
  if (!written) return Outcome::in_doubt("timeout");
  return written->is_let_in ? Outcome::ok() : Outcome::refused("fenced off");
}

// Whoever does not know whether it was given back lets the session end.
Outcome CoordinationClient::release(const Operation& operation, sim::Duration deadline) {
  Request request = about(operation, Action::remove);
  request.path += "/" + std::to_string(held_[operation.key]);
  return ending_of(ask(request, deadline));
}

// Pings go to all servers, so it does not matter who leads. They end with the client, and then the
// session does, too.
void CoordinationClient::keep_session() {
  if (is_kept_) return;
  is_kept_ = std::make_shared<bool>(true);
  machine_.spawn("ping", [&machine = machine_, servers = settings_.servers, kept = is_kept_,
                          ping = Ping{session_}, pause = settings_.session_timeout / 4] {
    while (*kept) {
      for (const sim::NodeId server : servers) machine.send(server, ping);
      machine.sleep(pause);
    }
  });
}

void CoordinationClient::end_session() {
  if (is_kept_) *is_kept_ = false;
  is_kept_.reset();
  session_ += kSessions;
}

}  // namespace ordeal::protocols::coordination
