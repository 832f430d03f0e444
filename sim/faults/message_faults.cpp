#include "sim/faults/message_faults.hpp"

#include <memory>

#include "sim/faults/fault_text.hpp"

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

FaultFields fields_of(const std::string& kind, const MessageTarget& selector) {
  FaultFields fields = {{kind, selector.type}};
  if (selector.from) fields.emplace_back("from", target_text(*selector.from));
  if (selector.to) fields.emplace_back("to", target_text(*selector.to));
  fields.emplace_back("nth", selector.nth == 0 ? "all" : std::to_string(selector.nth));
  return fields;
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
  void begin(FaultContext& context) override {
    Network& network = context.world().network();
    std::uint64_t left = nth_;
    if (act_ == GateAction::drop) {
      const std::uint64_t waiting = network.held_count(pattern_, HeldSelection::all);
      network.drop_held(pattern_, nth_);
      dropped_held_ = waiting > 0 && nth_ <= waiting;
      if (nth_ != 0 && dropped_held_) return;
      if (nth_ != 0) left = nth_ - waiting;
    }
    gate_ = network.close_gate(pattern_, act_, left);
  }
  bool has_acted(const FaultContext& context) const override {
    return dropped_held_ || context.world().network().gate_has_acted(gate_);
  }
  void end(FaultContext& context) override {
    if (gate_ != 0) context.world().network().open_gate(gate_);
  }

 private:
  MessagePattern pattern_;
  GateAction act_;
  std::uint64_t nth_;
  std::uint32_t gate_ = 0;
  bool dropped_held_ = false;  // it dropped a message that a hold had stopped earlier
};

// Returns a description such as "hold every Keep from n1 to n3" or "drop the 2nd Prepare to n2".
std::string selector_phrase(const std::string& act, const MessageTarget& selector,
                            const std::string& from, const std::string& to) {
  const std::string type = selector.type == "all" ? "message" : selector.type;
  std::string text =
      act + (selector.nth == 0 ? " every " : " the " + ordinal(selector.nth) + " ") + type;
  if (!from.empty()) text += " from " + from;
  if (!to.empty()) text += " to " + to;
  return text;
}

// Resolves the sender or receiver `target` into `side` and describes it in `text`. Returns false if
// a target is given but matches no node.
bool find_side(FaultContext& context, const std::optional<Target>& target, const std::string& name,
               std::vector<NodeId>& side, std::string& text) {
  if (!target) return true;
  side = context.resolve(*target, name);
  text = side.empty() ? target_phrase(*target) : context.text(side);
  return !side.empty();
}

std::unique_ptr<ActiveFault> prepare_gate(FaultContext& context, const std::string& name,
                                          const MessageTarget& selector, GateAction act,
                                          std::string& text) {
  MessagePattern pattern;
  if (selector.type != "all") pattern.type = selector.type;
  std::string from;
  std::string to;
  const bool is_from = find_side(context, selector.from, name + "/from", pattern.from, from);
  const bool is_to = find_side(context, selector.to, name + "/to", pattern.to, to);
  text = selector_phrase(act == GateAction::hold ? "hold" : "drop", selector, from, to);
  if (is_from && is_to) return std::make_unique<Gate>(std::move(pattern), act, selector.nth);
  text += ": no matching node";
  return nullptr;
}

}  // namespace

FaultFields Hold::fields() const { return fields_of("hold", selector_); }
FaultFields Drop::fields() const { return fields_of("drop", selector_); }

std::unique_ptr<ActiveFault> Hold::prepare(FaultContext& context, const std::string& name,
                                           std::string& text) const {
  return prepare_gate(context, name, selector_, GateAction::hold, text);
}

std::unique_ptr<ActiveFault> Drop::prepare(FaultContext& context, const std::string& name,
                                           std::string& text) const {
  return prepare_gate(context, name, selector_, GateAction::drop, text);
}

namespace {

std::vector<FaultParameter> message_options() {
  return {{.key = "from", .type = ParameterType::target},
          {.key = "to", .type = ParameterType::target},
          {.key = "nth", .type = ParameterType::position}};
}

MessageTarget message_target(const FaultArguments& arguments, std::uint64_t default_nth) {
  return {arguments.value<std::string>(), arguments.option<Target>("from"),
          arguments.option<Target>("to"),
          arguments.option<std::uint64_t>("nth").value_or(default_nth)};
}

// Selects every message of one type, or of all types, that one node sends or receives, that takes
// one link or, for a single type, that any node sends.
MessageTarget draw_message_target(FaultDraw& draw) {
  std::vector<std::string> types = draw.message_types();
  types.insert(types.end(), 1 + types.size() / 4, "all");
  MessageTarget selector{draw.choose("message", types), {}, {}, 0};
  const std::string route = draw.choose("route", {"from", "to", "link", "any"});
  if (route == "any" && selector.type != "all") return selector;
  (route == "to" ? selector.to : selector.from) = draw.choose_target();
  if (route != "link") return selector;
  std::vector<std::string> peers = draw.nodes();
  std::erase(peers, selector.from->name);
  if (!peers.empty()) selector.to = Target::of_node(draw.choose("peer", peers));
  return selector;
}

}  // namespace

FaultSpec hold_spec() {
  return {
      .kind = "hold",
      .about = "holds messages of one type just before delivery: all, or the nth",
      .example = "hold: AppendEntries, from: n1, to: n3, nth: all, for: 2s",
      .duration_alias = "release_after",
      .heal_verb = "released",
      .value_type = ParameterType::message_type,
      .options = message_options(),
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Hold>(message_target(arguments, /*default_nth=*/0));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        return std::make_shared<Hold>(draw_message_target(draw));
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_matching_message,
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::hold,
  };
}

FaultSpec drop_spec() {
  return {
      .kind = "drop",
      .about = "drops messages of one type just before delivery: the nth, or all",
      .example = "drop: RequestVote, from: n1, to: n3, nth: 1, for: 5s",
      .value_type = ParameterType::message_type,
      .options = message_options(),
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Drop>(message_target(arguments, /*default_nth=*/1));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        return std::make_shared<Drop>(draw_message_target(draw));
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_matching_message,
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::drop,
  };
}

}  // namespace ordeal::sim
