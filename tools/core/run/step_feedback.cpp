#include "tools/core/run/step_feedback.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "tools/core/support/numbers.hpp"
#include "tools/core/workload/recording.hpp"

namespace ordeal::tools {
namespace {

// The names of nodes that share a description, in the order in which descriptions first appear.
class DescribedNodes {
 public:
  void add(const std::string& description, const std::string& node) {
    const auto found = std::ranges::find(groups_, description, &Group::first);
    (found == groups_.end() ? groups_.emplace_back(description, Names()) : *found)
        .second.push_back(node);
  }

  // Returns e.g. "n1 was leader; n2 and n3 were down".
  std::string text() const {
    std::string text;
    for (const auto& [description, names] : groups_) {
      text += (text.empty() ? "" : "; ") + enumerated(names) +
              (names.size() == 1 ? " was " : " were ") + description;
    }
    return text;
  }

 private:
  using Names = std::vector<std::string>;
  using Group = std::pair<std::string, Names>;
  std::vector<Group> groups_;
};

std::string expected_ending_text(const ExpectedResult& expected) {
  if (expected.type == protocols::OutcomeType::ok) {
    return expected.value ? "return " + *expected.value : "succeed";
  }
  const bool fails = expected.type == protocols::OutcomeType::fail;
  return (fails ? "fail" : "end with an unknown outcome") +
         (expected.error ? " (\"" + *expected.error + "\")" : "");
}

std::string actual_ending_text(const protocols::Operation* operation,
                               const protocols::Outcome& outcome) {
  if (outcome.type == protocols::OutcomeType::ok) {
    const std::string value = operation ? observed_value_text(*operation, outcome) : "ok";
    return value == "ok" ? "succeeded" : "returned " + value;
  }
  const bool fails = outcome.type == protocols::OutcomeType::fail;
  if (outcome.error == "timeout") return fails ? "failed with a timeout" : "timed out";
  return (fails ? "failed (\"" : "ended with an unknown outcome (\"") + outcome.error + "\")";
}

// Returns e.g. "2 Vote messages from n1 to n2".
std::string selected_messages_text(const Step& step) {
  const MessageSelector& message = step.message;
  const std::string noun = message.type == "all" ? "message" : message.type + " message";
  return counted(std::max<std::uint64_t>(step.nth, 1), noun) +
         (message.from.empty() ? "" : " from " + message.from) +
         (message.to.empty() ? "" : " to " + message.to);
}

std::string awaited_event_text(const Step& step, std::uint64_t seen) {
  const std::string node = step.node.empty() ? "a node" : step.node;
  const std::string progress = seen == 0 ? "" : " (" + grouped(seen) + " so far)";
  switch (step.until) {
    case UntilKind::role:
      return node + " to become " + step.name;
    case UntilKind::failpoint:
      return node + " to reach the failpoint " + step.name +
             (step.nth > 1 ? ' ' + counted(step.nth, "time") : "") + progress;
    case UntilKind::sent:
      return selected_messages_text(step) + " to be sent" + progress;
    case UntilKind::delivered:
      return selected_messages_text(step) + " to be delivered" + progress;
    case UntilKind::held:
      break;
  }
  return selected_messages_text(step) + " to be held";
}

}  // namespace

std::string unmet_expectation_text(const ExpectedResult& expected,
                                   const protocols::Operation* operation,
                                   const protocols::Outcome& outcome) {
  return "was expected to " + expected_ending_text(expected) + ", but it " +
         actual_ending_text(operation, outcome);
}

std::string scripted_request_text(const protocols::Operation& operation,
                                  const std::string& client) {
  const bool has_key = operation.function != protocols::Function::generate;
  return (has_key ? format_request(operation) : "a request for an id") + " by " + client;
}

std::string exchanges_text(const sim::World& world, const Exchanges& exchanges,
                           const std::string& served_by) {
  if (!served_by.empty()) return "The reply came from " + served_by + '.';
  constexpr std::array kStages = {
      " did not receive the request.", " received the request but sent no reply.",
      " sent a reply, which had not arrived.", " sent a message to the client."};
  std::string text;
  for (const auto& [node, stage] : exchanges) {
    text += (text.empty() ? "" : " ") + world.node(node).name() +
            kStages[static_cast<std::size_t>(stage)];
  }
  return text;
}

std::string awaited_text(const Step& step, std::uint64_t seen) {
  switch (step.kind) {
    case StepKind::perform:
    case StepKind::begin:
    case StepKind::await:
      if (step.client != kOperator) return step.client + " to complete an operation";
      [[fallthrough]];
    case StepKind::operate:
      return "the operator's command to finish";
    case StepKind::deliver:
      return selected_messages_text(step) + " to be held";
    case StepKind::until:
      return awaited_event_text(step, seen);
    case StepKind::wait:
    case StepKind::end:
    case StepKind::fault:
      break;
  }
  return sim::duration_text(step.duration) + " to pass";
}

std::string cluster_state_text(sim::World& world, const std::vector<sim::NodeId>& nodes) {
  DescribedNodes described;
  for (const sim::NodeId id : nodes) {
    const sim::Node& node = world.node(id);
    if (!world.is_up(id)) {
      described.add("down", node.name());
      continue;
    }
    std::vector<std::string> facts, unreachable;
    if (!node.role().empty()) facts.push_back(node.role());
    if (world.is_paused(id)) facts.emplace_back("paused");
    for (const sim::NodeId peer : nodes) {
      if (peer != id && world.network().is_cut(id, peer)) {
        unreachable.push_back(world.node(peer).name());
      }
    }
    if (!unreachable.empty()) facts.push_back("unable to reach " + enumerated(unreachable));
    described.add(facts.empty() ? "running" : enumerated(facts), node.name());
  }
  return "At " + instant_text(world.now()) + ", " + described.text() + '.';
}

}  // namespace ordeal::tools
