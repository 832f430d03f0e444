#include "sim/faults/operate.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

ActiveFault request_command(World& world, const std::vector<NodeId>& nodes,
                            const std::string& command) {
  const auto has_succeeded = std::make_shared<bool>(false);
  world.watch<CommandSucceeded>([=, now = world.now()](const CommandSucceeded& event, Node& node) {
    *has_succeeded |= event.command == command && event.requested_at == now.time_since_epoch() &&
                      std::ranges::contains(nodes, node.id());
  });
  for (const NodeId node : nodes) world.node(node).emit(CommandRequested{command});
  return {.has_acted = [=] { return *has_succeeded; }};
}

FaultPointer operate_fault(const Target& target, const std::string& command) {
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    std::vector<NodeId> nodes = context.resolve(target, name);
    std::erase_if(nodes, [&](NodeId id) { return !context.world().is_up(id); });
    if (nodes.empty()) return {command + " on " + target_phrase(target) + ": no such node is up"};
    return {command + " on " + context.text(nodes), {nodes, {}}, [=](World& world) {
              return request_command(world, nodes, command);
            }};
  };
  return make_fault({{kOperateKind, target_text(target)}, {"command", command}}, prepare,
                    retarget_with(&operate_fault, target, command));
}

}  // namespace

FaultSpec operate_spec() {
  return {
      .kind = kOperateKind,
      .about = "runs one of the `commands` of unmodified servers, as an operator would",
      .example = "operate: leader, command: compact",
      .options = {{.key = "command",
                   .type = ParameterType::command,
                   .required_as_in = "{at: 5s, operate: leader, command: compact}"}},
      .validate = [](const FaultArguments& arguments) -> std::optional<FaultDiagnostic> {
        if (!arguments.has_duration) return std::nullopt;
        return FaultDiagnostic{FaultDiagnostic::Kind::unused_duration,
                               "`for` has no effect: a command runs until it ends", "remove `for`"};
      },
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return operate_fault(arguments.value<Target>(),
                             arguments.option<std::string>("command").value_or(""));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        draw.mark_permanent();
        const std::optional<std::string> command = draw.specified("command");
        return command ? operate_fault(draw.choose_target(), *command) : nullptr;
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::command_failed,
  };
}

}  // namespace ordeal::sim
