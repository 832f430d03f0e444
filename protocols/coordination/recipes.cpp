// Groups, barriers and watched values (Hunt and others 2010, section 2.4). Servers know none of
// them: each is a few requests of a client.
#include "protocols/coordination/client.hpp"
#include "protocols/coordination/facts.hpp"

namespace ordeal::protocols::coordination {

Outcome CoordinationClient::follow_recipe(const Operation& operation, sim::Duration deadline) {
  if (operation.word == "share") return acquire(operation, deadline);
  if (operation.word == "join") return ending_of(join(operation, false, deadline));
  if (operation.word == "enter") return enter(operation, deadline);
  return read(operation, deadline);
}

// A member is an ephemeral znode under that of its group, so it leaves when its session ends.
Answer CoordinationClient::join(const Operation& operation, bool is_shared,
                                sim::Duration deadline) {
  keep_session();
  Request request = about(operation, Action::queue);
  request.value = is_shared;
  const Answer made = ask(request, deadline);
  if (made.status == Status::ok) held_[operation.key] = *made.value;
  return made;
}

// A watch ends when the znode or its members have changed since this client last read them. It
// tells that they have, and not how often (ZooKeeper 3.8.0).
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

// Waits until `value` clients have entered. Trap: the last one sees them all, passes and leaves.
// A slow one looks only then, counts one too few, and waits for ever.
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
