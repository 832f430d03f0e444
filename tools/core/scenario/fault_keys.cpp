// Declares the keys of faults and of the steps of a script.
#include <algorithm>

#include "sim/faults/enumeration.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/value_types.hpp"

namespace ordeal::tools {
namespace {

KeySpec fault_id_key() {
  return {"id", types::text(), "names the fault in overrides, reports and steps"};
}

ValueType target_type() {
  return types::named("target", [] {
    return types::suggesting(
        types::any_of({types::text(), types::single_key(ScenarioKeys::target())}),
        {"any", "minority", "all", "trigger_node"});
  });
}

ValueType position_type() { return types::any_of({types::count(1), types::choice({"all"})}); }

ValueType fault_kinds_type(const std::vector<std::string>& kinds) {
  return types::any_of({types::choice({"all"}), types::list(types::choice(kinds))});
}

ValueType parameter_type(const sim::FaultParameter& parameter) {
  using Type = sim::ParameterType;
  switch (parameter.type) {
    case Type::target:
      return target_type();
    case Type::groups:
      return types::list(ScenarioKeys::node_list_type(), 2);
    case Type::from_to:
      return types::map(ScenarioKeys::one_way_cut());
    case Type::ring:
      return ScenarioKeys::node_list_type();
    case Type::choice:
      return types::choice(parameter.choices);
    case Type::boolean:
      return types::boolean();
    case Type::text:
    case Type::version:
    case Type::message_type:
      return types::text();
    case Type::name:
      return types::name();
    case Type::position:
      return position_type();
    case Type::probability:
      return types::fraction();
    case Type::distribution:
      return ScenarioKeys::distribution_type();
    case Type::offset:
      return types::offset();
    case Type::drift:
      return types::drift();
    case Type::bandwidth:
      return types::bandwidth();
    case Type::factor:
      return types::decimal(1, 1000);
  }
  return {};
}

// Returns the keys of both forms that a fault can have in `faults`.
KeySet listed_fault_keys(const sim::FaultSpec& spec) {
  return KeySet::merged({ScenarioKeys::fault(spec, FaultStart::planned),
                         ScenarioKeys::fault(spec, FaultStart::repeated)});
}

KeySpec result_key() {
  const auto type = [] {
    return types::when(types::dictionary({}), types::single_key(ScenarioKeys::result()));
  };
  return {"result", types::named("result", type),
          "the expected result: ok, fail, info, any, a value, or {fail: REASON}"};
}

std::vector<KeySpec> link_end_keys() {
  return {{"from", types::text(), "the sender of the message"},
          {"to", types::text(), "the receiver of the message"}};
}

}  // namespace

ValueType ScenarioKeys::fault_type() {
  const ValueType start = types::named("fault_start", [] {
    return types::having_one({"at", "at_failpoint", "every"});
  });
  std::vector<KeySpec> forms = {{"random", types::map(random_faults())},
                                {"each", types::map(each_fault())}};
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    forms.push_back(
        {std::string(spec.kind), types::all_of({types::map(listed_fault_keys(spec)), start})});
  }
  return types::by_key(forms, any_fault());
}

KeySet ScenarioKeys::fault(const sim::FaultSpec& spec, FaultStart start) {
  KeySet keys = {fault_id_key()};
  if (start == FaultStart::planned) {
    const auto at = [] { return types::time_or(types::duration(), types::map(trigger())); };
    keys.add_all({{"at", types::named("at", at), "the time or the trigger that starts the fault"},
                  {"at_failpoint", types::text(), "the failpoint that starts the fault"}});
  }
  const std::string kind(spec.kind);
  const std::string example = "; for example {" + std::string(spec.example) + '}';
  keys.add({kind, parameter_type({.type = spec.value_type}), std::string(spec.about) + example});
  for (const sim::FaultParameter& option : spec.options) {
    keys.add({option.key, parameter_type(option), "an option of `" + kind + '`' + example,
              !option.required_as_in.empty()});
  }
  if (spec.selects_links) {
    keys.add_all(
        {{"links", types::choice({"all"}), "affects all links, which is the default"},
         {"touching", target_type(), "affects all links of this target"},
         {"link", types::pattern("[^>]+>.+", "a link such as n1>n3"), "affects one direction"}});
  }
  keys.add({"for", types::duration(), "the duration of the fault"});
  if (!spec.duration_alias.empty()) keys.add_alias(spec.duration_alias, "for");
  if (start == FaultStart::planned) {
    keys.add({"one_by_one", types::duration(),
              "affects `all` or `GROUP.all` in turn, at this interval"});
  } else if (start == FaultStart::repeated) {
    keys.add({"every", types::duration_range(), "repeats the fault at this interval"});
  }
  return keys;
}

KeySet ScenarioKeys::random_faults() {
  std::vector<std::string> units = {"clients"};
  for (const DomainSpec& each : kDomainSpecs) units.emplace_back(each.plural);
  KeySet keys = {
      fault_id_key(),
      {"first", types::duration(), "the time of the first fault"},
      {"every", types::duration_range(), "the interval between faults", kRequiredKey},
      {"random", fault_kinds_type(sim::random_fault_kinds(false)),
       "injects faults that are drawn from these kinds"},
      {"among", types::any_of({types::choice(units), node_list_type()}), "the possible targets"},
      {"for", types::duration_range(), "the duration of each fault"},
      {"max_down", types::choice({"minority", "all"}),
       "the limit on the nodes that are out of service at once"},
      {"timing", types::choice({"triggers", "random"}),
       "whether faults start at events of the protocol or at random times"}};
  keys.add_alias("lasts", "for");
  return keys;
}

KeySet ScenarioKeys::each_fault() {
  KeySet keys = {
      fault_id_key(),
      {"each", fault_kinds_type(sim::each_fault_kinds()),
       "injects each of these kinds into each node at each failpoint"},
      {"times", types::count(1, 1'000), "the number of occurrences of each failpoint to use"},
      {"pairs", types::boolean(), "whether to run pairs of these faults too"},
      {"for", types::duration(), "the duration of each fault"}};
  keys.add_alias("lasts", "for");
  return keys;
}

KeySet ScenarioKeys::any_fault() {
  std::vector<KeySet> sets;
  for (const sim::FaultSpec& spec : sim::fault_table()) sets.push_back(listed_fault_keys(spec));
  sets.push_back(random_faults());
  sets.push_back(each_fault());
  return KeySet::merged(sets);
}

KeySet ScenarioKeys::trigger() {
  KeySet keys = until().only({"failpoint", "role", "sent", "delivered", "node", "from", "to"});
  keys.add_all({{"count", types::count(1, 1'000'000'000), "the occurrence of the event to use"},
                {"after", types::duration(), "the time from which events count"},
                {"within", types::duration(), "the time after which the fault starts anyway"}});
  return keys;
}

KeySet ScenarioKeys::target() {
  KeySet keys = {{"role", types::name(), "the node that has this role"},
                 {"node", types::text(), "a node or client"}};
  keys.add_all(domain().keys());
  return keys;
}

KeySet ScenarioKeys::domain() {
  KeySet keys;
  for (const DomainSpec& each : kDomainSpecs) {
    keys.add({each.key, types::text(), std::string("the machines of this ") + each.key});
  }
  return keys;
}

ValueType ScenarioKeys::node_list_type() {
  return types::named("node_list", [] {
    const ValueType machines = types::single_key(domain());
    return types::any_of({types::list(types::any_of({types::text(), machines})), machines});
  });
}

KeySet ScenarioKeys::one_way_cut() {
  return {{"from", node_list_type(), "the senders whose messages are lost", kRequiredKey},
          {"to", node_list_type(), "the receivers of those messages", kRequiredKey}};
}

ValueType ScenarioKeys::step_type() {
  std::vector<KeySpec> forms;
  std::vector<KeySet> sets;
  for (const StepSpec& spec : step_table()) {
    sets.push_back(step(std::string(spec.keyword)));
    forms.push_back({std::string(spec.keyword), types::map(sets.back())});
  }
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    sets.push_back(fault(spec, FaultStart::step));
    forms.push_back({std::string(spec.kind), types::map(sets.back())});
  }
  // The arguments of a command depend on the protocol, and may be named like step keywords.
  std::erase_if(forms, [](const KeySpec& form) { return form.name == kOperator; });
  return types::when(types::having("operator"),
                     types::open_map(step("operator").keys(), types::text()),
                     types::by_key(forms, KeySet::merged(sets)));
}

KeySet ScenarioKeys::step(const std::string& keyword) {
  const std::string about(std::ranges::find(step_table(), keyword, &StepSpec::keyword)->about);
  if (keyword == "perform" || keyword == "begin") {
    KeySet keys = {{keyword, types::one_or_list(types::text()), about},
                   {"at", types::duration(), "the earliest time of this step"},
                   {"client", types::text(), "the client; default: c1"},
                   {"through", types::text(), "the node to which the client sends the request"}};
    if (keyword == "perform") keys.add(result_key());
    return keys;
  }
  if (keyword == "until") return {{keyword, types::map(until()), about}};
  if (keyword == "wait") return {{keyword, types::duration(), about}};
  KeySet keys = {{keyword, types::text(), about}};
  if (keyword == "deliver") {
    keys.add_all(link_end_keys());
    keys.add({"nth", position_type(), "the position among the matching held messages, or all"});
  }
  if (keyword == "operator") {
    keys.add({"await", types::boolean(), "whether the script waits for the command"});
  }
  if (keyword == "operator" || keyword == "await") keys.add(result_key());
  return keys;
}

KeySet ScenarioKeys::command(const protocols::CommandSpec& spec) {
  const KeySet common = step("operator");
  KeySet keys = common.only({"operator"});
  for (const protocols::CommandArgSpec& argument : spec.args) {
    const std::vector<std::string> choices = choices_of(argument.kind);
    keys.add({argument.name, choices.size() > 1 ? types::choice(choices) : types::text(),
              "an argument of the command; for example " + spec.example, argument.is_required});
  }
  for (const KeySpec& key : common.keys()) {
    if (keys.find(key.name) == nullptr) keys.add(key);
  }
  return keys;
}

KeySet ScenarioKeys::until() {
  KeySet keys = {{"sent", types::text(), "a message of this type is sent"},
                 {"held", types::text(), "a message of this type is held"},
                 {"delivered", types::text(), "a message of this type is delivered"},
                 {"failpoint", types::text(), "a node reaches this failpoint"},
                 {"role", types::name(), "a node takes this role"}};
  keys.add_all(link_end_keys());
  keys.add_all({{"node", types::text(), "the node that reaches the failpoint or takes the role"},
                {"nth", types::count(1), "the occurrence of the event, counting from now"}});
  return keys;
}

KeySet ScenarioKeys::result() {
  return {{"ok", {}, "the operation returns this value"},
          {"fail", types::scalar(), "the operation fails with this error"},
          {"info", types::scalar(), "the outcome is unknown, with this error"}};
}

}  // namespace ordeal::tools
