#include "tools/backends/servers/recovery_check.hpp"

#include <algorithm>

#include "tools/backends/servers/state_difference.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kRecoveryTick = std::chrono::milliseconds(50);
constexpr sim::Duration kReadingInterval = std::chrono::seconds(1);

std::string wait_text(sim::Duration span) {
  constexpr std::chrono::hours kHour(1);
  return span % kHour == sim::Duration::zero() ? std::to_string(span / kHour) + 'h'
                                               : sim::duration_text(span);
}

}  // namespace

RecoveryCheck::RecoveryCheck(const protocols::Cluster& cluster, Report report)
    : world_(cluster.world),
      servers_(cluster.nodes),
      state_(DeploymentState::of(cluster)),
      report_(std::move(report)) {
  for (const NodeGroup& group : state_->deployment().groups) {
    if (!group.recovery) continue;
    groups_.push_back({&group});
    for (const std::string& node : group.nodes)
      groups_.back().replicas.push_back({world_.find(node)});
    after_ = std::max(after_, group.recovery->after);
    within_ = std::max(within_, group.recovery->within);
  }
  if (groups_.empty()) return;
  next_ = &RecoveryCheck::pause_servers;
  world_.kernel().at(world_.now(), [this] { hold_back_when_started(); });
  // Neither a fault nor its healing lets the replica catch up.
  world_.watch_lifecycle([this](sim::NodeId node) {
    if (std::ranges::count(held_back_, node) != 0) world_.pause(node);
  });
}

std::vector<const char*> RecoveryCheck::properties() const {
  std::vector<const char*> names;
  if (std::ranges::any_of(groups_, [](const Group& group) { return group.replicas.size() > 1; }))
    names.push_back(kReplicasAgree);
  const auto restarts = [](const Group& group) { return group.definition->recovery->restarts; };
  if (std::ranges::any_of(groups_, restarts)) names.push_back(kSurvivesRestart);
  return names;
}

void RecoveryCheck::hold_back_when_started() {
  if (!state_->has_started()) {
    world_.kernel().at(world_.now() + std::chrono::milliseconds(1),
                       [this] { hold_back_when_started(); });
    return;
  }
  for (const Group& group : groups_) {
    if (group.definition->recovery->hold_back.empty()) continue;
    sim::Node& node = *world_.find(group.definition->recovery->hold_back);
    state_->announce(node, "recovery check: this replica is held back");
    held_back_.push_back(node.id());
    world_.pause(node.id());
  }
}

sim::Duration RecoveryCheck::pause_servers() {
  if (!state_->has_started()) return then(nullptr, {});  // The run fails for that reason.
  for (auto id = static_cast<std::uint32_t>(servers_.size()); id < world_.node_count(); ++id) {
    world_.kill({id});
  }
  for (const sim::NodeId node : servers_) {
    state_->announce(world_.node(node), "recovery check: paused for " + wait_text(after_));
    world_.pause(node);
  }
  return then(&RecoveryCheck::resume_servers, after_);
}

sim::Duration RecoveryCheck::resume_servers() {
  held_back_.clear();
  for (const sim::NodeId node : servers_) world_.resume(node);
  return begin_polling();
}

sim::Duration RecoveryCheck::begin_polling() {
  polling_since_ = world_.now();
  return then(&RecoveryCheck::read_states, kReadingInterval);
}

sim::Duration RecoveryCheck::read_states() {
  reading_since_ = world_.now();
  for (Group& group : groups_) {
    for (Replica& replica : group.replicas) {
      replica.previous = *replica.latest;
      replica.latest = state_->read_state(*replica.node, group.definition->recovery->state, within_,
                                          "recovery check");
    }
  }
  return then(&RecoveryCheck::compare_states, kRecoveryTick);
}

// One good round is not enough, because a server may still be applying overdue work.
sim::Duration RecoveryCheck::compare_states() {
  bool is_over = true, is_stable = true;
  for (const Group& group : groups_) {
    for (const Replica& replica : group.replicas) {
      is_over = is_over && replica.latest->is_over;
      is_stable = is_stable && replica.previous.is_success() && !replica.latest->text.empty() &&
                  replica.previous.text == replica.latest->text;
    }
  }
  if (!is_over && world_.now() - reading_since_ < 2 * within_) return kRecoveryTick;
  const sim::Duration waited = reading_since_ - polling_since_;
  const auto holds = [this](const Group& group) { return !violation_in(group); };
  if (waited >= within_ || (is_stable && std::ranges::all_of(groups_, holds))) return conclude();
  const sim::Duration left = polling_since_ + within_ - world_.now();
  return then(&RecoveryCheck::read_states, std::max(kReadingInterval, std::min(waited, left)));
}

sim::Duration RecoveryCheck::conclude() {
  for (const Group& group : groups_) {
    if (has_restarted_) {
      report_(kSurvivesRestart, violation_in(group));
    } else if (!has_state(group)) {
      return then(nullptr, {});
    } else if (group.replicas.size() > 1) {
      report_(kReplicasAgree, violation_in(group));
    }
  }
  std::erase_if(groups_, [](const Group& group) { return !group.definition->recovery->restarts; });
  if (has_restarted_ || groups_.empty()) return then(nullptr, {});
  for (Group& group : groups_) {
    for (Replica& replica : group.replicas) {
      replica.before_restart = *std::exchange(replica.latest, std::make_shared<Reading>());
      state_->announce(*replica.node, "recovery check: restarting");
      world_.shut_down(replica.node->id());
    }
  }
  return then(&RecoveryCheck::start_when_down, kRecoveryTick);
}

// The wait is bounded, because the supervisor kills a server that does not stop. A server may be
// up again already, if a fault had begun its shutdown.
sim::Duration RecoveryCheck::start_when_down() {
  for (const Group& group : groups_) {
    for (const Replica& replica : group.replicas) {
      const sim::NodeId id = replica.node->id();
      if (world_.is_up(id) && state_->supervision.nodes[id].is_shutting_down) return kRecoveryTick;
    }
  }
  for (const sim::NodeId node : servers_) world_.start(node);
  has_restarted_ = true;
  return begin_polling();
}

// Equal outputs prove nothing if they are all empty. Fails the run in that case.
bool RecoveryCheck::has_state(const Group& group) {
  for (const Replica& replica : group.replicas) {
    if (replica.latest->has_text()) return true;
  }
  state_->fail_to_start(*group.replicas.front().node,
                        "recovery.state fails or prints nothing on every node of " +
                            group.definition->name + ", so no state was compared");
  return false;
}

RecoveryCheck::Violation RecoveryCheck::unreadable(const DeploymentState& state,
                                                   const NodeGroup& group, const sim::Node& node,
                                                   const std::string& when) {
  return {"the state command fails on " + node.name() + when,
          state.log_section(node),
          {group.name, "unreadable state", ""}};
}

std::optional<RecoveryCheck::Violation> RecoveryCheck::violation_in(const Group& group) const {
  const std::string when = has_restarted_ ? " after a clean restart"
                                          : ", " + wait_text(after_) + " after the last write";
  const Replica& first = group.replicas.front();
  for (const Replica& replica : group.replicas) {
    const Reading& expected = has_restarted_ ? replica.before_restart : *first.latest;
    if (has_restarted_ && !expected.is_success()) continue;  // replicas-agree has reported that.
    if (!replica.latest->is_success())
      return unreadable(*state_, *group.definition, *replica.node, when);
    if (replica.latest->text == expected.text) continue;
    const std::string &name = replica.node->name(), &other = first.node->name();
    const protocols::ViolationKey key{group.definition->name, kDifferentState, ""};
    const auto lines = state_difference(expected.text, replica.latest->text);
    if (has_restarted_) {
      return {{name + " has another state" + when,
               {"The state of " + name + " before (-) and after (+) the restart", lines,
                SectionKind::difference},
               key}};
    }
    return {
        {other + " and " + name + " have different states" + when,
         {"The states of " + other + " (-) and " + name + " (+)", lines, SectionKind::difference},
         key}};
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
