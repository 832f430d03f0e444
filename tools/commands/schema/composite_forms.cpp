// Defines the schemas of the forms that have alternatives, or keys that depend on a registry.
#include "checkers/registry/registry.hpp"
#include "sim/faults/registry.hpp"
#include "tools/commands/schema/schema_writer.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/protocol_backend.hpp"

namespace ordeal::tools::schema {
namespace {

// Returns the union of `a` and `b`. A key is required if both require it.
KeySet merged(KeySet a, const KeySet& b) {
  const auto is_required = [](const KeySet& keys, const std::string& name) {
    return keys.find(name) != nullptr && keys.find(name)->is_required;
  };
  const KeySet first = a;
  a.add_all(b);
  for (KeySpec& spec : a.keys()) {
    spec.is_required = is_required(first, spec.name) && is_required(b, spec.name);
  }
  return a;
}

// Returns the union of `keys_of` each backend.
KeySet keys_of_all_backends(KeySet (*keys_of)(NodeBackend&)) {
  static std::map<std::string_view, std::shared_ptr<NodeBackend>> backends;  // Keys refer to them.
  KeySet keys = keys_of(defaults<ProtocolBackend>());
  for (const BackendEntry& entry : backend_table()) {
    keys.add_all(keys_of(*backends.try_emplace(entry.name, entry.make()).first->second));
  }
  return keys;
}

// Returns the options of `check` that have an effect, and `per`.
KeySet effective_options(Check& check) {
  const KeySet keys = check_option_keys(check);
  if (!check.is<HistoryCheck>()) return keys;
  Strings options = keys.names();
  std::erase_if(options, [&](const std::string& option) {
    return option != "per" && !reads_option(*checkers::find_checker(check.name), "", option);
  });
  return keys.only(options);
}

Codec check_value_type(const std::string& name, const Check::Kind& kind) {
  const auto check = std::make_shared<Check>(name, kind);
  Codec options = as::map([check] { return effective_options(*check); });
  if (check->is<HistoryCheck>()) return as::any_of({options, Form::null}).named("checker." + name);
  if (check->is<CostCheck>()) return as::any_of({options, Form::null}).named(name);
  if (check->load() != nullptr) return std::move(options).named("check." + name);
  if (check->is<AvailabilityCheck>()) return options;
  return check->is<PropertyCheck>() ? Form::text : Form::null;
}

}  // namespace

KeySet all_client_keys() {
  return keys_of_all_backends(
      [](NodeBackend& each) { return clients_keys(defaults<Scenario>(), each); });
}

KeySet all_version_keys() {
  return keys_of_all_backends(
      [](NodeBackend& each) { return version_keys(defaults<NodeVersion>(), each); });
}

KeySet listed_fault_keys(const sim::FaultSpec& spec) {
  KeySet keys = fault_keys(spec, FaultStart::planned, defaults<FaultDraft>());
  keys.add_all(fault_keys(spec, FaultStart::repeated, defaults<FaultDraft>()));
  return keys;
}

KeySet check_keys() {
  KeySet keys;
  for (const checkers::CheckerSpec& spec : checkers::checkers()) {
    keys.add(key(spec.name, check_value_type(std::string(spec.name), HistoryCheck{}), spec.about));
  }
  for (const CheckSpec& spec : check_table()) {
    keys.add(key(spec.name, check_value_type(std::string(spec.name), spec.kind), spec.about));
  }
  return keys;
}

KeySpec backend_section(const std::string& name) {
  if (name == "tests") return key(name, test_section_type());
  return *make_service_graph_backend(nullptr)->node_keys().find(name);
}

// A map with several forms, each of which is identified by the presence of one key. `forms` has the
// schema for each such key. `all_keys` applies as long as none of them is present.
Json Writer::by_key(const Json& forms, const KeySet& all_keys) {
  Strings names;
  std::vector<Json> has_form, cases;
  for (auto form = forms.begin(); form != forms.end(); ++form) {
    names.push_back(form.key());
    has_form.push_back(having(form.key()));
    cases.push_back(when(has_form.back(), *form));
  }
  const Json missing = {{"required", Strings{names.front()}},
                        {"errorMessage", "Expected one of these keys: " + comma_list(names) + '.'}};
  return when(any_of(has_form), all_of(cases),
              all_of({map(all_keys), when(dictionary({}), missing)}));
}

Json Writer::distribution() {
  const KeySet selector = distribution_keys("", defaults<DistributionDraft>()).only({"kind"});
  std::vector<Json> parts(1, map(selector, {}));
  for (const std::string& kind : selector.find("kind")->codec.choices) {
    parts.push_back(when(having("kind", choice({kind})),
                         map(distribution_keys(kind, defaults<DistributionDraft>()))));
  }
  return time_or(of(Form::duration_range), all_of(parts));
}

Json Writer::nodes() {
  KeySet group_keys = protocol_group_keys(defaults<ProtocolGroup>(), defaults<std::uint64_t>());
  Json forms;
  forms["run"] = named("protocol_group", [&] { return map(group_keys); });
  forms["protocol"] = Json(forms["run"]);
  for (const BackendEntry& backend : backend_table()) {
    if (!backend.has_groups) continue;
    const KeySet keys = backend.make()->node_keys();
    forms[std::string(backend.key)] = map(keys);
    group_keys = merged(group_keys, keys);
  }
  return any_of({all_of({map(node_map_keys(defaults<Strings>(), defaults<std::uint64_t>())),
                         having_one({"count", "ids"}), having_one({"run", "exec"})}),
                 list(by_key(forms, group_keys))});
}

Json Writer::workload(const std::string& kind) {
  Workload example = Workload::with_defaults(kind);
  return named("workload." + kind, [&] { return map(workload_keys(example)); });
}

// The keys depend on `kind`. Without a kind, they depend on the protocol.
Json Writer::any_workload() {
  std::vector<Json> parts(1, map(workload_keys(defaults<Scenario>().workload).only({"kind"}), {}));
  for (const WorkloadSpec& spec : workload_table()) {
    const std::string kind(spec.name);
    parts.push_back(when(having("kind", choice({kind})), workload(kind)));
  }
  return all_of(parts);
}

Json Writer::fault() {
  const Json start = named("fault_start", [] {
    return having_one({"at", "at_failpoint", "every"});
  });
  Json forms;
  forms["random"] = map(random_faults_keys(defaults<sim::RandomFaults>()));
  forms["each"] = map(enumeration_keys(defaults<sim::FaultEnumeration>()));
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    forms[std::string(spec.kind)] = all_of({map(listed_fault_keys(spec)), start});
  }
  return by_key(forms, merged(any_fault_keys(), {}));
}

Json Writer::step() {
  Json forms;
  KeySet all_keys;
  const auto add = [&](std::string_view keyword, const KeySet& keys) {
    if (keyword != kOperator) forms[std::string(keyword)] = map(keys);
    all_keys = merged(all_keys, keys);
  };
  Step example;
  for (const StepSpec& spec : step_table()) {
    example.kind = static_cast<StepKind>(&spec - step_table().data());
    add(spec.keyword, step_keys(example));
  }
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    add(spec.kind, fault_keys(spec, FaultStart::step, defaults<FaultDraft>()));
  }
  // The arguments of a command depend on the protocol, and may be named like step keywords.
  example.kind = StepKind::operate;
  return when(having("operator"), map(step_keys(example), of(Form::text)), by_key(forms, all_keys));
}

Json Writer::check() {
  const KeySet keys = check_keys();
  std::vector<KeySpec> plain_names = keys.keys();
  for (const CheckSpec& spec : check_table()) {
    std::erase_if(plain_names,
                  [&](auto& each) { return each.name == spec.name && !spec.example.empty(); });
  }
  return any_of({choice_among(plain_names), single_key(keys)});
}

Json Writer::composite(const Codec& type) {
  switch (type.form) {
    case Form::target: {
      Json target = any_of({of(Form::text), single_key(target_keys())});
      target["examples"] = Strings{"any", "minority", "all", "trigger_node"};
      return target;
    }
    case Form::node_list:
      return any_of(
          {list(any_of({of(Form::text), single_key(domain_keys())})), single_key(domain_keys())});
    case Form::start: {
      sim::PlannedFault planned;
      planned.trigger.emplace();
      return time_or(of(Form::duration), map(trigger_keys(planned)));
    }
    case Form::result:
      return when(dictionary({}), single_key(result_keys()));
    case Form::clients:
      return map(all_client_keys());
    case Form::version:
      return map(all_version_keys());
    case Form::section:
      return of(backend_section(type.id).codec);
    default:
      static const std::map<Form, Json (Writer::*)()> others = {
          {Form::distribution, &Writer::distribution},
          {Form::nodes, &Writer::nodes},
          {Form::workload, &Writer::any_workload},
          {Form::fault, &Writer::fault},
          {Form::step, &Writer::step},
          {Form::check, &Writer::check}};
      return (this->*others.at(type.form))();
  }
}

}  // namespace ordeal::tools::schema
