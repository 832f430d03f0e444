#include "sim/faults/aimed.hpp"

#include <memory>

#include "sim/faults/words.hpp"

namespace ordeal::sim {
namespace {

std::string ordinal(std::uint64_t number) {
  const std::uint64_t tens = number / 10 % 10;
  const std::uint64_t ones = number % 10;
  const char* ending = tens == 1 || ones == 0 || ones > 3 ? "th"
                       : ones == 1                        ? "st"
                       : ones == 2                        ? "nd"
                                                          : "rd";
  return std::to_string(number) + ending;
}

FaultFields words_of(const std::string& kind, const MessageTarget& aim) {
  FaultFields words = {{kind, aim.type}};
  if (aim.from) words.emplace_back("from", target_text(*aim.from));
  if (aim.to) words.emplace_back("to", target_text(*aim.to));
  words.emplace_back("nth", aim.nth == 0 ? "all" : std::to_string(aim.nth));
  return words;
}

class Gate final : public ActiveFault {
 public:
  Gate(MessagePattern pattern, GateAction act, std::uint64_t nth)
      : pattern_(std::move(pattern)), act_(act), nth_(nth) {}

  Victims victims() const override {
    if (pattern_.from.empty()) return {pattern_.to, {}};
    if (pattern_.to.empty()) return {pattern_.from, {}};
    return {{}, {LinkSet::one_way(pattern_.from, pattern_.to)}};
  }
  void begin(FaultContext& stage) override {
    Network& network = stage.world().network();
    std::uint64_t left = nth_;
    if (act_ == GateAction::lose) {
      const std::uint64_t waiting = network.held_count(pattern_, Waiting::all);
      network.lose_held(pattern_, nth_);
      dropped_held_ = waiting > 0 && nth_ <= waiting;
      if (nth_ != 0 && dropped_held_) return;
      if (nth_ != 0) left = nth_ - waiting;
    }
    gate_ = network.close_gate(pattern_, act_, left);
  }
  bool has_acted(const FaultContext& stage) const override {
    return dropped_held_ || stage.world().network().gate_has_acted(gate_);
  }
  void end(FaultContext& stage) override {
    if (gate_ != 0) stage.world().network().open_gate(gate_);
  }

 private:
  MessagePattern pattern_;
  GateAction act_;
  std::uint64_t nth_;
  std::uint32_t gate_ = 0;
  bool dropped_held_ = false;  // it dropped a message that a hold had stopped earlier
};

// Returns a description such as "hold every Keep from n1 to n3" or "drop the 2nd Prepare to n2".
std::string aim_phrase(const std::string& act, const MessageTarget& aim, const std::string& from,
                       const std::string& to) {
  const std::string type = aim.type == "all" ? "message" : aim.type;
  std::string text = act + (aim.nth == 0 ? " every " : " the " + ordinal(aim.nth) + " ") + type;
  if (!from.empty()) text += " from " + from;
  if (!to.empty()) text += " to " + to;
  return text;
}

// Resolves the sender or receiver `target` into `side` and describes it in `text`. Returns false if
// a target is given but matches no node.
bool find_side(FaultContext& stage, const std::optional<Target>& target, const std::string& name,
               std::vector<NodeId>& side, std::string& text) {
  if (!target) return true;
  side = stage.resolve(*target, name);
  text = side.empty() ? target_phrase(*target) : stage.text(side);
  return !side.empty();
}

std::unique_ptr<ActiveFault> aim_gate(FaultContext& stage, const std::string& name,
                                      const MessageTarget& aim, GateAction act, std::string& text) {
  MessagePattern pattern;
  if (aim.type != "all") pattern.type = aim.type;
  std::string from;
  std::string to;
  const bool is_from = find_side(stage, aim.from, name + "/from", pattern.from, from);
  const bool is_to = find_side(stage, aim.to, name + "/to", pattern.to, to);
  text = aim_phrase(act == GateAction::hold ? "hold" : "drop", aim, from, to);
  if (is_from && is_to) return std::make_unique<Gate>(std::move(pattern), act, aim.nth);
  text += ": nobody fits";
  return nullptr;
}

}  // namespace

FaultFields Hold::words() const { return words_of("hold", aim_); }
FaultFields Drop::words() const { return words_of("drop", aim_); }

std::unique_ptr<ActiveFault> Hold::aim(FaultContext& stage, const std::string& name,
                                       std::string& text) const {
  return aim_gate(stage, name, aim_, GateAction::hold, text);
}

std::unique_ptr<ActiveFault> Drop::aim(FaultContext& stage, const std::string& name,
                                       std::string& text) const {
  return aim_gate(stage, name, aim_, GateAction::lose, text);
}

}  // namespace ordeal::sim
