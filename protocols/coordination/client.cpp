#include "protocols/coordination/client.hpp"

#include <algorithm>

#include "sim/world.hpp"

namespace ordeal::protocols::coordination {

CoordinationClient::CoordinationClient(sim::Node& machine, int process, const Options& settings,
                                       const ClientOptions& options)
    : machine_(machine),
      settings_(settings),
      options_(options),
      target_(static_cast<std::size_t>(process) % settings.servers.size()),
      session_(static_cast<std::uint64_t>(process) + 1) {}

Outcome CoordinationClient::perform(const Operation& operation) {
  const sim::Duration deadline = machine_.clock().monotonic() + options_.timeout;
  const sim::Node* through = machine_.world().find(operation.through);
  through_ = through != nullptr ? through->id() : sim::kNoNode;
  switch (operation.function) {
    case Function::read:
      return read(operation, deadline);
    case Function::other:
      return follow_recipe(operation, deadline);
    case Function::cas:
      return compare_and_set(operation, deadline);
    case Function::acquire:
      return acquire(operation, deadline);
    case Function::release:
      return release(operation, deadline);
    case Function::remove: {
      const Answer answer = ask(about(operation, Action::remove), deadline);
      return answer.status == Status::no_node ? Outcome::ok() : ending_of(answer);
    }
    default:
      if (operation.expected != 0) return write_guarded(operation);
      return ending_of(ask(about(operation, Action::set), deadline));
  }
}

// ZooKeeper's conditional update compares versions rather than values, so this first reads the
// value and its version. The two comparisons are equivalent because no value is written twice.
Outcome CoordinationClient::compare_and_set(const Operation& operation, sim::Duration deadline) {
  const Answer found = ask(about(operation, Action::get), deadline);
  if (found.status != Status::ok) return Outcome::failed("timeout");
  if (found.value != operation.expected) return Outcome::refused("not the expected value");
  Request request = about(operation, Action::set);
  request.version = found.version;
  return ending_of(ask(request, deadline));
}

Request CoordinationClient::about(const Operation& operation, Action action) const {
  Request request;
  request.action = action;
  request.path = "/" + operation.key;
  request.value = operation.value;
  request.syncs = action == Action::get && settings_.reads_sync;
  return request;
}

Answer CoordinationClient::ask(Request request, sim::Duration deadline) {
  static constexpr sim::Duration kRetreat = std::chrono::milliseconds(10);
  // Allow time for the server to forward the request to the leader.
  const sim::Duration response_timeout = 3 * settings_.answer_timeout;
  request.session = session_;
  request.xid = ++xid_;
  request.seen = seen_;
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return {};
    server_ = through_ != sim::kNoNode ? through_ : settings_.servers[target_];
    const auto answer = machine_.call(server_, request, std::min(left, response_timeout));
    if (answer && answer->status != Status::not_served) {
      seen_ = std::max(seen_, answer->seen);
      if (answer->status == Status::session_ended) end_session();
      return *answer;
    }
    if (!answer && !options_.retries) return {};
    target_ = (target_ + 1) % settings_.servers.size();
    if (answer) machine_.sleep(kRetreat);
  }
}

Outcome CoordinationClient::ending_of(const Answer& answer) const {
  switch (answer.status) {
    case Status::ok:
      break;
    case Status::not_served:
      return Outcome::in_doubt("timeout");
    case Status::bad_version:
      return Outcome::refused("not the expected version");
    default:
      return Outcome::refused("the session has ended");
  }
  Outcome outcome = Outcome::ok(answer.value);
  outcome.served_by = machine_.world().node(server_).name() + ", which knew all up to " +
                      std::to_string(seen_.epoch) + "." + std::to_string(seen_.counter);
  return outcome;
}

}  // namespace ordeal::protocols::coordination
