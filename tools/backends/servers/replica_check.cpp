#include "tools/backends/servers/replica_check.hpp"

#include <algorithm>

#include "tools/backends/servers/state_difference.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using Reading = DeploymentState::Reading;

constexpr sim::Duration kReplicaTick = std::chrono::milliseconds(20);
constexpr sim::Duration kReadingTimeout = std::chrono::seconds(10);

}  // namespace

ReplicaCheck::ReplicaCheck(const protocols::Cluster& cluster, const NodeGroup& group,
                           RecoveryCheck::Report report)
    : world_(cluster.world),
      state_(DeploymentState::of(cluster)),
      group_(group),
      report_(std::move(report)) {}

void ReplicaCheck::before_faults(const sim::FaultDriver& faults) {
  faults_ = &faults;
  if (const auto every = group_.replicas->every)
    world_.kernel().at(world_.now() + *every, [this] { tick(); });
}

void ReplicaCheck::before_healing() {
  is_healed_ = true;
  end_comparison();
}

void ReplicaCheck::tick() {
  if (is_healed_ || is_done_) return;
  sim::Duration delay = kReplicaTick;
  if (comparison_ && comparison_->fault_count != faults_->records().size()) {
    end_comparison();
    delay = *group_.replicas->every;
  } else if (comparison_ || is_quiet()) {
    delay = compare();
    if (delay == sim::Duration::zero()) delay = *group_.replicas->every;
  }
  world_.kernel().at(world_.now() + delay, [this] { tick(); });
}

bool ReplicaCheck::is_quiet() const {
  return !faults_->has_active_faults() && state_->is_set_up() && state_->comparisons == 0 &&
         state_->running_commands == 0 && !state_->replacement &&
         std::ranges::none_of(state_->supervision.nodes, [](const auto& entry) {
           return entry.second.unready_since.has_value();
         });
}

sim::Duration ReplicaCheck::advance() {
  if (is_done_ || !state_->has_started()) return {};
  const sim::Duration delay = compare();
  is_done_ = delay == sim::Duration::zero();
  return delay;
}

// The pause between two rounds grows with the time so far, because each starts a process on every
// replica. Returns zero at the end of the comparison.
sim::Duration ReplicaCheck::compare() {
  const ReplicaOptions& options = *group_.replicas;
  if (!comparison_) {
    comparison_ = {world_.now(), faults_->records().size()};
    ++state_->comparisons;
  }
  auto& [began, fault_count, round_began, readings] = *comparison_;
  if (readings.empty()) {
    round_began = world_.now();
    for (const std::string& node : group_.nodes)
      readings.push_back(
          state_->read_state(*world_.find(node), options.state, kReadingTimeout, "replica check"));
  }
  const bool is_over = std::ranges::all_of(readings, &Reading::is_over);
  if (!is_over && world_.now() - round_began < 2 * kReadingTimeout) return kReplicaTick;
  has_command_worked_ |= std::ranges::any_of(readings, &Reading::is_success);
  const std::optional<RecoveryCheck::Violation> found = violation();
  if (found && round_began - began < options.within) {
    readings.clear();
    return std::clamp<sim::Duration>(began + options.within - world_.now(), kReplicaTick,
                                     2 * kReplicaTick + world_.now() - began);
  }
  if (!has_command_worked_) {
    state_->fail_to_start(
        *world_.find(group_.nodes.front()),
        "replicas.state fails on every node of " + group_.name + ", so no state was compared");
  } else if (found || readings.front()->has_text()) {
    has_evidence_ = true;
    report_(kReplicasAgree, found);
  }
  is_done_ = found.has_value();
  end_comparison();
  return {};
}

std::optional<RecoveryCheck::Violation> ReplicaCheck::violation() const {
  const auto& readings = comparison_->readings;
  const std::string when =
      " after " + sim::duration_text(group_.replicas->within) + " without faults or requests";
  for (std::size_t i = 0; i < readings.size(); ++i) {
    const std::string &name = group_.nodes[i], &first = group_.nodes.front();
    if (!readings[i]->is_success())
      return RecoveryCheck::unreadable(*state_, group_, *world_.find(name), when);
    if (readings[i]->text == readings.front()->text) continue;
    return {{first + " and " + name + " have different states" + when,
             {"The states of " + first + " (-) and " + name + " (+)",
              state_difference(readings.front()->text, readings[i]->text), SectionKind::difference},
             {group_.name, kDifferentState, ""}}};
  }
  return std::nullopt;
}

void ReplicaCheck::end_comparison() {
  if (std::exchange(comparison_, std::nullopt)) --state_->comparisons;
}

}  // namespace ordeal::tools
