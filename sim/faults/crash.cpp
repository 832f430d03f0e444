#include "sim/faults/crash.hpp"

#include "sim/faults/words.hpp"

namespace ordeal::sim {
namespace {

class ActiveCrash final : public ActiveFault {
 public:
  ActiveCrash(std::vector<NodeId> victims, UnsyncedWrites rule, AfterCrash after)
      : victims_(std::move(victims)), rule_(rule), after_(std::move(after)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& stage) override {
    for (const NodeId victim : victims_) {
      stage.world().crash(victim, rule_);
      stage.world().kernel().machine(victim).refuses_calls = after_.refuses_calls;
      stage.world().install(victim, after_.version);
    }
  }
  void end(FaultContext& stage) override {
    for (const NodeId victim : victims_) stage.world().start(victim);
  }

 private:
  std::vector<NodeId> victims_;
  UnsyncedWrites rule_;
  AfterCrash after_;
};

}  // namespace

std::string unsynced_writes_text(UnsyncedWrites rule) {
  switch (rule) {
    case UnsyncedWrites::random:
      return "random";
    case UnsyncedWrites::lose:
      return "lose-unsynced";
    case UnsyncedWrites::keep:
      return "keep-unsynced";
    case UnsyncedWrites::tear:
      return "tear-unsynced";
    case UnsyncedWrites::wipe:
      return "wipe";
  }
  return "";
}

FaultFields Crash::words() const {
  FaultFields words = {{"crash", target_text(target_)}, {"disk", unsynced_writes_text(rule_)}};
  if (after_.refuses_calls) words.push_back({"calls", "refused"});
  if (!after_.version.empty()) words.push_back({"restart_as", after_.version});
  return words;
}

std::unique_ptr<ActiveFault> Crash::aim(FaultContext& stage, const std::string& name,
                                        std::string& text) const {
  const std::vector<NodeId> meant = stage.resolve(target_, name);
  std::vector<NodeId> victims;
  for (const NodeId node : meant) {
    // An upgrade also applies to a node that is already down.
    if (stage.world().is_up(node) || !after_.version.empty()) victims.push_back(node);
  }
  if (victims.empty()) {
    text = "crash " + target_phrase(target_) + (meant.empty() ? ": nobody fits" : ": down already");
    return nullptr;
  }
  text = "crash " + stage.text(victims);
  if (rule_ == UnsyncedWrites::lose) text += ", unsynced writes lost";
  if (rule_ == UnsyncedWrites::keep) text += ", unsynced writes kept";
  if (rule_ == UnsyncedWrites::tear) text += ", unsynced writes torn";
  if (rule_ == UnsyncedWrites::wipe) text += ", with an empty disk afterwards";
  if (after_.refuses_calls) text += ", calls refused";
  if (!after_.version.empty()) text += ", into version " + after_.version;
  return std::make_unique<ActiveCrash>(std::move(victims), rule_, after_);
}

}  // namespace ordeal::sim
