#include "tools/core/run/through_check.hpp"

#include <algorithm>

#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

void ThroughCheck::begin(sim::NodeId client, const Step& step) {
  if (step.operation.through.empty()) return;
  pending_[client] = observations_.size();
  observations_.push_back({&step});
}

void ThroughCheck::on_send(std::string_view type, sim::NodeId from, sim::NodeId to) {
  const auto found = pending_.find(from);
  if (found == pending_.end() || from == to) return;
  observations_[found->second].receivers[std::string(type)].insert(to);
}

void ThroughCheck::end(sim::NodeId client, const protocols::Outcome& outcome) {
  if (const auto entry = pending_.extract(client)) observations_[entry.mapped()].outcome = outcome;
}

// Returns the nodes that the client contacted if it ignored `through`, and nullopt otherwise.
// A client that obeys may still contact other nodes, for metadata or for other shards. It is
// recognized by a type of message that it sent to the named node, and to no other of that group.
// A client that reaches the node only indirectly names it in Outcome::served_by.
std::optional<std::set<sim::NodeId>> ThroughCheck::wrong_receivers(sim::World& world,
                                                                   const Observation& observed) {
  const sim::Node* named = world.find(observed.step->operation.through);
  if (named == nullptr) return std::nullopt;
  const auto is_alternative = [&](sim::NodeId node) {
    return node != named->id() &&
           world.kernel().machine(node).group == world.kernel().machine(named->id()).group;
  };
  std::set<sim::NodeId> contacted;
  for (const auto& [type, nodes] : observed.receivers) {
    if (nodes.contains(named->id()) && std::ranges::none_of(nodes, is_alternative))
      return std::nullopt;
    contacted.insert(nodes.begin(), nodes.end());
  }
  if (std::ranges::any_of(contacted, is_alternative)) return contacted;
  // A fault may have stopped the operation early, so only a rejection counts, unless the step
  // checks the result and thereby reports it.
  if (!observed.outcome || observed.outcome->type != protocols::OutcomeType::ok) {
    const bool is_rejected = contacted.empty() && observed.outcome &&
                             observed.outcome->type == protocols::OutcomeType::fail;
    const bool is_checked =
        observed.step->kind == StepKind::perform && !observed.step->result.is_any;
    if (!is_rejected || is_checked) return std::nullopt;
  }
  if (observed.outcome->served_by == named->name()) return std::nullopt;
  return contacted;
}

void ThroughCheck::add_warnings(sim::World& world,
                                std::vector<protocols::Warning>& warnings) const {
  for (const Observation& observed : observations_) {
    const auto contacted = wrong_receivers(world, observed);
    if (!contacted) continue;
    std::vector<std::string> names;
    for (const sim::NodeId node : *contacted) names.push_back(world.node(node).name());
    const Step& step = *observed.step;
    warnings.push_back({std::string(kIgnoredThroughCode),
                        step.location.text() + ": `through: " + step.operation.through +
                            "` had no effect: " + step.client + " contacted " +
                            (names.empty() ? "no node" : enumerated(names)) +
                            "; remove it, or name a node that the client can choose"});
  }
}

}  // namespace ordeal::tools
