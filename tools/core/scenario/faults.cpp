// Declares, parses and prints the list `faults`.
#include <algorithm>

#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the fault kind named in `item`, or an empty string after reporting that it names none or
// several. If a key looks like a misspelled kind, the error suggests the correction.
std::string kind_of(ParseContext& context, const Value& item) {
  Strings kinds;
  for (const sim::FaultSpec& spec : sim::fault_table()) kinds.emplace_back(spec.kind);
  kinds.insert(kinds.end(), {"random", "each"});
  const std::vector<const Key*> found = item.keys_among(kinds);
  if (found.size() == 1) return found[0]->text;
  if (found.size() > 1) {
    context.document.error(codes::kExclusiveKeys, found[1]->location,
                           "a fault cannot be both " + found[0]->text + " and " + found[1]->text,
                           "write two faults");
    return "";
  }
  const std::string help = "a fault has one of: " + comma_list(kinds);
  const KeySet known = any_fault_keys();
  bool is_specified = false;
  for (const Key& key : item.keys) {
    if (known.find(key.text) != nullptr) continue;
    report_unknown(context.document, codes::kUnknownKey, key.location, "unknown key", key.text,
                   kinds, help);
    is_specified = true;
  }
  if (!is_specified) {
    context.document.error(codes::kMissingKey, item.location, "this fault has no kind", help);
  }
  return "";
}

// Returns the keys `at` and `at_failpoint`.
KeySet fault_start_keys(sim::PlannedFault& planned) {
  const auto read_at = [&planned](const Input& in) {
    if (in.value.is_map()) return read_trigger(in, planned);
    as::duration(planned.at).read(in);
    const sim::Duration run_time = in.context.scenario.run_time;
    if (planned.at < sim::Time{run_time}) return;
    in.document.warning(codes::kAfterTheEnd, in.value.location,
                        "the fault at " + in.value.text + " starts after the run ends (" +
                            sim::duration_text(run_time) + ") and will never happen");
  };
  const auto read_at_failpoint = [&planned](const Input& in) {
    planned.trigger.emplace().name = read_failpoint(in.context, in.value).value_or("");
  };
  return {
      key("at", {Form::start, read_at}, "the time or the trigger that starts the fault"),
      key("at_failpoint", {Form::text, read_at_failpoint}, "the failpoint that starts the fault")};
}

// Returns false after reporting an error.
bool read_fault_start(ParseContext& context, const Fields& fields) {
  if (fields.reject_both("at", "at_failpoint")) return false;
  if (fields.find("at_failpoint") != nullptr) return fields.read(context, "at_failpoint");
  return fields.require("at", "at: 13s, or at_failpoint: the name of a failpoint") != nullptr &&
         fields.read(context, "at");
}

// Parses a fault of a registered kind with all its keys. Returns nullopt after an error.
std::optional<FaultDraft> read_registered_fault(ParseContext& context, const Value& item,
                                                const std::string& kind,
                                                const std::string& default_id, FaultStart start) {
  const sim::FaultSpec& spec = *sim::find_fault(kind);
  FaultDraft draft;
  sim::PlannedFault& planned = draft.planned;
  planned.id = default_id;
  const Fields fields(context.document, item, "a " + kind + " fault",
                      fault_keys(spec, start, draft));
  const bool has_id = fields.read(context, "id");
  const bool has_start = start != FaultStart::planned || read_fault_start(context, fields);
  const bool has_interval = start != FaultStart::repeated || fields.read(context, "every");
  fields.read(context, "for");
  planned.fault = read_fault(context, spec, fields, draft);
  const bool is_valid =
      has_id && has_start && check_fault_id_is_unique(context, item, planned.id) && has_interval &&
      planned.fault && (start != FaultStart::planned || fields.read(context, "one_by_one"));
  return is_valid ? std::optional(std::move(draft)) : std::nullopt;
}

// Returns the generator for a repeating fault, such as {every: 2s..5s, crash: leader, for: 1s}.
sim::RandomFaults repeating_generator(const std::string& kind, const FaultDraft& draft) {
  sim::RandomFaults random;
  random.id = draft.planned.id;
  random.every_min = draft.every.min;
  random.every_max = draft.every.max;
  random.kinds = {kind};
  random.lasts_min = random.lasts_max = draft.planned.lasts.value_or(sim::Duration{});
  random.minority_down = false;
  random.repeated = draft.planned.fault;
  return random;
}

// Returns the nodes of the target "all" or "GROUP.all", or null for any other target.
const std::vector<std::string>* all_nodes_of(const ParseContext& context, const Value& target) {
  if (target.text == "all") return &context.scenario.nodes;
  for (const auto& [group, nodes] : context.groups) {
    if (target.text == group + ".all" && !nodes.empty()) return &nodes;
  }
  return nullptr;
}

// Expands {at: 5s, crash: all, one_by_one: 2s} into one fault per node: 1/n1 at 5 s, 1/n2 at 7 s,
// and so on.
void plan_one_by_one(ParseContext& context, const Value& item, const std::string& kind,
                     FaultDraft draft) {
  const YamlLocation& location = item.find("one_by_one")->location;
  const sim::FaultSpec& spec = *sim::find_fault(kind);
  const Strings* nodes = all_nodes_of(context, *item.find(kind));
  sim::PlannedFault planned = draft.planned;
  if (nodes == nullptr || planned.trigger || spec.value_type != sim::ParameterType::target) {
    context.document.error(
        codes::kExclusiveKeys, location,
        "\"one_by_one\" requires a fault that targets all or GROUP.all and has a start time",
        "for example {at: 5s, crash: all, one_by_one: 2s, for: 500ms}");
    return;
  }
  for (const std::string& node : *nodes) {
    planned.id = draft.planned.id + "/" + node;
    if (!check_fault_id_is_unique(context, item, planned.id)) return;
    draft.arguments.own_value = sim::Target::of_node(node);
    planned.fault = spec.make(draft.arguments);
    context.scenario.faults.push_back(planned);
    *planned.at += draft.one_by_one;
  }
  if (*planned.at - draft.one_by_one < sim::Time{context.scenario.run_time}) return;
  context.document.warning(codes::kAfterTheEnd, location,
                           "the run ends before every node has had its turn");
}

void read_listed_fault(ParseContext& context, const Value& item, std::size_t position) {
  const std::string kind = kind_of(context, item);
  if (kind.empty()) return;
  if (kind == "random") return read_random(context, item, position);
  if (kind == "each") return read_each(context, item, position);
  const Value* every = item.find("every");
  const auto draft = read_registered_fault(context, item, kind, std::to_string(position),
                                           every ? FaultStart::repeated : FaultStart::planned);
  if (!draft) return;
  if (every != nullptr) return add_generator(context, *every, repeating_generator(kind, *draft));
  if (item.find("one_by_one") != nullptr) return plan_one_by_one(context, item, kind, *draft);
  context.scenario.faults.push_back(draft->planned);
}

void read_faults(const Input& in) {
  std::size_t position = 0;
  for (const Value& item : list_items(in.document, in.value, "\"faults\" is a list",
                                      "for example - {at: 13s, crash: n1, for: 2s}", true)) {
    ++position;
    if (item.is_map()) {
      read_listed_fault(in.context, item, position);
    } else if (!item.is_reported) {
      const bool is_nothing = item.kind == Value::Kind::null;
      in.of_part(item).error(is_nothing ? codes::kNoValue : codes::kWrongShape,
                             is_nothing ? "this fault is empty" : "a fault is a map of keys",
                             "for example {at: 13s, crash: n1, for: 2s}");
    }
  }
}

bool is_fault_id(const std::string& id) {
  return id.size() <= 100 && !is_implicit_boolean(id) && has_only_word_characters(id, "_-/") &&
         ('/' + id + '/').find("//") == std::string::npos;
}

std::optional<std::string> read_new_fault_id(ParseContext& context, const Value& value) {
  if (!require_scalar(context.document, value, "the id of a fault")) return "";
  if (is_fault_id(value.text)) return value.text;
  context.document.error(
      is_implicit_boolean(value.text) ? codes::kImplicitBoolean : codes::kBadName, value.location,
      '"' + value.text + "\" cannot be the id of a fault", "letters, digits, '_' and '-'");
  return "";
}

// Formats the value of `at`: "13s" or {failpoint: "voted", node: n1, count: 1, after: 3s}.
std::string fault_start_text(const sim::PlannedFault& planned) {
  if (!planned.trigger) return planned.at ? sim::duration_text(planned.at->time_since_epoch()) : "";
  std::string text = "{";
  for (const auto& [name, value] : sim::trigger_fields(*planned.trigger)) {
    text += name + ": " + (text.size() == 1 ? yaml_quoted(value) : value) + ", ";
  }
  return text + trigger_keys(for_printing(planned)).only({"count", "after", "within"}).text() + '}';
}

std::string generator_text(sim::RandomFaults& random) {
  const KeySet keys = random_faults_keys(random);
  if (!random.repeated) return keys.flow();
  std::optional<sim::Duration> lasts;
  if (random.lasts_min > sim::Duration::zero()) lasts = random.lasts_min;
  return '{' + keys.only({"id", "every"}).text() + fault_fields_text(*random.repeated, lasts) + '}';
}

}  // namespace

KeySpec fault_id_key(std::string& id) {
  return key("id", as::reference(id, read_new_fault_id),
             "names the fault in overrides, reports and steps");
}

KeySet fault_keys(const sim::FaultSpec& spec, FaultStart start, FaultDraft& draft) {
  using namespace std::chrono_literals;
  KeySet keys;
  keys.add(fault_id_key(draft.planned.id));
  if (start == FaultStart::planned) keys.add_all(fault_start_keys(draft.planned));
  keys.add_all(fault_parameter_keys(spec, draft));
  keys.add(key("for", as::duration(draft.planned.lasts, 1ns), "the duration of the fault"));
  if (!spec.duration_alias.empty()) keys.add_alias(spec.duration_alias, "for");
  if (start == FaultStart::planned) {
    keys.add(key("one_by_one", as::duration(draft.one_by_one, 1ms, 1'000h),
                 "affects `all` or `GROUP.all` in turn, at this interval"));
  } else if (start == FaultStart::repeated) {
    keys.add(key("every", as::duration_range(draft.every.min, draft.every.max, 1ms),
                 "repeats the fault at this interval"));
  }
  return keys;
}

KeySet any_fault_keys() {
  KeySet keys;
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    keys.add_all(fault_keys(spec, FaultStart::planned, defaults<FaultDraft>()));
    keys.add_all(fault_keys(spec, FaultStart::repeated, defaults<FaultDraft>()));
  }
  keys.add_all(random_faults_keys(defaults<sim::RandomFaults>()));
  keys.add_all(enumeration_keys(defaults<sim::FaultEnumeration>()));
  return keys;
}

bool check_fault_id_is_unique(ParseContext& context, const Value& item, const std::string& id) {
  const Scenario& scenario = context.scenario;
  // A generator with id 1 names its faults 1/1, 1/2, ..., so those ids conflict too.
  const bool generates = item.find("every") != nullptr;
  const bool is_taken =
      std::any_of(scenario.faults.begin(), scenario.faults.end(),
                  [&](const sim::PlannedFault& fault) {
                    return fault.id == id || (generates && fault.id.starts_with(id + "/"));
                  }) ||
      std::any_of(
          scenario.random_faults.begin(), scenario.random_faults.end(),
          [&](const sim::RandomFaults& fault) { return (id + "/").starts_with(fault.id + "/"); }) ||
      std::any_of(scenario.steps.begin(), scenario.steps.end(), [&](const Step& step) {
        return step.kind == StepKind::fault && step.fault.id == id;
      });
  if (!is_taken) return true;
  const Value* given = item.find("id");
  context.document.error(codes::kDuplicateItem, given != nullptr ? given->location : item.location,
                         "there is a fault \"" + id + "\" already",
                         "a fault without an id is identified by its position in the list");
  return false;
}

Codec faults_codec(Scenario& scenario) {
  return as::list(Form::fault, 0).with(read_faults, [&scenario] {
    Strings lines;
    for (const sim::PlannedFault& planned : scenario.faults) lines.push_back(fault_text(planned));
    for (sim::RandomFaults& random : scenario.random_faults)
      lines.push_back(generator_text(random));
    if (scenario.each_fault) lines.push_back(enumeration_keys(*scenario.each_fault).flow());
    return block_list(lines);
  });
}

std::optional<sim::PlannedFault> read_fault_step(ParseContext& context, const Value& item,
                                                 const std::string& kind, std::size_t position) {
  const auto draft =
      read_registered_fault(context, item, kind, "s" + std::to_string(position), FaultStart::step);
  return draft ? std::optional(draft->planned) : std::nullopt;
}

std::string fault_fields_text(const sim::Fault& fault, std::optional<sim::Duration> lasts,
                              std::string_view duration_key) {
  std::string text;
  for (const auto& [name, value] : fault.fields()) text += ", " + name + ": " + value;
  return lasts ? text + ", " + std::string(duration_key) + ": " + sim::duration_text(*lasts) : text;
}

std::string fault_text(const sim::PlannedFault& planned) {
  return "{id: " + planned.id + ", " + fault_keys_text(planned) + "}";
}

std::string fault_keys_text(const sim::PlannedFault& planned) {
  return "at: " + fault_start_text(planned) + fault_fields_text(*planned.fault, planned.lasts);
}

}  // namespace ordeal::tools
