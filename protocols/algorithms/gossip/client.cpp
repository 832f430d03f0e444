#include "protocols/algorithms/gossip/client.hpp"

#include "protocols/lib/call_with_retries.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols::gossip {

GossipClient::GossipClient(const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                           const Options& options, const ClientOptions& client)
    : cluster_(cluster),
      machine_(machine),
      options_(options),
      client_(client),
      process_(static_cast<std::uint64_t>(process)) {}

Outcome GossipClient::perform(const Operation& operation) {
  const sim::Node* named =
      operation.through.empty() ? nullptr : cluster_.world.find(operation.through);
  const sim::NodeId node =
      named != nullptr
          ? named->id()
          : options_.nodes[(process_ + options_.nodes.size() - 1) % options_.nodes.size()];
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
  const auto visible = call_replica(node, Read{key});
  if (!visible) return Outcome::failed("timeout");
  Outcome outcome = Outcome::ok(visible->value);
  outcome.values = visible->members;
  // For workloads that expect a single value, pick one element deterministically, so that all
  // clients make the same choice.
  if (!outcome.values.empty()) outcome.value = outcome.values.back();
  return outcome;
}

Outcome GossipClient::update(sim::NodeId node, Action action, const Operation& operation) {
  const Update request{process_, ++requests_, action, operation.key, operation.value};
  return call_replica(node, request) ? Outcome::ok() : Outcome::in_doubt("timeout");
}

template <class Request>
std::optional<typename Request::Reply> GossipClient::call_replica(sim::NodeId node,
                                                                  const Request& request) {
  const sim::Duration deadline = machine_.clock().monotonic() + client_.timeout;
  const sim::Duration response_timeout =
      client_.retries ? 4 * options_.rpc_timeout : client_.timeout;
  return call_with_retries(machine_, node, request, deadline, response_timeout);
}

}  // namespace ordeal::protocols::gossip
