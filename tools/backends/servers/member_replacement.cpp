#include "tools/backends/servers/member_replacement.hpp"

#include <algorithm>
#include <array>

#include "sim/faults/operate.hpp"
#include "tools/backends/servers/operator_commands.hpp"

namespace ordeal::tools {
namespace {

using Stage = DeploymentState::Replacement::Stage;

constexpr sim::Duration kStepTimeout = std::chrono::seconds(10);
constexpr sim::Duration kStepBackoffMin = std::chrono::milliseconds(100);
constexpr sim::Duration kStepBackoffMax = std::chrono::seconds(2);

bool is_at_stage(const sim::Node& node, const DeploymentState& state, Stage stage) {
  return state.replacement && state.replacement->node == node.id() &&
         state.replacement->stage == stage;
}

const OperatorCommand& replacing_command(const DeploymentState& state) {
  return state.deployment()
      .group_of(state.replacement->node.value)
      .commands.at(state.replacement->command);
}

// `suffix` follows the command's name in the log.
void repeat_step(sim::Node& node, DeploymentState& state, const Arguments& step,
                 const char* suffix) {
  const std::string name = state.replacement->command + suffix;
  for (sim::Duration backoff = kStepBackoffMin;
       !step.empty() && !run_logged_command(node, state, name, step, kStepTimeout);
       backoff = std::min(2 * backoff, kStepBackoffMax)) {
    node.sleep(backoff);
  }
}

void remove_and_wipe(sim::Node& node, DeploymentState& state) {
  repeat_step(node, state, replacing_command(state).command, "");
  node.emit(sim::CommandSucceeded{state.replacement->command,
                                  state.replacement->requested_at.time_since_epoch()});
  sim::World& world = node.world();
  const std::uint32_t incarnation = world.kernel().machine(node.id()).incarnation;
  world.kernel().at(world.now(), [&world, &state, &node, incarnation] {
    // After a crash at this instant, or a shutdown, the next incarnation repeats the removal.
    if (!world.is_up(node.id()) || state.supervision.nodes.at(node.id()).is_shutting_down ||
        world.kernel().machine(node.id()).incarnation != incarnation)
      return;
    state.announce(node, "the node has been removed, and restarts with an empty disk");
    state.replacement->stage = Stage::add;
    state.rejoin_variables[node.id()] = replacing_command(state).rejoin->environment;
    world.crash(node.id(), sim::UnsyncedWrites::wipe);
    world.start(node.id());
  });
}

void promote_when_ready(sim::Node& node, DeploymentState& state) {
  while (state.supervision.nodes.at(node.id()).unready_since)
    node.sleep(std::chrono::milliseconds(10));
  state.replacement->stage = Stage::promote;
  repeat_step(node, state, replacing_command(state).rejoin->promote, " (promote)");
  state.announce(node, "the node has been replaced");
  state.replacement.reset();
}

}  // namespace

void begin_replacement(sim::Node& node, DeploymentState& state, const std::string& name,
                       sim::Time requested_at) {
  const std::string skipped = "the command " + name + " is skipped: ";
  if (state.replacement) return state.announce(node, skipped + "a replacement is in progress");
  if (!state.has_started()) return state.announce(node, skipped + "the cluster has not started");
  if (state.deployment().group_of(node.id().value).nodes.size() < 2)
    return state.announce(node, skipped + "the group has no other node");
  state.replacement = {node.id(), name, requested_at};
  resume_replacement(node, state);
}

void resume_replacement(sim::Node& node, DeploymentState& state) {
  if (!state.replacement || state.replacement->node != node.id()) return;
  if (is_at_stage(node, state, Stage::add)) {
    repeat_step(node, state, replacing_command(state).rejoin->add, " (add)");
    state.replacement->stage = Stage::start;
  }
  const auto rest = is_at_stage(node, state, Stage::remove) ? remove_and_wipe : promote_when_ready;
  node.spawn("replacement", [&node, &state, rest] { rest(node, state); });
}

bool is_between_memberships(const sim::Node& node, const DeploymentState& state) {
  return is_at_stage(node, state, Stage::remove) || is_at_stage(node, state, Stage::start);
}

std::string pending_replacement_text(const sim::World& world, const DeploymentState& state) {
  constexpr std::array kSteps = {"removed", "added again", "ready again", "promoted"};
  return world.node(state.replacement->node).name() + " was never " +
         kSteps[static_cast<std::size_t>(state.replacement->stage)] + " by the command " +
         state.replacement->command;
}

}  // namespace ordeal::tools
