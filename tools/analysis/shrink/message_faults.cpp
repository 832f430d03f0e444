#include "tools/analysis/shrink/message_faults.hpp"

#include <map>

#include "sim/faults/kinds.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {
namespace {

using Names = std::vector<std::string>;

}  // namespace

std::string message_prefix(const std::string& decision) {
  if (!decision.starts_with("net/")) return "";
  std::size_t end = 0;
  for (int parts = 0; parts < 4; ++parts) {
    end = decision.find('/', end + 1);
    if (end == std::string::npos) return "";
  }
  return decision.substr(0, end);
}

namespace {

// A message that overrides name, on its way.
struct OverriddenMessage {
  Names overrides;
  sim::MessageTarget target;
  sim::Time due;
};

MessageFault as_fault(const OverriddenMessage& message, std::size_t number, sim::Time arrived,
                      bool is_lost) {
  MessageFault late;
  late.overrides = message.overrides;
  late.fault.id = "m" + std::to_string(number);
  late.fault.at = message.due;
  if (is_lost) {
    late.fault.fault = sim::drop_fault(message.target);
  } else {
    late.fault.fault = sim::hold_fault(message.target);
    late.fault.lasts = arrived - message.due;
  }
  return late;
}

}  // namespace

std::vector<MessageFault> overrides_as_faults(const Scenario& scenario,
                                              const protocols::ProtocolSpec& spec) {
  std::map<std::string, Names> named;  // override names, by message
  for (const auto& [name, value] : scenario.overrides) {
    if (const std::string message = message_prefix(name); !message.empty())
      named[message].push_back(name);
  }
  if (named.empty()) return {};
  std::map<std::string, std::uint64_t> sent;             // count per link and type
  std::map<std::uint64_t, OverriddenMessage> in_flight;  // by index of the send event
  std::vector<MessageFault> found;
  RunOptions options;
  options.part = RunPart::trace;
  options.on_event = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    if (event.kind == sim::EventKind::send) {
      const std::string type(event.payload.type().name);
      const std::string from = names.of(event.node), to = names.of(event.peer);
      const std::string link = "net/" + from + ">" + to + "/" + type;
      const auto overrides = named.find(link + "/" + std::to_string(++sent[link]));
      // A fault cannot name the operator's node.
      if (overrides == named.end() || from == kOperator || to == kOperator) return;
      const sim::MessageTarget target{type, sim::Target::of_node(from), sim::Target::of_node(to),
                                      1};
      in_flight[index] = {overrides->second, target,
                          event.time + latency_between(scenario, from, to).middle()};
      return;
    }
    const auto message = in_flight.find(event.cause);
    if (message == in_flight.end()) return;
    const bool is_lost = event.kind == sim::EventKind::drop && event.label == "lost";
    const bool is_late = event.kind == sim::EventKind::deliver && event.time > message->second.due;
    if (is_lost || is_late)
      found.push_back(as_fault(message->second, found.size() + 1, event.time, is_lost));
    if (is_lost || event.kind == sim::EventKind::deliver) in_flight.erase(message);
  };
  run_first_seed(scenario, spec, options);
  return found;
}

}  // namespace ordeal::tools
