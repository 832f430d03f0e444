// Implements the recipes for group membership, barriers and watched values (Hunt et al. 2010,
// section 2.4). They run entirely in the client, as sequences of ordinary requests.
#include "protocols/coordination/client.hpp"
#include "protocols/coordination/facts.hpp"

namespace ordeal::protocols::coordination {

Outcome CoordinationClient::follow_recipe(const Operation& operation, sim::Duration deadline) {
  if (operation.word == "share") return acquire(operation, deadline);
  if (operation.word == "join") return ending_of(join(operation, false, deadline));
  if (operation.word == "enter") return enter(operation, deadline);
  return read(operation, deadline);
}

// Joins a group by creating an ephemeral child of the group's znode, so the membership ends with
// the session.
Answer CoordinationClient::join(const Operation& operation, bool is_shared,
                                sim::Duration deadline) {
  keep_session();
  Request request = about(operation, Action::queue);
  request.value = is_shared;
  const Answer made = ask(request, deadline);
  if (made.status == Status::ok) held_[operation.key] = *made.value;
  return made;
}

// Reads a znode and its children. A `watch` operation first waits until either has changed since
// this client's last read. As in ZooKeeper 3.8.0, a watch reports that a change occurred, but not
// how many.
Outcome CoordinationClient::read(const Operation& operation, sim::Duration deadline) {
  Request request = about(operation, Action::get);
  if (operation.word == "watch") request.watches = changes_seen_[operation.key];
  while (true) {
    const Answer answer = ask(request, deadline);
    if (answer.status != Status::ok) return Outcome::failed("timeout");
    if (request.watches && answer.changes <= *request.watches) {
      options_.on_blocked();
      continue;
    }
    changes_seen_[operation.key] = answer.changes;
    Outcome outcome = ending_of(answer);
    outcome.values = answer.queue;
    return outcome;
  }
}

// Enters a barrier and waits until `value` clients have entered. Counting the children is not
// enough: the last client to arrive sees them all, passes and leaves, after which a slow client
// counts one too few and waits forever. A client that finds the barrier full therefore marks it as
// open.
Outcome CoordinationClient::enter(const Operation& operation, sim::Duration deadline) {
  const Answer made = join(operation, false, deadline);
  if (made.status != Status::ok) return ending_of(made);
  Request look = about(operation, Action::get);
  while (true) {
    const Answer barrier = ask(look, deadline);
    if (barrier.status != Status::ok) return Outcome::in_doubt("timeout");
    const bool opens = !barrier.value && std::ssize(barrier.queue) >= operation.value;
    if (opens && settings_.rules.barrier_stays_open) {
      const Answer opened = ask(about(operation, Action::set), deadline);
      if (opened.status != Status::ok) return ending_of(opened);
    }
    const bool passes = opens || barrier.value.has_value();
    machine_.note(AtBarrier{look.path, operation.value, seen_, passes});
    if (passes) return Outcome::ok();
    options_.on_blocked();
    look.watches = barrier.changes;
  }
}

}  // namespace ordeal::protocols::coordination
