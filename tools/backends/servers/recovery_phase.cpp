// Checks that, hours after the last write, all replicas of a group have the same state, and that
// they still have it after a clean restart. This finds servers that consult the clock when they
// replay a log, or that do not log or replicate a change. The steps follow `time.recover`:
//
// 1. The clients are killed, and all servers are paused with their clocks running. Paused servers
//    cost no processor time.
// 2. All servers resume, including the replica that was held back since the workload began.
// 3. The state command runs on every replica, until all print the same twice in a row.
// 4. The replicas are shut down together and started again. Step 3 is repeated until each prints
//    what it printed before.

#include <list>

#include "tools/backends/servers/phase_list.hpp"
#include "tools/backends/servers/replica_states.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kRecoveryTick = std::chrono::milliseconds(50);
constexpr sim::Duration kReadingInterval = std::chrono::seconds(1);

std::string wait_text(sim::Duration span) {
  constexpr std::chrono::hours kHour(1);
  return span % kHour == sim::Duration::zero() ? std::to_string(span / kHour) + 'h'
                                               : sim::duration_text(span);
}

class RecoveryPhase final : public DeploymentPhase {
 public:
  explicit RecoveryPhase(const PhaseContext& context)
      : context_(context), world_(context.world), control_(context.control) {
    for (const NodeGroup& group : control_.deployment().groups) {
      if (!group.has_recovery_check()) continue;
      groups_.push_back({{context, group, &baselines_.emplace_back(context, group)}});
      after_ = std::max(after_, *group.replicas->after);
      within_ = std::max(within_, group.replicas->within);
      if (group.nodes.size() > 1) agreement_ = agreement_property(context);
    }
    if (std::ranges::any_of(groups_, &Group::restarts))
      survival_ =
          context.properties.declare("survives-restart", protocols::PropertyKind::eventually);
    world_.kernel().at(world_.now(), [this] { hold_back_when_started(); });
    // Neither a fault nor its healing lets the replica catch up.
    world_.watch_lifecycle([this](sim::NodeId node) {
      if (std::ranges::contains(held_back_, node)) world_.pause(node);
    });
  }

  // A cluster that has not started fails the run for that reason.
  void start() override {
    if (control_.has_started()) next_ = &RecoveryPhase::pause_servers;
  }

  PhaseStep advance() override {
    return next_ != nullptr ? (this->*next_)() : PhaseStep::finished();
  }

  bool holds_clients() const override {
    return std::ranges::any_of(baselines_, &StateBaseline::is_reading);
  }

  void add_warnings(std::vector<protocols::Warning>& warnings) const override {
    for (const StateBaseline& baseline : baselines_) baseline.add_warnings(warnings);
    warnings.insert(warnings.end(), doubts_.begin(), doubts_.end());
  }

 private:
  using Step = PhaseStep (RecoveryPhase::*)();
  struct Group {
    bool restarts() const { return states.group().replicas->restarts; }
    bool is_stable() const {
      const auto is_same = [this](const StateReading& old, const StateReading& last) {
        return old.is_success() && old.text == last.text &&
               (!last.text.empty() || states.has_state());
      };
      return std::ranges::equal(previous, states.readings(), is_same);
    }

    ReplicaStates states;
    std::vector<StateReading> previous = {};
    std::vector<StateReading> before_restart = {};
    bool has_doubt = false;
  };

  void hold_back_when_started() {
    if (!control_.has_started()) {
      world_.kernel().at(world_.now() + std::chrono::milliseconds(1),
                         [this] { hold_back_when_started(); });
      return;
    }
    for (const Group& group : groups_) {
      const std::string& name = group.states.group().replicas->hold_back;
      if (name.empty()) continue;
      sim::Node& node = *world_.find(name);
      control_.announce(node, "recovery check: this replica is held back");
      held_back_.push_back(node.id());
      world_.pause(node.id());
    }
  }

  PhaseStep then(Step step, sim::Duration delay) {
    next_ = step;
    return PhaseStep::wait(delay);
  }

  PhaseStep pause_servers() {
    if (std::ranges::any_of(baselines_, &StateBaseline::is_reading))
      return PhaseStep::wait(kRecoveryTick);
    for (std::size_t id = context_.servers.size(); id < world_.node_count(); ++id)
      world_.kill({static_cast<std::uint32_t>(id)});
    for (const sim::NodeId node : context_.servers) {
      control_.announce(world_.node(node), "recovery check: paused for " + wait_text(after_));
      world_.pause(node);
    }
    return then(&RecoveryPhase::resume_servers, after_);
  }

  PhaseStep resume_servers() {
    held_back_.clear();
    for (const sim::NodeId node : context_.servers) world_.resume(node);
    return begin_polling();
  }

  PhaseStep begin_polling() {
    polling_since_ = world_.now();
    return then(&RecoveryPhase::read_states, kReadingInterval);
  }

  PhaseStep read_states() {
    reading_since_ = world_.now();
    for (Group& group : groups_) {
      group.previous = group.states.readings();
      group.states.read(within_, "recovery check");
    }
    return then(&RecoveryPhase::compare_states, kRecoveryTick);
  }

  // One good round is not enough, because a server may still be applying overdue work.
  PhaseStep compare_states() {
    const bool is_over = std::ranges::all_of(groups_, &ReplicaStates::is_over, &Group::states);
    if (!is_over && world_.now() - reading_since_ < 2 * within_)
      return PhaseStep::wait(kRecoveryTick);
    const sim::Duration waited = reading_since_ - polling_since_;
    const auto holds = [this](const Group& group) {
      return group.is_stable() && !violation_in(group);
    };
    if (waited >= within_ || std::ranges::all_of(groups_, holds)) return conclude();
    const sim::Duration left = polling_since_ + within_ - world_.now();
    return then(&RecoveryPhase::read_states, std::max(kReadingInterval, std::min(waited, left)));
  }

  PhaseStep conclude() {
    for (Group& group : groups_) {
      if (!has_restarted_ && !has_state(group.states)) return PhaseStep::finished();
      if (!has_restarted_ && !violation_in(group)) require_evidence(group);
      if (has_restarted_ || group.states.nodes().size() > 1) evaluate(group);
    }
    std::erase_if(groups_, std::not_fn(&Group::restarts));
    if (has_restarted_ || groups_.empty()) return PhaseStep::finished();
    for (Group& group : groups_) {
      group.before_restart = group.states.readings();
      group.states.clear();
      for (sim::Node* node : group.states.nodes()) {
        control_.announce(*node, "recovery check: restarting");
        world_.shut_down(node->id());
      }
    }
    return then(&RecoveryPhase::start_when_down, kRecoveryTick);
  }

  // The wait is bounded, because the supervisor kills a server that does not stop. A server may be
  // up again already, if a fault had begun its shutdown.
  PhaseStep start_when_down() {
    for (const Group& group : groups_) {
      for (const sim::Node* node : group.states.nodes()) {
        if (world_.is_up(node->id()) &&
            control_.supervision().nodes.at(node->id()).is_shutting_down)
          return PhaseStep::wait(kRecoveryTick);
      }
    }
    for (const sim::NodeId node : context_.servers) world_.start(node);
    has_restarted_ = true;
    return begin_polling();
  }

  // Equal outputs prove nothing if they are all empty. Fails the run in that case.
  bool has_state(const ReplicaStates& states) {
    if (states.has_state()) return true;
    control_.fail_to_start(
        *states.nodes().front(),
        "replicas.state fails, or prints nothing or an error, on every node of " +
            states.group().name + ", so no state was compared");
    return false;
  }

  void require_evidence(Group& group) {
    const ReplicaStates& states = group.states;
    const std::optional<protocols::Warning> doubt = states.doubt();
    if (!doubt) return;
    group.has_doubt = true;
    doubts_.push_back(*doubt);
    const std::string property = "the state of " + states.group().name;
    context_.properties.declare(property, protocols::PropertyKind::always,
                                protocols::RequiredIn::every_run);
    if (!states.is_unchanged()) return;
    control_.control_facts().unchanged_states[states.group().name] = doubt->text;
    control_.control_facts().state_checks.insert(property);
  }

  std::optional<StateViolation> violation_in(const Group& group) const {
    if (has_restarted_) return group.states.change_since(group.before_restart);
    return group.states.disagreement(", " + wait_text(after_) + " after the last write");
  }

  // Agreement has not been shown while the final comparison of another group is still to come.
  void evaluate(const Group& group) {
    const std::size_t property = has_restarted_ ? survival_ : agreement_;
    if (const std::optional<StateViolation> found = violation_in(group)) {
      context_.properties.report(property, found->key, found->description, {found->details});
    } else if (has_restarted_ || !control_.deployment().has_final_comparison()) {
      if (!group.has_doubt) return context_.properties.held(property);
      ControlFacts& facts = control_.control_facts();
      if (facts.unchanged_states.contains(group.states.group().name))
        facts.state_checks.insert(context_.properties.all()[property].name);
    }
  }

  const PhaseContext context_;
  sim::World& world_;
  DeploymentControl& control_;
  std::size_t agreement_ = 0, survival_ = 0;  // The properties, if any group has them.
  std::list<StateBaseline> baselines_;
  std::vector<Group> groups_;
  std::vector<sim::NodeId> held_back_;
  std::vector<protocols::Warning> doubts_;
  sim::Duration after_{}, within_{};  // The longest of any group.
  Step next_ = nullptr;
  sim::Time polling_since_{}, reading_since_{};
  bool has_restarted_ = false;
};

}  // namespace

std::unique_ptr<DeploymentPhase> make_recovery_phase(const PhaseContext& context) {
  const Deployment& deployment = context.control.deployment();
  if (!deployment.control.probed_group.empty() ||
      std::ranges::none_of(deployment.groups, &NodeGroup::has_recovery_check))
    return nullptr;
  return std::make_unique<RecoveryPhase>(context);
}

}  // namespace ordeal::tools
