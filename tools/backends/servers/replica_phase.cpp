// Checks that all replicas of a group reach the same state whenever the cluster is quiet. A history
// cannot show that: most servers answer from the leader alone.
//
// A comparison holds the clients back, and runs the state command on every replica until all print
// the same. The property is violated if they have not done so after ReplicaOptions::within. The
// last comparison is this phase's turn, unless the recovery check takes its place. One during the
// run begins only while no fault is active and no operator's command runs, and is abandoned if a
// fault begins or the workload ends.

#include <list>
#include <ranges>

#include "tools/backends/servers/phase_list.hpp"
#include "tools/backends/servers/replica_states.hpp"
#include "tools/core/run/evidence.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kReplicaTick = std::chrono::milliseconds(20);

bool is_compared_when_quiet(const NodeGroup& group) {
  return group.has_final_comparison() || (group.replicas && group.replicas->every);
}

class ReplicaPhase final : public DeploymentPhase {
 public:
  explicit ReplicaPhase(const PhaseContext& context)
      : context_(context), world_(context.world), property_(agreement_property(context)) {
    for (const NodeGroup& group : context.control.deployment().groups) {
      if (!is_compared_when_quiet(group)) continue;
      const StateBaseline* baseline =
          group.has_recovery_check() ? nullptr : &baselines_.emplace_back(context, group);
      groups_.push_back({{context, group, baseline}, *group.replicas});
    }
  }

  void before_faults(const sim::FaultDriver& faults) override {
    faults_ = &faults;
    for (Group& group : groups_) {
      if (group.options.every) tick_after(*group.options.every, group);
    }
  }

  void before_healing() override {
    is_healed_ = true;
    for (Group& group : groups_) group.comparison.reset();
  }

  PhaseStep advance() override {
    for (Group& group : groups_) {
      if (group.is_done || group.options.after) continue;
      if (const auto delay = compare(group)) return PhaseStep::wait(*delay);
      group.is_done = true;
    }
    return PhaseStep::finished();
  }

  void check_final_state() override {
    ControlFacts& facts = context_.control.control_facts();
    const auto is_open = [](const Group& each) { return !each.is_covered() && each.is_unchanged; };
    if (std::ranges::any_of(groups_,
                            [&](auto& each) { return !each.is_covered() && !is_open(each); }))
      return;
    for (const Group& group : groups_ | std::views::filter(is_open)) {
      facts.unchanged_states[group.states.group().name] = group.doubt->text;
      facts.state_checks.insert(context_.properties.all()[property_].name);
    }
  }

  void add_warnings(std::vector<protocols::Warning>& warnings) const override {
    for (const StateBaseline& baseline : baselines_) baseline.add_warnings(warnings);
    for (const Group& group : groups_) {
      if (group.doubt && !group.has_evidence) warnings.push_back(*group.doubt);
    }
  }

  bool rechecks_readiness() const override { return false; }
  bool holds_clients() const override {
    return std::ranges::any_of(baselines_, &StateBaseline::is_reading) ||
           std::ranges::any_of(groups_, [](const Group& each) { return !!each.comparison; });
  }

 private:
  struct Comparison {
    sim::Time began;
    std::size_t fault_count;
    std::optional<sim::Time> round_began;  // Unset between two rounds.
  };
  struct Group {
    bool is_covered() const { return has_evidence || options.after; }

    ReplicaStates states;
    const ReplicaOptions& options;
    std::optional<Comparison> comparison = {};
    bool has_command_worked = false;
    bool has_evidence = false;
    std::optional<protocols::Warning> doubt = {};  // About the last states that were equal.
    bool is_unchanged = false;  // Those were the initial states, at the final comparison.
    bool is_done = false;
  };

  void tick_after(sim::Duration delay, Group& group) {
    world_.kernel().at(world_.now() + delay, [this, &group] { tick(group); });
  }

  void tick(Group& group) {
    if (is_healed_ || group.is_done) return;
    sim::Duration delay = kReplicaTick;
    if (group.comparison && group.comparison->fault_count != faults_->records().size()) {
      group.comparison.reset();
      delay = *group.options.every;
    } else if (group.comparison || is_quiet()) {
      delay = compare(group).value_or(*group.options.every);
    }
    tick_after(delay, group);
  }

  bool is_quiet() const {
    return !faults_->has_active_faults() && context_.control.has_started() && !holds_clients() &&
           !context_.phases.any(&DeploymentPhase::is_changing_cluster) &&
           std::ranges::none_of(context_.control.supervision().nodes, [](const auto& entry) {
             return entry.second.unready_since.has_value();
           });
  }

  // Returns the time until the comparison's next step, or nothing at its end. The pause between two
  // rounds grows with the time so far, because each starts a process on every replica.
  std::optional<sim::Duration> compare(Group& group) {
    if (std::ranges::any_of(baselines_, &StateBaseline::is_reading)) return kReplicaTick;
    const sim::Time now = world_.now();
    const sim::Duration within = group.options.within;
    if (!group.comparison) group.comparison = Comparison{now, faults_->records().size(), {}};
    auto& [began, fault_count, round_began] = *group.comparison;
    if (!round_began) {
      round_began = now;
      group.states.read(kReadingTimeout, "replica check");
    }
    if (!group.states.is_over() && now - *round_began < 2 * kReadingTimeout) return kReplicaTick;
    group.has_command_worked |=
        std::ranges::any_of(group.states.readings(), &StateReading::is_success);
    const std::optional<StateViolation> found = group.states.disagreement(
        " after " + sim::duration_text(within) + " without faults or requests");
    if (found && *round_began - began < within) {
      round_began.reset();
      return std::clamp<sim::Duration>(began + within - now, kReplicaTick,
                                       2 * kReplicaTick + now - began);
    }
    conclude(group, found);
    return std::nullopt;
  }

  void conclude(Group& group, const std::optional<StateViolation>& found) {
    if (!group.has_command_worked) {
      context_.control.fail_to_start(*group.states.nodes().front(),
                                     "replicas.state fails on every node of " +
                                         group.states.group().name + ", so no state was compared");
    } else if (found) {
      group.has_evidence = true;
      auto key = found->key;
      if (group.options.after) key.cause += " during the run";  // It must not hide a later one.
      context_.properties.report(property_, key, found->description, {found->details});
    } else if (!group.options.after) {  // The recovery check needs evidence of its own.
      group.doubt = group.states.doubt();
      group.has_evidence |= !group.doubt;
      group.is_unchanged = is_healed_ && group.doubt && group.states.is_unchanged();
      if (std::ranges::all_of(groups_, &Group::is_covered)) context_.properties.held(property_);
    }
    group.is_done = found.has_value();
    group.comparison.reset();
  }

  const PhaseContext context_;
  sim::World& world_;
  const std::size_t property_;
  std::list<StateBaseline> baselines_;  // The recovery check has those of its groups.
  std::vector<Group> groups_;
  const sim::FaultDriver* faults_ = nullptr;
  bool is_healed_ = false;
};

}  // namespace

std::unique_ptr<DeploymentPhase> make_replica_phase(const PhaseContext& context) {
  const Deployment& deployment = context.control.deployment();
  if (!deployment.control.probed_group.empty() ||
      std::ranges::none_of(deployment.groups, is_compared_when_quiet))
    return nullptr;
  return std::make_unique<ReplicaPhase>(context);
}

}  // namespace ordeal::tools
