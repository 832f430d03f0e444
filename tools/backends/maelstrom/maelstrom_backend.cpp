// Implements the backend of `nodes: {exec: [COMMAND]}`.

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "sim/faults/fault_spec.hpp"
#include "sim/process/host.hpp"
#include "tools/backends/host/search_path.hpp"
#include "tools/backends/maelstrom/exec_program.hpp"
#include "tools/backends/maelstrom/exec_protocol.hpp"
#include "tools/backends/maelstrom/program_properties.hpp"
#include "tools/backends/supervisor/project_files.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/protocol_backend.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {
namespace {

// The reasons why a fault cannot act on the programs.
constexpr std::string_view kRealFiles =
    "untraced, they write real files, which survive every crash as they were written";
constexpr std::string_view kRealClock = "untraced, they read the clock of the host";
constexpr std::string_view kNoCalls = "their requests are plain messages, not calls";

// Returns the path of `token` if it names a file beside the scenario, and otherwise `token`.
std::string resolve_argument(const Document& document, const std::string& token) {
  const std::filesystem::path beside =
      std::filesystem::path(document.source().name()).parent_path() / token;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(beside, ignored)) return token;
  // If ".." follows a link, removing both leads to another file.
  const std::filesystem::path normal = beside.lexically_normal();
  return std::filesystem::equivalent(beside, normal, ignored) ? normal.string()
                                                              : relative_file(beside, ".");
}

// Returns an empty list after reporting an error.
std::vector<std::string> read_command_line(Document& document, const Value& value) {
  std::vector<std::string> command;
  for (const Value& item :
       list_items(document, value, "\"exec\" is a program and its arguments, as a list",
                  "for example [python3, echo.py]")) {
    const auto token = read_text(document, item, "an argument of the command");
    if (!token) return {};
    command.push_back(resolve_argument(document, *token));
  }
  return command;
}

// Returns the reason why a fault that needs `facility` cannot act on `targets`, or nullopt if it
// can. The clocks of clients are simulated regardless of the program that the nodes run.
std::optional<std::string_view> unsupported_reason(const ParseContext& context,
                                                   sim::Facility facility,
                                                   const std::vector<std::string>& targets) {
  if (facility == sim::Facility::calls) return kNoCalls;
  if (facility == sim::Facility::none || is_traced(context.scenario.settings)) return std::nullopt;
  if (facility == sim::Facility::disk) return kRealFiles;
  const auto is_client = [&](const std::string& name) {
    return contains(context.client_names(), name);
  };
  if (!targets.empty() && std::ranges::all_of(targets, is_client)) return std::nullopt;
  return kRealClock;
}

void report_unsupported(ParseContext& context, const YamlLocation& location,
                        const std::string& subject, std::string_view reason) {
  std::string advice = "remove it; crashes, pauses, slow nodes and network faults do act on them";
  if (reason != kNoCalls) {
    advice = requests_tracing(context.scenario.settings)
                 ? "remove it, or make tracing available: " + sim::process::tracing_obstacle()
                 : "remove it, or remove the setting `time` so that the programs are traced";
  }
  context.document.error(codes::kNoChange, location,
                         '`' + subject + "` cannot act on exec programs: " + std::string(reason),
                         advice);
}

// Traced and untraced programs keep their files in different places, and are repeated differently.
void reject_mixed_tracing(ParseContext& context, const YamlLocation& location) {
  const Scenario& scenario = context.scenario;
  const auto drawn = scenario.randomized_settings.find(kTimeSetting);
  if (drawn != scenario.randomized_settings.end() && contains(drawn->second, "traced")) {
    context.document.error(codes::kNoChange, location,
                           "the seed cannot choose between `time: traced` and another mode",
                           "give `time` one value");
  }
  for (const NodeVersion& version : scenario.versions) {
    if (!version.settings.contains(kTimeSetting)) continue;
    if (requests_tracing(version.settings) == requests_tracing(scenario.settings)) continue;
    context.document.error(codes::kNoChange, location,
                           "version " + version.name + " cannot turn the tracer on or off",
                           "set `time` in nodes.settings, for all versions");
  }
}

// Loads the module of the selected properties now. Otherwise every worker would do so during a run.
void load_selected_properties(const Scenario& scenario) {
  const auto drawn = scenario.randomized_settings.find(kPropertiesSetting);
  const std::vector<std::string> names =
      drawn != scenario.randomized_settings.end()
          ? drawn->second
          : std::vector{scenario.settings.at(kPropertiesSetting)};
  for (const std::string& name : names) {
    if (name != kNoProperties) find_program_properties(name);
  }
}

bool is_native_program(const std::string& file) {
  std::string magic(4, '\0');
  std::ifstream(file, std::ios::binary).read(magic.data(), std::ssize(magic));
  return magic == "\177ELF";
}

// Hashes the files that `command` names, and the sources around them or, for a single native
// program, the shared libraries. `folder` has the scenario.
std::uint64_t hash_command_files(std::vector<std::string> command,
                                 const std::filesystem::path& folder) {
  const bool is_own_binary = is_native_program(command.front()) &&
                             !command.front().starts_with("/usr/") &&
                             !command.front().starts_with("/bin/");
  if (!is_host_file(command.front()))
    command.front() = find_program(command.front(), search_path().text);
  std::erase_if(command, std::not_fn(&is_host_file));
  std::uint64_t hash = 0;
  for (const std::string& file : command) hash = fold_file(hash, file);
  if (is_own_binary && std::ranges::all_of(command, &is_native_program))
    return sim::fold(hash, hash_libraries(find_source_root(command, folder)));
  std::erase_if(command, &is_native_program);
  return sim::fold(hash, hash_source_root(command.empty() ? (folder / ".").string()
                                                          : find_source_root(command, folder)));
}

class MaelstromBackend final : public ProtocolBackend {
 public:
  MaelstromBackend() {
    static const protocols::ProtocolSpec shared_spec = exec_protocol();
    spec_ = &shared_spec;
    traits_ = {.runs_processes = true,
               .rewinding = Rewinding::none,
               .has_pinned_clients = true,
               .has_reliable_refusals = true,
               .has_free_form_commands = true,
               .simulation_only_reason = kExternalProgramsReason};
  }

  KeySet version_program_keys(NodeVersion& version) override {
    KeySpec exec = *node_map_keys(defaults<Strings>(), defaults<std::uint64_t>()).find(kExec);
    exec.codec.read = [this, &version](const Input& in) {
      commands_[version.name] = read_command_line(in.document, in.value);
    };
    exec.codec.print = [this, &version] { return command_text(version.name); };
    return {exec};
  }

  void finish_environment(ParseContext& context, const Fields& fields) override {
    if (context.spec == nullptr) return;
    const Scenario& scenario = context.scenario;
    reject_mixed_tracing(context, fields.location_of("nodes"));
    if (is_traced(scenario.settings)) return;
    if (scenario.disk != sim::DiskOptions{}) {
      report_unsupported(context, fields.location_of("disk"), "disk", kRealFiles);
    }
    const auto is_of_node = [&](const auto& clock) { return contains(scenario.nodes, clock.node); };
    if (std::ranges::any_of(scenario.clocks, is_of_node)) {
      report_unsupported(context, fields.location_of("clocks"), "clocks", kRealClock);
    }
  }

  bool accept_fault(ParseContext& context, sim::Facility facility,
                    const std::vector<std::string>& targets, const std::string& subject,
                    const YamlLocation* location) const override {
    if (context.spec == nullptr) return true;
    // In lockstep, all timers are simulated, so a drift acts. A step is reported as unnoticed, and
    // so the fault is accepted only where the scenario names it.
    const auto time = context.scenario.settings.find(kTimeSetting);
    if (subject == "clock" && location != nullptr && time != context.scenario.settings.end() &&
        time->second == "lockstep")
      return true;
    const auto reason = unsupported_reason(context, facility, targets);
    if (reason && location != nullptr) report_unsupported(context, *location, subject, *reason);
    return !reason;
  }

  // The selected properties are checked even if the scenario lists only checkers. The checks of
  // single properties remain, because they may name `sometimes` properties.
  void finish_checks(ParseContext& context, const Fields&) override {
    if (context.spec == nullptr) return;
    Scenario& scenario = context.scenario;
    load_selected_properties(scenario);
    if (has_reported_properties(scenario.settings) && !has_check<AllPropertiesCheck>(scenario)) {
      scenario.checks.emplace_back().kind = AllPropertiesCheck{};
    }
  }

  std::shared_ptr<const NodeBackend> relocated(const std::filesystem::path& folder) const override {
    const auto copy = std::make_shared<MaelstromBackend>(*this);
    std::error_code ignored;
    for (auto& [version, command] : copy->commands_) {
      for (std::string& argument : command) {
        if (argument.starts_with('/') || !std::filesystem::is_regular_file(argument, ignored))
          continue;
        argument = relative_file(argument, folder);
      }
    }
    return copy;
  }

  void prepare_run(const Scenario& scenario, protocols::Cluster& cluster) const override {
    const auto state = std::make_shared<ExecState>();
    state->command_lines = commands_;
    state->workload = scenario.workload.kind;
    cluster.shared_by_versions[sim::kNoNode] = state;
  }

  void use_known_exits(const protocols::Cluster& cluster, KnownExits& exits) const override {
    ExecState::of(cluster)->known_exits = &exits;
  }

  void finish_run(const protocols::Cluster& cluster, RunResult& result) const override {
    result.have_servers_recovered = ExecState::of(cluster)->exited.empty();
  }

  protocols::Determinism determinism(const Scenario& scenario) const override {
    using enum protocols::Determinism;
    return is_traced(scenario.settings) ? same_machine : unchecked;
  }

  BinaryHashes code_hashes() const override {
    BinaryHashes hashes;
    for (const auto& [version, command] : commands_)
      hashes[version] = sim::digest_text(hash_command_files(command, folder_));
    return hashes;
  }

 private:
  void read_program(ParseContext& context, const Fields& nodes) override {
    if (nodes.reject_both(kExec, "run") || nodes.reject_both(kExec, "variant")) return;
    commands_[""] = read_command_line(context.document, *nodes.find(kExec));
    if (commands_[""].empty()) return;
    folder_ = std::filesystem::path(context.document.source().name()).parent_path();
    context.spec = spec_;
    context.scenario.protocol = kExec;
  }

  std::string program_text(const Scenario&) const override { return "exec: " + command_text(""); }

  // A JSON array is valid YAML. Returns an empty string if `version` has no command of its own.
  std::string command_text(const std::string& version) const {
    return commands_.contains(version) ? compact_json(Json(commands_.at(version))) : "";
  }

  ExecCommands commands_;
  std::filesystem::path folder_;  // of the scenario
};

}  // namespace

std::shared_ptr<NodeBackend> make_maelstrom_backend() {
  return std::make_shared<MaelstromBackend>();
}

}  // namespace ordeal::tools
