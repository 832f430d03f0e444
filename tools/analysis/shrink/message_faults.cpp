#include "tools/analysis/shrink/message_faults.hpp"

#include <map>

#include "sim/faults/kinds.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/topology.hpp"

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

// Observes the trace of one run and collects the late and lost messages.
class Look {
 public:
  explicit Look(const Scenario& scenario) : scenario_(scenario) {
    for (const auto& [name, value] : scenario.overrides) {
      const std::string message = message_prefix(name);
      if (!message.empty()) named_[message].push_back(name);
    }
  }

  bool is_needed() const { return !named_.empty(); }
  std::vector<MessageFault> found() { return std::move(found_); }

  void at(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    if (event.kind == sim::EventKind::send) {
      const std::string type(event.payload.type().name);
      const std::string from = names.of(event.node);
      const std::string to = names.of(event.peer);
      const std::string link = "net/" + from + ">" + to + "/" + type;
      const auto overrides = named_.find(link + "/" + std::to_string(++sent_[link]));
      if (overrides == named_.end()) return;
      const sim::MessageTarget message_target{type, sim::Target::of_node(from),
                                              sim::Target::of_node(to), 1};
      in_flight_[index] = {overrides->second, message_target,
                           event.time + latency_between(scenario_, from, to).middle()};
      return;
    }
    const auto message = in_flight_.find(event.cause);
    if (message == in_flight_.end()) return;
    const bool is_lost = event.kind == sim::EventKind::drop && event.label == "lost";
    const bool is_late = event.kind == sim::EventKind::deliver && event.time > message->second.due;
    if (is_lost || is_late) found_.push_back(as_fault(message->second, event.time, is_lost));
    if (is_lost || event.kind == sim::EventKind::deliver) in_flight_.erase(message);
  }

 private:
  struct Message {
    Names overrides;
    sim::MessageTarget message_target;
    sim::Time due;
  };

  MessageFault as_fault(const Message& message, sim::Time arrived, bool is_lost) const {
    MessageFault late;
    late.overrides = message.overrides;
    late.fault.id = "m" + std::to_string(found_.size() + 1);
    late.fault.at = message.due;
    if (is_lost) {
      late.fault.fault = sim::drop_fault(message.message_target);
    } else {
      late.fault.fault = sim::hold_fault(message.message_target);
      late.fault.lasts = arrived - message.due;
    }
    return late;
  }

  const Scenario& scenario_;
  std::map<std::string, Names> named_;          // override names, by message
  std::map<std::string, std::uint64_t> sent_;   // count per link and type
  std::map<std::uint64_t, Message> in_flight_;  // by index of the send event
  std::vector<MessageFault> found_;
};

}  // namespace

std::vector<MessageFault> overrides_as_faults(const Scenario& scenario,
                                              const protocols::ProtocolSpec& spec) {
  Look look(scenario);
  if (!look.is_needed()) return {};
  RunOptions options;
  options.part = RunPart::trace;
  options.on_event = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    look.at(index, event, names);
  };
  run_guarded(scenario, spec, options);
  return look.found();
}

}  // namespace ordeal::tools
