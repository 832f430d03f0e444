#include "tools/backends/servers/replica_states.hpp"

#include "tools/backends/servers/state_difference.hpp"
#include "tools/core/run/evidence.hpp"

namespace ordeal::tools {

// The recovery check fails the run if it has nothing to compare, so it need not require evidence.
std::size_t agreement_property(const PhaseContext& context) {
  using enum protocols::RequiredIn;
  return context.properties.declare_once(
      "replicas-agree", protocols::PropertyKind::eventually,
      context.control.deployment().has_final_comparison() ? every_run : no_run);
}

ReplicaStates::ReplicaStates(const PhaseContext& context, const NodeGroup& group,
                             const StateBaseline* baseline)
    : control_(&context.control), group_(&group), baseline_(baseline) {
  for (const std::string& name : group.nodes) nodes_.push_back(context.world.find(name));
  clear();
}

bool ReplicaStates::is_initial(const StateReading& reading) const {
  const StateReading& initial = baseline_->initial();
  return reading.is_success() && initial.is_success() && reading.text == initial.text;
}

bool ReplicaStates::has_state() const {
  return std::ranges::any_of(readings(), [this](const auto& each) {
    return each.has_state() || (is_initial(each) && !each.defect());
  });
}

std::optional<std::string> ReplicaStates::visible_defect() const {
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const std::set<sim::NodeId>& peers = readings()[i].peers;
    for (const sim::Node* other : nodes_) {
      if (peers.contains(other->id()) && !peers.contains(nodes_[i]->id()))
        return "connects to " + other->name() + " when it runs on " + nodes_[i]->name() +
               "; let it read the node's own replica, e.g. at localhost";
    }
  }
  return readings().front().defect();
}

// A command that cannot see the data always prints the same. Without an initial state, only its
// output can show that.
std::optional<std::string> ReplicaStates::blind_spot() const {
  constexpr const char* kAdvice = "; let it print data that the workload writes";
  if (std::optional<std::string> defect = visible_defect()) return defect;
  const StateReading& last = readings().front();
  const bool expects_change = control_->required_evidence().needs_operations;
  const bool has_read_server = last.peers.contains(nodes_.front()->id());
  if (!last.has_state() && (expects_change || !has_read_server || !is_initial(last)))
    return "prints nothing";
  const StateReading& initial = baseline_->initial();
  if (!initial.is_success()) {
    if (last.may_show_data()) return std::nullopt;
    return "shows no data: " + last.first_line() + kAdvice;
  }
  if (initial.text != last.text || (!expects_change && (last.shows_data() || !last.has_state())))
    return std::nullopt;
  return "prints the same before, during and after the workload: " + last.first_line() + kAdvice +
         (last.shows_data() ? ", or set evidence.operations to optional if nothing is written"
                            : "");
}

std::optional<protocols::Warning> ReplicaStates::doubt() const {
  const std::optional<std::string> reason = blind_spot();
  if (!reason) return std::nullopt;
  return {{kWeakComparisonCode, "replicas.state of " + group_->name + ' ' + *reason}};
}

void ReplicaStates::read(sim::Duration timeout, const char* check) {
  clear();
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    sim::Node* node = nodes_[i];
    const std::shared_ptr<StateReading> reading(readings_, &(*readings_)[i]);
    reading->is_over = !node->world().is_up(node->id());
    if (reading->is_over) continue;
    node->spawn("state command", [=, control = control_, group = group_] {
      read_replica_state(*control, *node, group->replicas->state, timeout, check, reading);
    });
  }
}

std::optional<StateViolation> ReplicaStates::disagreement(const std::string& when) const {
  std::optional<StateViolation> found;
  for (std::size_t i = 0; i < nodes_.size() && !found; ++i) {
    const std::string &first = nodes_.front()->name(), &name = nodes_[i]->name();
    found = compare(i, readings().front(), first + " and " + name + " have different states",
                    "The states of " + first + " (-) and " + name + " (+)", when);
  }
  return found;
}

std::optional<StateViolation> ReplicaStates::change_since(
    const std::vector<StateReading>& before) const {
  std::optional<StateViolation> found;
  for (std::size_t i = 0; i < nodes_.size() && !found; ++i) {
    if (!before[i].is_success()) continue;  // replicas-agree has reported that.
    const std::string& name = nodes_[i]->name();
    found = compare(i, before[i], name + " has another state",
                    "The state of " + name + " before (-) and after (+) the restart",
                    " after a clean restart");
  }
  return found;
}

std::optional<StateViolation> ReplicaStates::compare(std::size_t index,
                                                     const StateReading& expected,
                                                     const std::string& difference,
                                                     const std::string& title,
                                                     const std::string& when) const {
  const StateReading& actual = readings()[index];
  if (!actual.is_success()) {
    return {{{group_->name, "unreadable state", ""},
             "the state command fails on " + nodes_[index]->name() + when,
             control_->log_section(*nodes_[index])}};
  }
  if (actual.text == expected.text) return std::nullopt;
  return {{{group_->name, kDifferentStateCause, ""},
           difference + when,
           {title, state_difference(expected.text, actual.text), SectionKind::difference}}};
}

}  // namespace ordeal::tools
