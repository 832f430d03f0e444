#include "tools/backends/servers/operator_commands.hpp"

#include "sim/faults/operate.hpp"
#include "tools/backends/servers/member_replacement.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kCommandTimeout = std::chrono::minutes(1);

// A crash of the node unwinds the command's fiber.
class RunningCommand {
 public:
  explicit RunningCommand(DeploymentState& state) : state_(state) { ++state_.running_commands; }
  RunningCommand(const RunningCommand&) = delete;
  RunningCommand& operator=(const RunningCommand&) = delete;
  ~RunningCommand() { --state_.running_commands; }

 private:
  DeploymentState& state_;
};

void run_operator_command(sim::Node& node, DeploymentState& state, const std::string& name,
                          sim::Time requested_at) {
  const Deployment& deployment = state.deployment();
  if (node.id().value >= deployment.server_count()) return;
  const ListedMap<OperatorCommand>& commands = deployment.group_of(node.id().value).commands;
  if (!commands.contains(name))
    return state.announce(node, "the command " + name + " belongs to another group");
  if (commands.at(name).rejoin) return begin_replacement(node, state, name, requested_at);
  if (!run_logged_command(node, state, name, commands.at(name).command, kCommandTimeout)) return;
  node.emit(sim::CommandSucceeded{name, requested_at.time_since_epoch()});
  if (!commands.at(name).restarts) return;
  sim::World& world = node.world();
  world.kernel().at(world.now(), [&world, id = node.id()] {
    if (!world.is_up(id)) return;
    world.shut_down(id);
    world.start(id);
  });
}

}  // namespace

bool run_logged_command(sim::Node& node, DeploymentState& state, const std::string& name,
                        const Arguments& arguments, sim::Duration timeout) {
  const std::string subject = "the command " + name;
  state.announce(node, subject + " starts");
  const RunningCommand running(state);
  const auto status = state.run(node, state.command(node, arguments), timeout);
  state.announce(node,
                 subject + (status ? " ended with " + status->text() : " hangs, and is killed"));
  return status && status->is_success();
}

// A watcher must not change the world itself.
void serve_operator_commands(sim::World& world, DeploymentState& state) {
  world.watch<sim::CommandRequested>([&](const sim::CommandRequested& request, sim::Node& node) {
    world.kernel().at(world.now(), [&world, &state, &node, name = request.command] {
      if (!world.is_up(node.id())) return;
      node.spawn("operator", [&state, &node, name, now = world.now()] {
        run_operator_command(node, state, name, now);
      });
    });
  });
}

}  // namespace ordeal::tools
