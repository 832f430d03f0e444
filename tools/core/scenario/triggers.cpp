#include <algorithm>
#include <array>

#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

// Parses a fault trigger: {failpoint: voted, node: n1}, {sent: Vote, from: n1}, {delivered: Vote,
// to: n1} or {role: leader}.
std::optional<sim::Trigger> read_trigger_event(ParseContext& context, const Fields& fields) {
  using Kind = sim::Trigger::Kind;
  struct Row {
    std::string_view event_key;
    std::string_view node_key;
    Kind kind;
    std::optional<std::string> (*read)(ParseContext&, const Value&);
  };
  constexpr std::array<Row, 4> kRows = {{{"failpoint", "node", Kind::failpoint, read_failpoint},
                                         {"role", "node", Kind::role, read_role},
                                         {"sent", "from", Kind::sent, read_message_type},
                                         {"delivered", "to", Kind::delivered, read_message_type}}};
  const auto row = std::ranges::find_if(
      kRows, [&](const Row& one) { return fields.find(one.event_key) != nullptr; });
  if (row == kRows.end()) {
    static_cast<void>(fields.require("failpoint", "at: {failpoint: became_leader, count: 2}"));
    return std::nullopt;
  }
  for (const Row& other : kRows) {
    if (other.kind != row->kind && fields.reject_both(row->event_key, other.event_key))
      return std::nullopt;
    if (other.node_key != row->node_key && fields.reject_both(row->event_key, other.node_key))
      return std::nullopt;
  }
  const auto name = row->read(context, *fields.find(row->event_key));
  if (!name) return std::nullopt;
  sim::Trigger trigger{row->kind, *name, "", 1};
  if (const Value* node_key = fields.find(row->node_key)) {
    const auto node = read_node_name(context, *node_key, true);
    if (!node) return std::nullopt;
    trigger.node = *node;
  }
  return trigger;
}

}  // namespace

bool read_trigger(ParseContext& context, const Value& at, sim::PlannedFault& planned) {
  Document& document = context.document;
  const Fields fields(document, at, "\"at\"", ScenarioKeys::trigger());
  planned.trigger = read_trigger_event(context, fields);
  bool is_valid = planned.trigger.has_value();
  if (fields.find("count") != nullptr) {
    const auto number = fields.count("count", "the count of a trigger");
    if (number && planned.trigger) planned.trigger->count = *number;
    is_valid = is_valid && number.has_value();
  }
  if (const Value* after = fields.find("after")) {
    const auto time = read_duration(document, *after);
    if (time) planned.at = sim::Time{*time};
    is_valid = is_valid && time.has_value();
  }
  if (const Value* within = fields.find("within")) {
    planned.trigger_timeout = read_duration(document, *within, sim::Duration{1});
    if (!planned.at) planned.at = sim::Time{};
    is_valid = is_valid && planned.trigger_timeout.has_value();
  }
  return is_valid;
}

std::vector<sim::Trigger> triggers_of(const protocols::ProtocolSpec& spec,
                                      const protocols::Settings& settings) {
  using Kind = sim::Trigger::Kind;
  std::vector<sim::Trigger> triggers;
  const auto add = [&](Kind kind, const std::vector<std::string>& names) {
    for (const std::string& name : names) triggers.push_back({kind, name, "", 1});
  };
  const std::vector<std::string> messages =
      names_enabled_by(spec, settings, spec.vocabulary.messages);
  add(Kind::failpoint, names_enabled_by(spec, settings, spec.vocabulary.failpoints));
  if (spec.vocabulary.roles) add(Kind::role, *spec.vocabulary.roles);
  add(Kind::sent, messages);
  add(Kind::delivered, messages);
  return triggers;
}

}  // namespace ordeal::tools
