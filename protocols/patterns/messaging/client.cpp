#include "protocols/patterns/messaging/client.hpp"

namespace ordeal::protocols::messaging {

Outcome Producer::perform(const Operation& operation) {
  const bool is_read = operation.function == Function::read;
  std::optional<sim::NodeId> through;
  if (const sim::Node* node = machine_.world().find(operation.through)) through = node->id();
  if (through && std::ranges::count(options_.consumers, *through) == 0)
    return Outcome::failed("`through` must name a consumer");
  if (through && !is_read && !options_.is_direct)
    return Outcome::failed(
        "a message can be sent `through` a consumer only with transport: direct");
  if (!is_read) return publish(operation, through);
  Outcome outcome = read(operation.key, through.value_or(options_.consumers.front()));
  // The database replies, but with the state of the named consumer.
  if (outcome.type == OutcomeType::ok) outcome.served_by = operation.through;
  return outcome;
}

Outcome Producer::publish(const Operation& operation, std::optional<sim::NodeId> through) {
  const std::string id =
      machine_.name() + '-' + std::to_string(process_) + '-' + std::to_string(++sequence_);
  Message message = sealed({id, operation.function, operation.key, operation.value});
  machine_.emit(Progress{Stage::sent, message});
  std::optional<Confirm> reply;
  int attempts = 0;
  const bool is_confirmed = retry([&](sim::Duration timeout) {
    if (++attempts > 1 && !options_.rules.retry_keeps_id) {
      message.id = id + '+' + std::to_string(attempts);
      message = sealed(message);
    }
    const sim::NodeId consumer = options_.consumers[target_ % options_.consumers.size()];
    const sim::NodeId to = options_.is_direct ? through.value_or(consumer) : options_.broker;
    reply = machine_.call(to, Publish{message}, timeout);
    if (reply && is_accepted(reply->status)) return true;
    ++target_;
    return false;
  });
  // Even after a rejection, another copy of the request may be accepted.
  if (!is_confirmed)
    return Outcome::in_doubt(reply ? boost::describe::enum_to_string(reply->status, "")
                                   : "timeout");
  machine_.emit(Progress{Stage::confirmed, message});
  return Outcome::ok();
}

Outcome Producer::read(const std::string& key, sim::NodeId consumer) {
  std::optional<Message> state;
  retry([&](sim::Duration timeout) {
    const auto row = machine_.call(options_.database, Query{consumer, key}, timeout);
    if (row) state = verified(machine_, options_, row->state);
    return state.has_value();
  });
  if (!state) return Outcome::failed("timeout");
  return state->function == Function::remove ? Outcome::ok() : Outcome::ok(state->value);
}

// Calls `attempt` until it returns true or the client's timeout ends; only once without retries.
bool Producer::retry(const std::function<bool(sim::Duration)>& attempt) {
  if (!client_.retries) return attempt(client_.timeout);
  start_timeout();
  while (has_time()) {
    if (attempt(std::min(time_left(), options_.request_timeout))) return true;
    if (time_left() <= kBackoff) break;
    machine_.sleep(kBackoff);
  }
  return false;
}

}  // namespace ordeal::protocols::messaging
