#include "tools/course/checks/message_properties.hpp"

#include <algorithm>

#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {

MessageProperties::MessageProperties(const protocols::Cluster& cluster, ExecState& state,
                                     sim::Duration recovery_max)
    : WorldProperties(cluster.world), cluster_(cluster), recovery_max_(recovery_max) {
  state.on_message = [this](sim::Node& node, const std::string& peer, const Json& body,
                            bool is_sent) {
    const ObservedMessage message{node.name(), peer, body, is_sent};
    on_message(message);
    match_request(message);
  };
}

bool MessageProperties::is_server(const std::string& name) const {
  const sim::Node* node = world_.find(name);
  return node != nullptr && std::ranges::contains(cluster_.nodes, node->id());
}

void MessageProperties::match_request(const ObservedMessage& message) {
  const auto id = integer_field(message.body, message.is_sent ? "in_reply_to" : "msg_id");
  if (!id || is_server(message.peer)) return;
  if (!message.is_sent) {
    const auto key = integer_field(message.body, "key");
    if (!key || (message.body["type"] != "read" && message.body["type"] != "write" &&
                 message.body["type"] != "cas")) {
      return;
    }
    const bool is_new = requests_.try_emplace({message.peer, *id}, message.body).second;
    if (is_new && is_healed()) is_served_.try_emplace(*key, false);
    return;
  }
  const auto found = requests_.find({message.peer, *id});
  const auto code = integer_field(message.body, "code");
  const bool is_served = message.body["type"] != "error" || code == 20 || code == 22;
  if (found == requests_.end() || !is_served) return;
  const Json& request = found->second;
  if (is_healed() && !std::exchange(is_served_[*integer_field(request, "key")], true)) {
    last_progress_ = world_.now();
  }
  on_response(message.node, request, message.body);
}

sim::Duration MessageProperties::extend_run() {
  constexpr sim::Duration kStep = std::chrono::milliseconds(100);
  if (!is_healed() || world_.now() >= *healed_at_ + recovery_max_) return {};
  const bool is_waiting = std::ranges::any_of(is_served_, [](auto& key) { return !key.second; });
  // Final reads follow each other, so another request may be in flight just after a response.
  const bool is_reading = world_.now() < last_progress_ + kStep;
  return is_waiting || is_reading || !is_settled() ? kStep : sim::Duration::zero();
}

// Many final reads may take longer than the limit. That is not a violation while they progress.
void MessageProperties::finish() {
  const bool is_stuck = world_.now() >= last_progress_ + recovery_max_ / 2;
  for (const auto& entry : is_served_) {
    if (!entry.second && !is_stuck) continue;
    expect(keys_served_, entry.second, [&] {
      return "the requests for key " + std::to_string(entry.first) + " are still not served, " +
             deadline_text();
    });
  }
}

std::string MessageProperties::deadline_text() const {
  return sim::duration_text(recovery_max_) + " after all faults were healed";
}

}  // namespace ordeal::tools
