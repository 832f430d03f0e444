#include <algorithm>

#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

using Strings = std::vector<std::string>;

Strings fault_kinds() {
  Strings kinds;
  for (const sim::FaultSpec& row : sim::fault_table()) kinds.emplace_back(row.kind);
  return kinds;
}

// Returns the fault kind named in `item`, or an empty string after reporting that it names none or
// several. If a key looks like a misspelled kind, the error suggests the correction.
std::string kind_of(ParseContext& context, const Value& item) {
  Strings kinds = fault_kinds();
  kinds.push_back("random");
  kinds.push_back("each");
  const std::vector<const Key*> found = item.keys_among(kinds);
  if (found.size() == 1) return found[0]->text;
  if (found.size() > 1) {
    context.document.error(codes::kExclusiveKeys, found[1]->location,
                           "a fault cannot be both " + found[0]->text + " and " + found[1]->text,
                           "write two faults");
    return "";
  }
  const std::string help = "a fault has one of: " + comma_list(kinds);
  const KeySet known = ScenarioKeys::any_fault();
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

// Parses the fault's start, `at` or `at_failpoint`. Returns false after reporting an error.
bool read_beginning(ParseContext& context, const Fields& fields, sim::PlannedFault& planned) {
  Document& document = context.document;
  if (fields.reject_both("at", "at_failpoint")) return false;
  if (const Value* failpoint = fields.find("at_failpoint")) {
    const auto name = read_failpoint(context, *failpoint);
    planned.trigger = sim::Trigger{sim::Trigger::Kind::failpoint, name.value_or(""), "", 1};
    return name.has_value();
  }
  const Value* at = fields.require("at", "at: 13s, or at_failpoint: the name of a failpoint");
  if (at == nullptr) return false;
  if (at->is_map()) return read_trigger(context, *at, planned);
  const auto time = read_duration(document, *at);
  if (!time) return false;
  planned.at = sim::Time{*time};
  if (*time >= context.scenario.run_time) {
    document.warning(codes::kAfterTheEnd, at->location,
                     "the fault at " + at->text + " starts after the run ends (" +
                         sim::duration_text(context.scenario.run_time) + ") and will never happen");
  }
  return true;
}

// Parses a fault of a registered kind with all its keys. On error, reports it and returns a result
// whose `fault` is null.
sim::PlannedFault read_tabled(ParseContext& context, const Value& item, const std::string& kind,
                              const std::string& default_id, FaultStart start) {
  const Fields fields(context.document, item, "a " + kind + " fault",
                      ScenarioKeys::fault(*sim::find_fault(kind), start));
  sim::PlannedFault planned;
  planned.id = read_fault_id(context, fields, default_id);
  const bool begins = start != FaultStart::planned || read_beginning(context, fields, planned);
  if (const Value* lasts = fields.find("for")) {
    planned.lasts = read_duration(context.document, *lasts, sim::Duration{1});
  }
  planned.fault = read_fault(context, kind, fields);
  const bool is_valid =
      begins && !planned.id.empty() && check_fault_id_is_unique(context, fields, planned.id);
  if (!is_valid) planned.fault = nullptr;
  return planned;
}

// Parses a repeating fault, such as {every: 2s..5s, crash: leader, for: 1s}.
void read_repeated(ParseContext& context, const Value& item, const std::string& kind,
                   const std::string& id) {
  const sim::PlannedFault planned = read_tabled(context, item, kind, id, FaultStart::repeated);
  const auto every =
      read_duration_range(context.document, *item.find("every"), std::chrono::milliseconds(1));
  if (!planned.fault || !every) return;
  sim::RandomFaults random;
  random.id = planned.id;
  random.every_min = every->min;
  random.every_max = every->max;
  random.kinds = {kind};
  random.lasts_min = random.lasts_max = planned.lasts.value_or(sim::Duration{});
  random.minority_down = false;
  random.repeated = planned.fault;
  add_generator(context, *item.find("every"), std::move(random));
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
                     const sim::PlannedFault& all) {
  const Value& given = *item.find("one_by_one");
  const auto apart = read_duration(context.document, given, std::chrono::milliseconds(1),
                                   std::chrono::hours(1'000));
  if (!apart) return;
  const std::vector<std::string>* nodes = all_nodes_of(context, *item.find(kind));
  if (nodes == nullptr || all.trigger ||
      sim::find_fault(kind)->value_type != sim::ParameterType::target) {
    context.document.error(
        codes::kExclusiveKeys, given.location,
        "\"one_by_one\" requires a fault that targets all or GROUP.all and has a start time",
        "for example {at: 5s, crash: all, one_by_one: 2s, for: 500ms}");
    return;
  }
  // Unknown keys have been reported already, and are left out.
  const KeySet keys = ScenarioKeys::fault(*sim::find_fault(kind), FaultStart::planned);
  Value single = item;
  single.keys = {*item.keys_among({kind}).front()};
  single.items = {*item.find(kind)};
  for (const Key* key : item.keys_among(keys.names())) {
    if (key->text == kind) continue;
    single.keys.push_back(*key);
    single.items.push_back(*item.find(key->text));
  }
  Value& target = single.items.front();
  sim::PlannedFault planned = all;
  for (const std::string& node : *nodes) {
    target.text = node;
    const Fields fields(context.document, single, "a fault", keys);
    planned.id = all.id + "/" + node;
    planned.fault = read_fault(context, kind, fields);
    if (!planned.fault || !check_fault_id_is_unique(context, fields, planned.id)) return;
    context.scenario.faults.push_back(planned);
    *planned.at += *apart;
  }
  if (*planned.at - *apart < sim::Time{context.scenario.run_time}) return;
  context.document.warning(codes::kAfterTheEnd, given.location,
                           "the run ends before every node has had its turn");
}

void read_written(ParseContext& context, const Value& item, const std::string& kind,
                  const std::string& id) {
  if (item.find("every") != nullptr) return read_repeated(context, item, kind, id);
  sim::PlannedFault planned = read_tabled(context, item, kind, id, FaultStart::planned);
  if (!planned.fault) return;
  if (item.find("one_by_one") != nullptr) return plan_one_by_one(context, item, kind, planned);
  context.scenario.faults.push_back(std::move(planned));
}

}  // namespace

std::string read_fault_id(ParseContext& context, const Fields& fields,
                          const std::string& default_value) {
  const Value* value = fields.find("id");
  if (value == nullptr) return default_value;
  const auto id = read_text(context.document, *value, "the id of a fault");
  if (!id) return "";
  char before = '/';
  bool is_valid = id->size() <= 100 && id->back() != '/' && !is_implicit_boolean(*id);
  for (const char c : *id) {
    const bool require_scalar = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                                (c >= '0' && c <= '9') || c == '_' || c == '-';
    is_valid = is_valid && (require_scalar || (c == '/' && before != '/'));
    before = c;
  }
  if (is_valid) return *id;
  context.document.error(is_implicit_boolean(*id) ? codes::kImplicitBoolean : codes::kBadName,
                         value->location, "\"" + *id + "\" cannot be the id of a fault",
                         "letters, digits, '_' and '-'");
  return "";
}

bool check_fault_id_is_unique(ParseContext& context, const Fields& fields, const std::string& id) {
  const Scenario& scenario = context.scenario;
  // A generator with id 1 names its faults 1/1, 1/2, ..., so those ids conflict too.
  const bool generates = fields.find("every") != nullptr;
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
  const Value* given = fields.find("id");
  context.document.error(codes::kDuplicateItem,
                         given != nullptr ? given->location : fields.location(),
                         "there is a fault \"" + id + "\" already",
                         "a fault without an id is identified by its position in the list");
  return false;
}

void read_faults(ParseContext& context, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list()) {
    context.document.error(
        value.is_map() || value.is_scalar() ? codes::kWrongShape : codes::kNoValue, value.location,
        "\"faults\" is a list", "for example - {at: 13s, crash: n1, for: 2s}");
    return;
  }
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const Value& item = value.items[i];
    if (!item.is_map()) {
      if (item.is_reported) continue;
      const bool is_nothing = item.kind == Value::Kind::null;
      context.document.error(is_nothing ? codes::kNoValue : codes::kWrongShape, item.location,
                             is_nothing ? "this fault is empty" : "a fault is a map of keys",
                             "for example {at: 13s, crash: n1, for: 2s}");
      continue;
    }
    const std::string kind = kind_of(context, item);
    if (kind == "random") {
      read_random(context, item, i + 1);
    } else if (kind == "each") {
      read_each(context, item, i + 1);
    } else if (!kind.empty()) {
      read_written(context, item, kind, std::to_string(i + 1));
    }
  }
}

std::optional<sim::PlannedFault> read_fault_step(ParseContext& context, const Value& item,
                                                 const std::string& kind, std::size_t position) {
  sim::PlannedFault fault =
      read_tabled(context, item, kind, "s" + std::to_string(position), FaultStart::step);
  if (!fault.fault) return std::nullopt;
  return fault;
}

}  // namespace ordeal::tools
