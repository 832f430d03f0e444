#include "protocols/algorithms/gossip/client.hpp"

#include "sim/world.hpp"

namespace ordeal::protocols::gossip {

Outcome GossipClient::perform(const Operation& operation) {
  start_timeout();
  const sim::Node* named = machine_.world().find(operation.through);
  const sim::NodeId node =
      named != nullptr ? named->id()
                       : options_.nodes[(id_ + options_.nodes.size() - 1) % options_.nodes.size()];
  const bool is_added_to = options_.type != DataType::register_;
  const bool is_written = options_.type != DataType::counter;
  if (operation.function == Function::read) return read(node, operation.key);
  if (operation.function == Function::add && is_added_to) {
    return update(node, Action::add, operation);
  }
  if (operation.function == Function::write && is_written) {
    return update(node, Action::write, operation);
  }
  if (operation.function == Function::remove && is_written) {
    return update(node, Action::clear, operation);
  }
  return Outcome::refused("the data has no such operation");
}

Outcome GossipClient::read(sim::NodeId node, const std::string& key) {
  const auto visible = call_until_deadline(node, Read{key}, 4 * options_.rpc_timeout);
  if (!visible) return Outcome::failed("timeout");
  Outcome outcome = Outcome::ok(visible->value);
  outcome.values = visible->members;
  // For workloads that expect a single value, pick one element deterministically, so that all
  // clients make the same choice.
  if (!outcome.values.empty()) outcome.value = outcome.values.back();
  return outcome;
}

Outcome GossipClient::update(sim::NodeId node, Action action, const Operation& operation) {
  const Update request{id_, ++requests_, action, operation.key, operation.value};
  return call_until_deadline(node, request, 4 * options_.rpc_timeout)
             ? Outcome::ok()
             : Outcome::in_doubt("timeout");
}

}  // namespace ordeal::protocols::gossip
