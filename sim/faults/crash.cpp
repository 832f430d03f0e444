#include "sim/faults/crash.hpp"

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

class ActiveCrash final : public ActiveFault {
 public:
  ActiveCrash(std::vector<NodeId> victims, UnsyncedWrites rule, CrashOptions options,
              std::string remark)
      : victims_(std::move(victims)),
        rule_(rule),
        options_(std::move(options)),
        remark_(std::move(remark)) {}
  std::string remark() const override { return remark_; }
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    for (const NodeId victim : victims_) {
      context.world().kernel().machine(victim).refuses_calls = options_.refuses_calls;
      context.world().crash(victim, rule_);
      context.world().install(victim, options_.version);
    }
  }
  void end(FaultContext& context) override {
    for (const NodeId victim : victims_) context.world().start(victim);
  }

 private:
  std::vector<NodeId> victims_;
  UnsyncedWrites rule_;
  CrashOptions options_;
  std::string remark_;
};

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

}  // namespace

std::string unsynced_writes_text(UnsyncedWrites rule) {
  return unsynced_writes_names()[static_cast<std::size_t>(rule)];
}

FaultFields Crash::fields() const {
  FaultFields fields = {{"crash", target_text(target_)}, {"disk", unsynced_writes_text(rule_)}};
  if (options_.refuses_calls) fields.push_back({"calls", "refused"});
  if (!options_.version.empty()) fields.push_back({"restart_as", options_.version});
  return fields;
}

std::unique_ptr<ActiveFault> Crash::prepare(FaultContext& context, const std::string& name,
                                            std::string& text) const {
  const std::vector<NodeId> matched = context.resolve(target_, name);
  std::vector<NodeId> victims;
  for (const NodeId node : matched) {
    // The machine of a killed program can still lose power. An upgrade also applies to any node
    // that is already down.
    const bool loses_power =
        context.world().kernel().machine(node).refuses_calls && !options_.refuses_calls;
    if (context.world().is_up(node) || loses_power || !options_.version.empty())
      victims.push_back(node);
  }
  if (victims.empty()) {
    text = "crash " + target_phrase(target_) +
           (matched.empty() ? ": no matching node" : ": down already");
    return nullptr;
  }
  text = "crash " + context.text(victims);
  if (rule_ == UnsyncedWrites::lose) text += ", unsynced writes lost";
  if (rule_ == UnsyncedWrites::keep) text += ", unsynced writes kept";
  if (rule_ == UnsyncedWrites::tear) text += ", unsynced writes torn";
  if (rule_ == UnsyncedWrites::wipe) text += ", with an empty disk afterwards";
  if (options_.refuses_calls) text += ", calls refused";
  if (!options_.version.empty()) text += ", into version " + options_.version;
  std::string remark = semantics_remark(context.world(), victims, rule_);
  return std::make_unique<ActiveCrash>(std::move(victims), rule_, options_, std::move(remark));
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
        return std::make_shared<Crash>(
            arguments.value<Target>(), arguments.choice<UnsyncedWrites>("disk"),
            CrashOptions{arguments.choice<bool>("calls"),
                         arguments.option<std::string>("restart_as").value_or("")});
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
        const std::size_t disk = draw.specified_index("disk", unsynced_writes_names()).value_or(0);
        return target ? std::make_shared<Crash>(*target, static_cast<UnsyncedWrites>(disk))
                      : nullptr;
      },
      .substitute = Substitute::crash,
  };
}

}  // namespace ordeal::sim
