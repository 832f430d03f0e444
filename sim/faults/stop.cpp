#include "sim/faults/stop.hpp"

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

class ActiveStop final : public ActiveFault {
 public:
  ActiveStop(std::vector<NodeId> victims, bool is_clean, std::string version)
      : victims_(std::move(victims)), is_clean_(is_clean), version_(std::move(version)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    World& world = context.world();
    for (const NodeId victim : victims_) {
      is_clean_ ? world.shut_down(victim) : world.kill(victim);
      world.install(victim, version_);
    }
  }
  void end(FaultContext& context) override {
    for (const NodeId victim : victims_) context.world().start(victim);
  }

 private:
  std::vector<NodeId> victims_;
  bool is_clean_;
  std::string version_;
};

class Stop final : public Fault {
 public:
  Stop(Target target, bool is_clean, std::string version)
      : target_(std::move(target)), is_clean_(is_clean), version_(std::move(version)) {}
  std::string kind() const override { return is_clean_ ? "shutdown" : "kill"; }

  FaultFields fields() const override {
    FaultFields fields = {{kind(), target_text(target_)}};
    if (!version_.empty()) fields.push_back({"restart_as", version_});
    return fields;
  }

  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override {
    std::vector<NodeId> victims = context.resolve(target_, name);
    text = kind() + ' ' + target_phrase(target_) +
           (victims.empty() ? ": no matching node" : ": down already");
    // An upgrade also applies to a node that is already down.
    std::erase_if(victims,
                  [&](NodeId id) { return !context.world().is_up(id) && version_.empty(); });
    if (victims.empty()) return nullptr;
    text = kind() + ' ' + context.text(victims);
    if (!version_.empty()) text += ", into version " + version_;
    return std::make_unique<ActiveStop>(std::move(victims), is_clean_, version_);
  }

 private:
  Target target_;
  bool is_clean_;
  std::string version_;
};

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
        return std::make_shared<Stop>(arguments.value<Target>(), kIsClean,
                                      arguments.option<std::string>("restart_as").value_or(""));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
        return target ? std::make_shared<Stop>(*target, kIsClean, "") : nullptr;
      },
      .is_drawn_by_default = false,
      .substitute = Substitute::crash,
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
