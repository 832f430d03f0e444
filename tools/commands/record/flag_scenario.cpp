#include "tools/commands/record/flag_scenario.hpp"

#include <algorithm>
#include <cstring>
#include <set>
#include <sstream>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/registry/registry.hpp"
#include "sim/faults/fault_text.hpp"
#include "tools/core/cli/flags.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

// A fault of --fault, and the fault of a scenario that it stands for.
struct PortFault {
  std::string name, kind;
  std::string old_duration_key;  // the name of `for` in version 0.2
};
const PortFault kPortFaults[] = {{"pause", "pause", "resume_after"},
                                 {"crash", "crash", "restart_after"},
                                 {"kill", "kill", "restart_after"},
                                 {"restart", "shutdown", "restart_after"},
                                 {"cut", "isolate", "heal_after"}};

// The flags of a fault, however it was written.
struct FaultFlags {
  std::optional<std::string> fault, heal, at, hold, signal = {};
};

// The lines of a scenario, each with the flag that is to blame for an error in it.
using ScenarioLines = std::vector<std::pair<std::string_view, std::string>>;

std::string yaml_scalar(const std::string& text) {
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) || std::strchr("_./-", c); };
  const bool needs_quotes = text.empty() || text[0] == '-' || is_implicit_boolean(text) ||
                            !std::ranges::all_of(text, is_plain);
  return needs_quotes ? yaml_quoted(text) : text;
}

std::string yaml_list(Args items) {
  std::ranges::transform(items, items.begin(), yaml_scalar);
  return sim::names_text(items);
}

Args split_at_commas(const std::string& list) {
  Args items;
  std::istringstream stream(list + ',');
  for (std::string item; std::getline(stream, item, ',');) items.push_back(item);
  return items;
}

Error flag_error(std::string_view flag, const Diagnostic& diagnostic) {
  return usage_error("CLI006", (flag.empty() ? "" : std::string(flag) + ": ") + diagnostic.message +
                                   did_you_mean(diagnostic.suggestion) +
                                   (diagnostic.help.empty() ? "" : "; " + diagnostic.help));
}

// As in `sim run --for`, a bare number means seconds.
Result<sim::Duration> duration_of(const Flag& flag, const std::string& text) {
  sim::Duration span{};
  const bool is_read = sim::parse_duration(text, span) || sim::parse_duration(text + 's', span);
  const bool is_long_enough = span > sim::Duration{} || (&flag == &flag::kAt && text[0] == '0');
  if (is_read && is_long_enough && span <= kDurationMax) return span;
  return bad_value(flag.name, "a time such as 500ms or 10s", text);
}

// "{crash: 6379}" is a map, and "{ kill 71; }" is a command.
bool is_fault_map(std::string_view text) {
  const std::size_t key_end = text.find_first_not_of(" abcdefghijklmnopqrstuvwxyz_", 1);
  return text.starts_with('{') && key_end != std::string_view::npos && text[key_end] == ':';
}

// A scalar, or the items of a list with commas between them.
std::string comma_separated(const Value& value) {
  std::string text = value.is_scalar() ? value.text : "";
  for (const Value& item : value.items) text += (text.empty() ? "" : ",") + item.text;
  return text;
}

// Reads a fault such as {at: 5s, crash: [6379, 6380], for: 1s}.
Status read_fault_map(FaultFlags& flags) {
  Document document(SourceText("--fault", *flags.fault), {});
  if (!document.has_tree()) return flag_error("--fault", document.diagnostics().front());
  const Value& map = document.root();
  const PortFault* fault =
      std::ranges::find_if(kPortFaults, [&](const PortFault& each) { return map.find(each.name); });
  if (fault == std::end(kPortFaults)) {
    Args names;
    for (const PortFault& each : kPortFaults) names.push_back(each.name);
    return usage_error("CLI006",
                       "--fault: a fault of a real server has one of: " + comma_list(names));
  }
  const bool has_old_key = map.find(fault->old_duration_key) && !map.find("for");
  const std::string duration_key = has_old_key ? fault->old_duration_key : "for";
  Args known = {fault->name, "at", duration_key};
  if (fault->kind == "shutdown") known.emplace_back("signal");
  const Fields fields(document, map, "this fault", KeySet::of_other_format(known));
  flags.fault = fault->name + ':' + comma_separated(*fields.find(fault->name));
  if (const Value* signal = map.find("signal")) flags.signal = "SIG" + signal->text;
  for (const auto& [key, flag, text] :
       {std::tuple{std::string("at"), "--at", &flags.at}, {duration_key, "--hold", &flags.hold}}) {
    const Value* value = fields.find(key);
    if (value == nullptr) continue;
    if (*text) return usage_error("CLI007", "--fault has \"" + key + "\" already: remove " + flag);
    *text = comma_separated(*value);
  }
  if (document.diagnostics().empty()) return {};
  return flag_error("--fault", document.diagnostics().front());
}

// Returns null if `text` is a shell command.
const PortFault* port_fault_in(const std::string& text) {
  const PortFault* fault = std::ranges::find_if(
      kPortFaults, [&](const PortFault& each) { return text.starts_with(each.name + ':'); });
  return fault != std::end(kPortFaults) ? fault : nullptr;
}

// Sets `hold` if and only if the fault is healed.
Result<FaultFlags> read_fault_flags(const Invocation& call) {
  FaultFlags flags{call.value(flag::kFault), call.value(flag::kHeal), call.value(flag::kAt),
                   call.value(flag::kHold)};
  if (!flags.fault) {
    if (flags.heal) return usage_error("CLI008", "--heal requires --fault");
    for (const Flag* flag : {&flag::kAt, &flag::kHold, &flag::kAfterHeal, &flag::kAllowUnnoticed}) {
      if (!call.has(*flag)) continue;
      return usage_error("CLI008", std::string(flag->name) + " has no effect without --fault");
    }
    return flags;
  }
  if (flags.fault == "" || flags.heal == "")
    return usage_error("CLI006", "--fault and --heal cannot be empty");
  if (is_fault_map(*flags.fault)) ORDEAL_TRY(read_fault_map(flags));
  const bool is_healed = flags.heal || port_fault_in(*flags.fault) != nullptr;
  if (flags.hold && !is_healed)
    return usage_error("CLI008", "--hold requires --heal when the fault is a shell command");
  if (is_healed) flags.hold = flags.hold.value_or("1s,3s,6s,12s");
  return flags;
}

// Adds `nodes`. Returns the kind and the target of the fault, such as "pause: leader".
Result<std::string> add_nodes(const FaultFlags& flags, ScenarioLines& lines) {
  lines.emplace_back("", "nodes:");
  const std::string heal = flags.heal ? "heal: " + yaml_quoted(*flags.heal) : "";
  const PortFault* fault = port_fault_in(flags.fault.value_or(""));
  if (fault == nullptr) {
    const std::string commands =
        "inject: " + yaml_quoted(flags.fault.value_or("")) + (flags.heal ? ", " + heal : "");
    lines.emplace_back("--fault", "  - {name: system, port: none" +
                                      (flags.fault ? ", pause: {" + commands + "}}" : "}"));
    return std::string("pause: system");
  }
  const bool is_cut = fault->kind == "isolate";
  const auto is_port = [](const std::string& text) {
    std::uint64_t port = 0;
    return parse_unsigned(text, port) && port > 0 && port < 65536;
  };
  std::size_t count = 0;
  for (const std::string& item : split_at_commas(flags.fault->substr(fault->name.size() + 1))) {
    const std::size_t equals = item.find('=');
    const std::string proxy = item.substr(0, equals), port = item.substr(equals + 1);
    if (!is_port(proxy) || !is_port(port) || is_cut == (equals == std::string::npos))
      return bad_value(fault->name + ':', is_cut ? "ports such as 7000=6379" : "ports such as 6379",
                       item);
    lines.emplace_back("--fault",
                       "  - {name: n" + std::to_string(++count) + ", port: " + port +
                           (is_cut ? ", proxy: " + proxy : "") +
                           (flags.signal ? ", stop_signal: " + yaml_scalar(*flags.signal) : "") +
                           (flags.heal ? ", " + fault->kind + ": {" + heal + "}}" : "}"));
  }
  return fault->kind + ": " + (count == 1 ? "n1" : is_cut ? "all" : "leader");
}

Status add_clients(const Invocation& call, ScenarioLines& lines) {
  if (call.positionals.empty() && call.program.empty()) {
    return usage_error("CLI008",
                       "nothing to record: give a store such as postgres://localhost/test, a "
                       "scenario file, or -- COMMAND, which starts a client");
  }
  if (!call.program.empty() && !call.positionals.empty())
    return usage_error("CLI008", "give either stores or -- COMMAND, not both");
  if (!call.program.empty() && call.has(flag::kIsolation))
    return usage_error("CLI008",
                       "--isolation is for stores; a COMMAND sets its own isolation level");
  const std::string count = call.value(flag::kClients).value_or("10");
  const char* usual = !call.has(flag::kFault) ? "5s" : count == "1" ? "1s" : "1s,10s";
  const Args timeouts = split_at_commas(call.value(flag::kTimeout).value_or(usual));
  lines.emplace_back("", "clients:");
  lines.emplace_back("--clients", "  count: " + yaml_scalar(count));
  lines.emplace_back("", call.program.empty() ? "  connect: " + yaml_list(call.positionals)
                                              : "  command: " + yaml_list(call.program));
  lines.emplace_back("--timeout", "  timeouts: " + yaml_list(timeouts));
  for (const auto& [flag, key] : {std::pair{&flag::kIsolation, "  isolation: "},
                                  {&flag::kRetries, "  max_retries: "},
                                  {&flag::kMinOperations, "  min_operations: "},
                                  {&flag::kSettle, "  settle: "}}) {
    if (call.has(*flag)) lines.emplace_back(flag->name, key + yaml_scalar(*call.value(*flag)));
  }
  return {};
}

// The simulator's register is called cas-register here, so that a client program need not implement
// cas. Whole sets are read only at the end, because they grow. A bare rate is per second.
void add_workload_and_checks(const Invocation& call, ScenarioLines& lines) {
  const std::string name = call.value(flag::kWorkload).value_or("set");
  const std::string kind = name == "cas-register" ? "register" : name;
  std::string workload = "workload: {kind: " + kind;
  if (name == "register") workload += ", mix: {read: 50%, write: 50%}";
  if (name == "set") workload += ", keys: 3, mix: {add: 100%}";
  const auto rate = call.value(flag::kClientRate);
  const bool is_bare = rate && rate->find_first_not_of("0123456789.") == std::string::npos;
  if (rate) workload += ", rate: " + yaml_scalar(*rate + (is_bare ? "/s" : ""));
  lines.emplace_back(rate ? "--client-rate" : "--workload", workload + '}');
  lines.emplace_back("", "check:");
  Args names = call.values(flag::kChecker);
  if (names.empty()) names.emplace_back(find_workload(kind)->checkers.front());
  for (const std::string& each : names) {
    const checkers::CheckerSpec* checker = checkers::find_checker(each);
    std::string check = checker != nullptr ? std::string(checker->name) : yaml_scalar(each);
    auto model = call.value(flag::kModel);
    if (model && checker != nullptr && reads_option(*checker, "", "model")) {
      const checkers::ModelSpec* aliased = checkers::find_model(*model);
      if (aliased != nullptr && !std::ranges::contains(checker->models(), *model))
        model = aliased->name;
      check += ": {model: " + yaml_scalar(*model) + '}';
    }
    lines.emplace_back(model ? "--checker or --model" : "--checker", "  - " + check);
  }
}

// `fault` is from add_nodes().
Status add_times(const Invocation& call, const FaultFlags& flags, const std::string& fault,
                 const std::string& hold, ScenarioLines& lines) {
  const Flag& last_flag = call.has(flag::kAfterHeal) ? flag::kAfterHeal : flag::kFor;
  sim::Duration run = ORDEAL_TRY(duration_of(last_flag, call.value(last_flag).value_or("10s")));
  if (flags.fault) {
    const sim::Duration at = ORDEAL_TRY(duration_of(flag::kAt, flags.at.value_or("2s")));
    sim::Duration lasts{};
    if (flags.hold) lasts = ORDEAL_TRY(duration_of(flag::kHold, hold));
    run += at + lasts;
    lines.emplace_back("", "faults:");
    lines.emplace_back("--fault", "  - {at: " + sim::duration_text(at) + ", " + fault +
                                      (flags.hold ? ", for: " + sim::duration_text(lasts) : "") +
                                      '}');
  }
  lines.emplace_back(last_flag.name, "time: {run: " + sim::duration_text(run) + '}');
  return {};
}

Status load_lines(const Invocation& call, const ScenarioLines& lines, PlannedRecording& recording) {
  for (const auto& line : lines) recording.text += line.second + '\n';
  LoadedScenario loaded = load_scenario_text(recording.name() + ".yaml", recording.text, call.specs,
                                             {}, load_options(call.env, true));
  if (loaded.scenario) return recording.scenario = *std::move(loaded.scenario), Status();
  const auto error = std::ranges::find(loaded.diagnostics, Severity::error, &Diagnostic::severity);
  const auto line = static_cast<std::size_t>(error->location.line) - 1;
  return flag_error(line < lines.size() ? lines[line].first : "", *error);
}

}  // namespace

Result<std::vector<PlannedRecording>> recordings_of_flags(const Invocation& call) {
  if (call.has(flag::kFor) && call.has(flag::kAfterHeal))
    return usage_error("CLI007", "--for and --after-heal exclude each other");
  const FaultFlags flags = ORDEAL_TRY(read_fault_flags(call));
  ScenarioLines common = {{"", "sim: 1"}};
  const std::string fault = ORDEAL_TRY(add_nodes(flags, common));
  ORDEAL_TRY(add_clients(call, common));
  add_workload_and_checks(call, common);
  if (call.has(flag::kAllowUnnoticed)) common.emplace_back("", "evidence: {faults: applied}");
  const Args holds = split_at_commas(flags.hold.value_or(""));
  if (std::set(holds.begin(), holds.end()).size() != holds.size()) {
    return usage_error("CLI006",
                       "--hold names a time twice, and each recording is named after its time");
  }
  std::vector<PlannedRecording> recordings;
  for (const std::string& hold : holds) {
    ScenarioLines lines = common;
    ORDEAL_TRY(add_times(call, flags, fault, hold, lines));
    recordings.emplace_back().hold = hold;
    const std::string seed = std::to_string(recordings.size());
    if (seed != "1") lines.emplace_back("", "seeds: " + seed + ".." + seed);
    ORDEAL_TRY(load_lines(call, lines, recordings.back()));
  }
  return {std::move(recordings)};
}

}  // namespace ordeal::tools
