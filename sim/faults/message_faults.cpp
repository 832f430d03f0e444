#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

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

Victims victims_of(const MessagePattern& pattern) {
  if (pattern.from.empty()) return {pattern.to, {}};
  if (pattern.to.empty()) return {pattern.from, {}};
  return {{}, {LinkSet::one_way(pattern.from, pattern.to)}};
}

ActiveFault close_gate(Network& network, const MessagePattern& pattern, GateAction act,
                       std::uint64_t nth) {
  std::uint64_t held = 0;  // The matching messages that a hold had stopped earlier.
  if (act == GateAction::drop) {
    held = network.held_count(pattern, HeldSelection::all);
    network.drop_held(pattern, nth);
  }
  const bool has_dropped_held = held > 0 && nth <= held;
  if (nth != 0 && has_dropped_held) return {.heal = [] {}};
  const std::uint32_t gate = network.close_gate(pattern, act, nth == 0 ? 0 : nth - held);
  return {[=, &network] { network.open_gate(gate); },
          [=, &network] { return has_dropped_held || network.gate_has_acted(gate); }};
}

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
bool find_side(const FaultContext& context, const std::optional<Target>& target,
               const std::string& name, std::vector<NodeId>& side, std::string& text) {
  if (!target) return true;
  side = context.resolve(*target, name);
  text = side.empty() ? target_phrase(*target) : context.text(side);
  return !side.empty();
}

FaultPointer gate_fault(GateAction act, const MessageTarget& selector) {
  const std::string kind = act == GateAction::hold ? "hold" : "drop";
  FaultFields fields = {{kind, selector.type}};
  if (selector.from) fields.emplace_back("from", target_text(*selector.from));
  if (selector.to) fields.emplace_back("to", target_text(*selector.to));
  fields.emplace_back("nth", selector.nth == 0 ? "all" : std::to_string(selector.nth));
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    MessagePattern pattern;
    if (selector.type != "all") pattern.type = selector.type;
    std::string from;
    std::string to;
    const bool is_from = find_side(context, selector.from, name + "/from", pattern.from, from);
    const bool is_to = find_side(context, selector.to, name + "/to", pattern.to, to);
    const std::string text = selector_phrase(kind, selector, from, to);
    if (!is_from || !is_to) return {text + ": no matching node"};
    return {text, victims_of(pattern),
            [=](World& world) { return close_gate(world.network(), pattern, act, selector.nth); }};
  };
  return make_fault(fields, prepare, retarget_with(&gate_fault, act, selector));
}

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

FaultPointer hold_fault(MessageTarget selector) { return gate_fault(GateAction::hold, selector); }
FaultPointer drop_fault(MessageTarget selector) { return gate_fault(GateAction::drop, selector); }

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
        return hold_fault(message_target(arguments, /*default_nth=*/0));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer { return hold_fault(draw_message_target(draw)); },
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
        return drop_fault(message_target(arguments, /*default_nth=*/1));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer { return drop_fault(draw_message_target(draw)); },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_matching_message,
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::drop,
  };
}

}  // namespace ordeal::sim
