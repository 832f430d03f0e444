#include "tools/commands/record/record_fault.hpp"

#include <algorithm>
#include <csignal>
#include <set>
#include <sstream>

#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

constexpr std::pair<std::string_view, int> kShutdownSignals[] = {
    {"TERM", SIGTERM}, {"INT", SIGINT},   {"QUIT", SIGQUIT},
    {"HUP", SIGHUP},   {"USR1", SIGUSR1}, {"USR2", SIGUSR2}};

// A fault in the form of the flags, however it was written.
struct FaultFlags {
  std::string fault;
  std::optional<std::string> at, hold;
  int signal = 0;
};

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

int read_shutdown_signal(Document& document, const Value& value) {
  Args names;
  for (const auto& [name, number] : kShutdownSignals) names.emplace_back(name);
  const auto choice = read_choice(document, value, "the signal", names);
  return choice ? kShutdownSignals[std::ranges::find(names, *choice) - names.begin()].second : 0;
}

// Reads the syntax of scenarios: {at: 5s, crash: [6379, 6380], for: 1s}.
Status read_fault_map(FaultFlags& flags) {
  Document document(SourceText("--fault", flags.fault), {});
  if (!document.has_tree()) return first_error_in("--fault", document);
  const auto kinds = server_fault_kinds();
  const auto kind = std::ranges::find_if(
      kinds, [&](const ServerFaultKind& each) { return document.root().find(each.name); });
  if (kind == kinds.end()) {
    Args names;
    for (const ServerFaultKind& each : kinds) names.emplace_back(each.name);
    return usage_error("CLI006",
                       "--fault: a fault of a real server has one of: " + comma_list(names));
  }
  const std::string name(kind->name), old_key(kind->old_duration_key);
  const bool has_old_key = document.root().find(old_key) && !document.root().find("for");
  const std::string duration_key = has_old_key ? old_key : "for";
  Args known = {name, "at", duration_key};
  if (kind->action == ServerFaultKind::Action::shut_down) known.emplace_back("signal");
  const Fields fields(document, document.root(), "this fault", KeySet::of_other_format(known));
  flags.fault = name + ':' + comma_separated(*fields.find(name));
  if (const Value* signal = fields.find("signal")) {
    flags.signal = read_shutdown_signal(document, *signal);
  }
  for (const auto& [key, flag, text] :
       {std::tuple{std::string("at"), "--at", &flags.at}, {duration_key, "--hold", &flags.hold}}) {
    const Value* value = fields.find(key);
    if (value == nullptr) continue;
    if (*text) return usage_error("CLI007", "--fault has \"" + key + "\" already: remove " + flag);
    *text = comma_separated(*value);
  }
  return first_error_in("--fault", document);
}

Status read_server_fault(const FaultFlags& flags, FaultPlan& plan) {
  plan.server = ORDEAL_TRY(ServerFault::create(flags.fault, flags.signal));
  if (!plan.heal_command.empty() || !plan.server->needs_heal()) return {};
  return usage_error(
      "CLI006", "cannot determine how that server was started: pass --heal COMMAND to restart it");
}

Status read_holds(const FaultFlags& flags, RecordRequest& request) {
  request.hold_texts.clear();
  ORDEAL_TRY(read_duration_list("--hold", flags.hold.value_or("1s,3s,6s,12s"), request.hold_texts,
                                request.hold_durations));
  const Args& texts = request.hold_texts;
  if (std::set(texts.begin(), texts.end()).size() == texts.size()) return {};
  return usage_error("CLI006",
                     "--hold names a time twice, and each recording is named after its time");
}

}  // namespace

Status read_duration_flag(const char* flag, const std::string& token, sim::Duration& span) {
  if (sim::parse_duration(token, span) && span > sim::Duration{}) return {};
  return bad_value(flag, "a time such as 500ms or 10s", token);
}

Status read_duration_list(const char* flag, const std::string& list, Args& args,
                          std::vector<sim::Duration>& durations) {
  std::istringstream stream(list + ',');
  for (std::string token; std::getline(stream, token, ',');) {
    durations.emplace_back();
    ORDEAL_TRY(read_duration_flag(flag, token, durations.back()));
    args.push_back(token);
  }
  return {};
}

Status first_error_in(const char* flag, const Document& document) {
  if (document.diagnostics().empty()) return {};
  const Diagnostic& first = document.diagnostics().front();
  return usage_error("CLI006", std::string(flag) + ": " + first.message +
                                   (first.help.empty() ? "" : "; " + first.help));
}

Status read_record_fault(const Invocation& call, RecordRequest& request) {
  const auto fault = call.value(flag::kFault), heal = call.value(flag::kHeal);
  const auto at = call.value(flag::kAt), hold = call.value(flag::kHold);
  request.hold_texts = {""};
  if (!fault) {
    if (heal) return usage_error("CLI008", "--heal requires --fault");
    if (!at && !hold) return {};
    return usage_error("CLI008",
                       std::string(at ? "--at" : "--hold") + " has no effect without --fault");
  }
  if (fault->empty() || heal == "") {
    return usage_error("CLI006", "--fault and --heal cannot be empty");
  }
  FaultFlags flags{*fault, at, hold};
  if (is_fault_map(flags.fault)) {
    ORDEAL_TRY(read_fault_map(flags));
  }
  FaultPlan& plan = request.plan.fault.emplace();
  plan.heal_command = heal.value_or("");
  if (flags.at != "0s") {
    ORDEAL_TRY(read_duration_flag("--at", flags.at.value_or("2s"), plan.at));
  }
  if (ServerFault::is_named_by(flags.fault)) {
    ORDEAL_TRY(read_holds(flags, request));
    return read_server_fault(flags, plan);
  }
  plan.command = flags.fault;
  if (heal) return read_holds(flags, request);
  if (!hold) return {};
  return usage_error("CLI008", "--hold requires --heal when the fault is a shell command");
}

}  // namespace ordeal::tools
