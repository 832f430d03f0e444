#include "protocols/gossip/client.hpp"

#include "protocols/lib/ask_until.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols::gossip {

GossipClient::GossipClient(const Cluster& cluster, sim::Node& machine, int process,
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
  const auto shown = ask(node, Read{key});
  if (!shown) return Outcome::failed("timeout");
  Outcome outcome = Outcome::ok(shown->value);
  outcome.values = shown->members;
  // For workloads that expect a single value, pick one element deterministically, so that all
  // clients make the same choice.
  if (!outcome.values.empty()) outcome.value = outcome.values.back();
  return outcome;
}

Outcome GossipClient::update(sim::NodeId node, Action action, const Operation& operation) {
  const Update request{process_, ++requests_, action, operation.key, operation.value};
  return ask(node, request) ? Outcome::ok() : Outcome::in_doubt("timeout");
}

template <class Question>
std::optional<typename Question::Reply> GossipClient::ask(sim::NodeId node,
                                                          const Question& question) {
  const sim::Duration deadline = machine_.clock().monotonic() + client_.timeout;
  const sim::Duration response_timeout =
      client_.retries ? 4 * options_.answer_timeout : client_.timeout;
  return ask_until(machine_, node, question, deadline, response_timeout);
}

}  // namespace ordeal::protocols::gossip
