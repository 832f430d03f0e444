#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

ActiveFault crash_nodes(World& world, const std::vector<NodeId>& victims, UnsyncedWrites rule,
                        const CrashOptions& options) {
  for (const NodeId victim : victims) {
    world.kernel().machine(victim).refuses_calls = options.refuses_calls;
    world.crash(victim, rule);
    world.install(victim, options.version);
  }
  return {.heal = [=, &world] {
    for (const NodeId victim : victims) world.start(victim);
  }};
}

// Names the semantics that decide about the victims' unsynced changes, if any of them can be lost.
std::string semantics_remark(World& world, const std::vector<NodeId>& victims,
                             UnsyncedWrites rule) {
  if (rule == UnsyncedWrites::keep || rule == UnsyncedWrites::wipe) return {};
  for (const NodeId victim : victims) {
    Disk& disk = world.node(victim).disk();
    if (!disk.has_unsynced_changes()) continue;
    return disk.semantics() == DiskSemantics::ext4 ? " (ext4 semantics)" : " (POSIX semantics)";
  }
  return {};
}

// Returns the scenario keywords for UnsyncedWrites, in enumerator order.
std::vector<std::string> unsynced_writes_names() {
  return {"random", "lose-unsynced", "keep-unsynced", "tear-unsynced", "wipe"};
}

PreparedFault prepare_crash(const FaultContext& context, const std::string& name,
                            const Target& target, UnsyncedWrites rule,
                            const CrashOptions& options) {
  const std::vector<NodeId> matched = context.resolve(target, name);
  std::vector<NodeId> victims;
  for (const NodeId node : matched) {
    // The machine of a killed program can still lose power. An upgrade also applies to any node
    // that is already down.
    const bool loses_power =
        context.world().kernel().machine(node).refuses_calls && !options.refuses_calls;
    if (context.world().is_up(node) || loses_power || !options.version.empty())
      victims.push_back(node);
  }
  if (victims.empty()) {
    return {"crash " + target_phrase(target) +
            (matched.empty() ? ": no matching node" : ": down already")};
  }
  std::string text = "crash " + context.text(victims);
  if (rule == UnsyncedWrites::lose) text += ", unsynced writes lost";
  if (rule == UnsyncedWrites::keep) text += ", unsynced writes kept";
  if (rule == UnsyncedWrites::tear) text += ", unsynced writes torn";
  if (rule == UnsyncedWrites::wipe) text += ", with an empty disk afterwards";
  if (options.refuses_calls) text += ", calls refused";
  if (!options.version.empty()) text += ", into version " + options.version;
  return {text,
          {victims, {}},
          [=](World& world) { return crash_nodes(world, victims, rule, options); },
          semantics_remark(context.world(), victims, rule)};
}

}  // namespace

FaultPointer crash_fault(Target target, UnsyncedWrites rule, CrashOptions options) {
  FaultFields fields = {{"crash", target_text(target)},
                        {"disk", unsynced_writes_names()[static_cast<std::size_t>(rule)]}};
  if (options.refuses_calls) fields.push_back({"calls", "refused"});
  if (!options.version.empty()) fields.push_back({"restart_as", options.version});
  const auto prepare = [=](const FaultContext& context, const std::string& name) {
    return prepare_crash(context, name, target, rule, options);
  };
  return make_fault(fields, prepare, retarget_with(&crash_fault, target, rule, options));
}

FaultSpec crash_spec() {
  return {
      .kind = "crash",
      .about =
          "cuts power to nodes, which may lose unsynced writes; a crashed client sends no "
          "requests until it restarts",
      .example = "crash: n5, for: 2s, disk: lose-unsynced",
      .duration_alias = "restart_after",
      .heal_verb = "restarted",
      .options = {{.key = "disk",
                   .type = ParameterType::choice,
                   .description = "\"disk\" of a crash",
                   .choices = unsynced_writes_names(),
                   .facility = Facility::disk,
                   .facility_choices = {"lose-unsynced", "tear-unsynced", "wipe"}},
                  {.key = "calls",
                   .type = ParameterType::choice,
                   .choices = {"unanswered", "refused"},
                   .facility = Facility::calls,
                   .facility_choices = {"refused"}},
                  {.key = "restart_as", .type = ParameterType::version}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return crash_fault(arguments.value<Target>(), arguments.choice<UnsyncedWrites>("disk"),
                           CrashOptions{arguments.choice<bool>("calls"),
                                        arguments.option<std::string>("restart_as").value_or("")});
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
        const std::size_t disk = draw.specified_index("disk", unsynced_writes_names()).value_or(0);
        return target ? crash_fault(*target, static_cast<UnsyncedWrites>(disk)) : nullptr;
      },
      .substitute = Substitute::crash,
  };
}

}  // namespace ordeal::sim
