// Declares and parses the events that start a fault.
#include <algorithm>
#include <array>

#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

struct TriggerForm {
  std::string_view event_key;
  std::string_view node_key;
  sim::Trigger::Kind kind;
};

constexpr std::array kTriggerForms = {
    TriggerForm{"failpoint", "node", sim::Trigger::Kind::failpoint},
    TriggerForm{"role", "node", sim::Trigger::Kind::role},
    TriggerForm{"sent", "from", sim::Trigger::Kind::sent},
    TriggerForm{"delivered", "to", sim::Trigger::Kind::delivered}};

// Sets the kind of `trigger`. Reports an error unless `fields` has the keys of exactly one kind.
void select_trigger_kind(const Fields& fields, sim::Trigger& trigger) {
  const auto form = std::ranges::find_if(
      kTriggerForms, [&](const TriggerForm& each) { return fields.find(each.event_key); });
  if (form == kTriggerForms.end()) {
    return void(fields.require("failpoint", "at: {failpoint: became_leader, count: 2}"));
  }
  trigger.kind = form->kind;
  for (const TriggerForm& other : kTriggerForms) {
    if (other.kind != form->kind && fields.reject_both(form->event_key, other.event_key)) return;
    if (other.node_key != form->node_key && fields.reject_both(form->event_key, other.node_key))
      return;
  }
}

}  // namespace

KeySet event_keys(const EventFields& event) {
  const Codec message = as::reference(event.message, read_message_type);
  return {key("sent", message, "a message of this type is sent"),
          key("held", message, "a message of this type is held"),
          key("delivered", message, "a message of this type is delivered"),
          key("failpoint", as::quoted(as::reference(event.name, read_failpoint)),
              "a node reaches this failpoint"),
          key("role", as::reference(event.name, read_role, Form::name), "a node takes this role"),
          key("from", as::node(event.from, true), "the sender of the message"),
          key("to", as::node(event.to, true), "the receiver of the message"),
          key("node", as::node(event.node, event.allow_client),
              "the node that reaches the failpoint or takes the role")};
}

KeySet trigger_keys(sim::PlannedFault& planned) {
  auto& [kind, name, node, count] = *planned.trigger;
  KeySet keys = event_keys({name, node, node, name, node, true})
                    .only({"failpoint", "role", "sent", "delivered", "node", "from", "to"});
  keys.add_all(
      {key("count", as::count(count, 1, 1'000'000'000), "the occurrence of the event to use")
           .called("the count of a trigger"),
       key("after", as::duration(planned.at), "the time from which events count"),
       key("within", as::duration(planned.trigger_timeout, sim::Duration{1}),
           "the time after which the fault starts anyway")});
  return keys;
}

void read_trigger(const Input& in, sim::PlannedFault& planned) {
  planned.trigger.emplace();
  const Fields fields(in.document, in.value, in.subject, trigger_keys(planned));
  select_trigger_kind(fields, *planned.trigger);
  fields.read(in.context);
  if (planned.trigger_timeout && !planned.at) planned.at = sim::Time{};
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
