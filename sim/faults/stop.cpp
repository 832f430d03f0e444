#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

ActiveFault stop_nodes(World& world, const std::vector<NodeId>& victims, bool is_clean,
                       const std::string& version) {
  for (const NodeId victim : victims) {
    is_clean ? world.shut_down(victim) : world.kill(victim);
    world.install(victim, version);
  }
  return {.heal = [=, &world] {
    for (const NodeId victim : victims) world.start(victim);
  }};
}

FaultPointer stop_fault(const Target& target, bool is_clean, const std::string& version) {
  const std::string kind = is_clean ? "shutdown" : "kill";
  FaultFields fields = {{kind, target_text(target)}};
  if (!version.empty()) fields.push_back({"restart_as", version});
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    std::vector<NodeId> victims = context.resolve(target, name);
    if (victims.empty()) return {kind + ' ' + target_phrase(target) + ": no matching node"};
    // An upgrade also applies to a node that is already down.
    std::erase_if(victims,
                  [&](NodeId id) { return !context.world().is_up(id) && version.empty(); });
    if (victims.empty()) return {kind + ' ' + target_phrase(target) + ": down already"};
    std::string text = kind + ' ' + context.text(victims);
    if (!version.empty()) text += ", into version " + version;
    return {text, {victims, {}}, [=](World& world) {
              return stop_nodes(world, victims, is_clean, version);
            }};
  };
  return make_fault(fields, prepare, retarget_with(&stop_fault, target, is_clean, version));
}

template <bool kIsClean>
FaultSpec stop_spec(std::string_view kind, std::string_view about, std::string_view example) {
  return {
      .kind = kind,
      .about = about,
      .example = example,
      .duration_alias = "restart_after",
      .heal_verb = "restarted",
      .options = {{.key = "restart_as", .type = ParameterType::version}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return stop_fault(arguments.value<Target>(), kIsClean,
                          arguments.option<std::string>("restart_as").value_or(""));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
        return target ? stop_fault(*target, kIsClean, "") : nullptr;
      },
      .is_drawn_by_default = false,
  };
}

}  // namespace

FaultSpec kill_spec() {
  return stop_spec<false>(
      "kill", "kills the process on nodes, which keep unsynced writes and refuse connections",
      "kill: n1, for: 2s");
}

FaultSpec shutdown_spec() {
  return stop_spec<true>(
      "shutdown", "shuts nodes down cleanly; for C++ protocols and exec programs, the same as kill",
      "shutdown: n1, for: 2s");
}

}  // namespace ordeal::sim
