#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <system_error>

#include "checkers/formats/read_history.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/registry/checker_names.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/transactions/lattice.hpp"
#include "sim/faults/registry.hpp"
#include "tools/commands/list/campaign_text.hpp"
#include "tools/commands/list/model_difference.hpp"
#include "tools/core/cli/codes.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/store/campaign.hpp"
#include "tools/core/store/sqlite.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

struct Entry {
  std::string name;
  std::string about;
  std::vector<Entry> parts = {};  // e.g. a protocol's variants and settings
};
using Entries = std::vector<Entry>;

struct ListArgs {
  Args what;
  bool json = false;
  std::optional<std::string> runs_dir;
};

const Args& list_names() {
  static const Args names = {"scenarios", "protocols", "workloads", "faults", "steps", "checkers",
                             "models",    "lattice",   "formats",   "codes",  "runs"};
  return names;
}

CommandLine list_command_line(ListArgs& args) {
  CommandLine line("list", "list WHAT [NAME [NAME] | FOLDER]",
                   "lists one of: " + comma_list(list_names()) + '.',
                   {{"list scenarios", "in the folder scenarios, and those bundled with sim"},
                    {"list protocols", "with broken variants, settings, and names for scripts"},
                    {"list protocols raft", "a single entry"},
                    {"list runs [SCENARIO]", "past sweeps, and their failures by cause"},
                    {"list lattice", "consistency models and their implications"},
                    {"list lattice SER SI", "the smallest history that distinguishes two models"},
                    {"list codes", "codes of errors, warnings and violations"}});
  line.add_positionals("what to list", args.what, 1, 3);
  line.add({"--json", "", "print one JSON document"}, args.json);
  line.add({"--runs-dir", "DIR", "for `list runs`; default: SIM_RUNS_DIR, or runs"}, args.runs_dir);
  return line;
}

// Shortens a scenario's description for the list. The full text is in the scenario file.
std::string first_sentence(const std::string& about) {
  const std::size_t end = about.find(". ");
  return end == std::string::npos ? about : about.substr(0, end + 1);
}

Entry entry_of(const std::string& name, const std::filesystem::path& file,
               const protocols::ProtocolCatalog& specs) {
  const LoadedScenario loaded = load_scenario(file, specs, {}, {}, {.allows_programs = true});
  return {name, loaded.scenario ? first_sentence(loaded.scenario->about)
                                : "(not readable: " + sim_command("lint") + ")"};
}

// Lists the scenarios under `folder` (default: `scenarios`) by path, followed by the bundled
// scenarios under the names that `sim run` accepts.
Entries scenarios_in(const std::string& folder, const Args& shared,
                     const protocols::ProtocolCatalog& specs) {
  namespace fs = std::filesystem;
  const fs::path here = folder.empty() ? "scenarios" : folder;
  Entries entries;
  for (const fs::path& file : list_scenario_files(here))
    entries.push_back(entry_of(file, file, specs));
  for (const std::string& each : shared) {
    const fs::path scenarios = fs::path(each) / "scenarios";
    std::error_code ignored;
    if (fs::equivalent(scenarios / folder, here, ignored)) continue;
    for (const fs::path& file : list_scenario_files(scenarios / folder)) {
      entries.push_back(entry_of(scenario_name_of(file, scenarios), file, specs));
    }
  }
  return entries;
}

// Lists a protocol's settings with their defaults and allowed values.
Entry settings_of(const protocols::ProtocolSpec& spec) {
  Entry settings{"settings", "the keys of nodes.settings, with their defaults"};
  for (const protocols::SettingSpec& row : spec.settings) {
    const bool is_choice = !row.choices.empty();
    settings.parts.push_back({row.name + ": " + row.default_value,
                              row.about + (is_choice ? " (" + comma_list(row.choices) + ")" : "")});
  }
  return settings;
}

// Appends the operator commands, messages, failpoints and roles that script steps and
// event-triggered faults can refer to.
void add_script_names(const protocols::ProtocolSpec& spec, Entry& entry) {
  for (const protocols::CommandSpec& command : spec.commands) {
    entry.parts.push_back({"operator: " + command.name, command.about});
  }
  if (!spec.messages.empty()) entry.parts.push_back({"messages", comma_list(spec.messages)});
  if (!spec.failpoints.empty()) entry.parts.push_back({"failpoints", comma_list(spec.failpoints)});
  if (spec.roles && !spec.roles->empty()) {
    entry.parts.push_back({"roles", comma_list(*spec.roles)});
  }
}

// Appends the kinds of machine, and the components that exist with the default settings.
void add_structure(const protocols::ProtocolSpec& spec, Entry& entry) {
  if (!spec.groups.empty()) {
    Entry groups{"groups", "the kinds of machine, for `run` in a list of node groups"};
    for (const protocols::NodeGroupSpec& kind : spec.groups) {
      const bool is_main = groups.parts.empty();
      groups.parts.push_back(
          {spec.name + '.' + kind.name,
           kind.about + (is_main ? " (the main group)"
                                 : " (default: " + std::to_string(kind.default_count) + ')')});
    }
    entry.parts.push_back(std::move(groups));
  }
  if (!spec.components) return;
  protocols::Settings defaults;
  for (const protocols::SettingSpec& row : spec.settings) defaults[row.name] = row.default_value;
  const std::vector<std::string> components = spec.components(defaults);
  if (!components.empty()) entry.parts.push_back({"components", comma_list(components)});
}

Entries protocols_of(const protocols::ProtocolCatalog& specs) {
  Entries entries;
  for (const protocols::ProtocolEntry& protocol : with_backends(specs)) {
    const protocols::ProtocolSpec& spec = protocol.get();
    Entry entry{spec.name, spec.about + (spec.paper.empty() ? "" : " (" + spec.paper + ')')};
    for (const protocols::VariantSpec& variant : spec.variants) {
      entry.parts.push_back({variant.name, variant.about});
    }
    if (!spec.settings.empty()) entry.parts.push_back(settings_of(spec));
    if (spec.min_healthy_nodes) {
      constexpr std::size_t kNodes = 5;
      entry.parts.push_back(
          {"promises", "to serve while " + std::to_string(spec.min_healthy_nodes({}, kNodes)) +
                           " of " + std::to_string(kNodes) + " nodes are healthy" +
                           (spec.leader_condition ? ", unless a leader has a gray failure" : "")});
    }
    add_structure(spec, entry);
    add_script_names(spec, entry);
    entries.push_back(std::move(entry));
  }
  return entries;
}

// Describes a workload and the parameters that a scenario can set.
Entry entry_of(const WorkloadSpec& row) {
  Entry entry{std::string(row.name),
              std::string(row.about) + " (" + std::string(row.records) + ")"};
  for (const WorkloadParameterSpec& number : row.numbers) {
    entry.parts.push_back({std::string(number.name) + ": " + std::to_string(number.default_value),
                           std::string(number.about)});
  }
  std::string mix;
  for (const MixSpec& part : row.mix) {
    mix += (mix.empty() ? "" : ", ") + std::string(part.name) + ": " +
           std::to_string(part.percent) + "%";
  }
  if (row.accepts_text_values) {
    entry.parts.push_back({"values: integer", "the type of the written values: integer or text"});
  }
  if (!mix.empty())
    entry.parts.push_back({"mix", "relative frequency of operations: {" + mix + "}"});
  return entry;
}

// Lists the supported consistency models, each with the weaker models that it directly implies.
Entries lattice_entries() {
  Entries entries;
  for (const checkers::LatticeSpec& row : checkers::lattice()) {
    Entry entry{std::string(row.name), std::string(row.about)};
    std::string implied;
    for (const std::string_view weaker : row.implies) {
      implied += (implied.empty() ? "" : ", ") + std::string(weaker);
    }
    if (!implied.empty()) entry.parts.push_back({"implies", implied});
    entries.push_back(std::move(entry));
  }
  return entries;
}

Entries entries_of(const std::string& what, const protocols::ProtocolCatalog& specs) {
  Entries entries;
  if (what == "protocols") return protocols_of(specs);
  if (what == "workloads") {
    for (const WorkloadSpec& row : workload_table()) entries.push_back(entry_of(row));
  } else if (what == "faults") {
    for (const sim::FaultSpec& row : sim::fault_table()) {
      entries.push_back(
          {std::string(row.kind), std::string(row.about), {{"example", std::string(row.example)}}});
    }
  } else if (what == "steps") {
    for (const StepSpec& row : step_table()) {
      entries.push_back({std::string(row.keyword),
                         std::string(row.about),
                         {{"example", std::string(row.example)}}});
    }
  } else if (what == "checkers") {
    for (const checkers::CheckerSpec& row : checkers::checkers()) {
      entries.push_back({std::string(row.name), std::string(row.about)});
    }
  } else if (what == "lattice") {
    return lattice_entries();
  } else if (what == "formats") {
    for (const checkers::HistoryFormat& row : checkers::history_formats()) {
      entries.push_back({std::string(row.name), std::string(row.about)});
    }
  } else if (what == "models") {
    for (const checkers::ModelSpec& row : checkers::linearizability_models()) {
      entries.push_back({std::string(row.name), std::string(row.about)});
    }
  } else {
    for (const CodeText& row : all_codes()) entries.push_back({row.code, row.about});
  }
  return entries;
}

void print(const Entries& entries, std::size_t indent, std::string& out) {
  constexpr std::size_t kNameMax = 44;
  std::size_t width = 0;
  for (const Entry& entry : entries) width = std::max(width, columns_of(entry.name));
  width = std::min(width, kNameMax);
  const std::string margin(indent, ' ');
  for (const Entry& entry : entries) {
    if (columns_of(entry.name) > width) {
      out +=
          margin + entry.name + '\n' + hanging(margin + std::string(width + 2, ' '), entry.about);
    } else {
      out += hanging(margin + padded(entry.name, width + 2), entry.about);
    }
    print(entry.parts, indent + 4, out);
  }
}

Json entries_json(const Entries& entries) {
  Json list = Json::array();
  for (const Entry& entry : entries) {
    Json json = {{"name", entry.name}, {"about", entry.about}};
    if (!entry.parts.empty()) json["parts"] = entries_json(entry.parts);
    list.push_back(std::move(json));
  }
  return list;
}

// Reduces `entries` to the entry called `name`, or returns an error if there is none.
std::optional<UsageError> pick(const std::string& what, const std::string& name, Entries& entries) {
  Args names;
  for (const Entry& entry : entries) names.push_back(entry.name);
  const auto found = std::find(names.begin(), names.end(), name);
  if (found != names.end()) {
    entries = {entries[static_cast<std::size_t>(found - names.begin())]};
    return std::nullopt;
  }
  const std::string meant = nearest_or_completion(name, names);
  return UsageError{"CLI006",
                    "there is no \"" + name + "\" among the " + what + did_you_mean(meant)};
}

// Returns an error if the requested list does not exist or has no use for an argument.
std::optional<UsageError> problem_with(const ListArgs& args) {
  const Args& selection = args.what;
  const std::string& what = selection.front();
  if (std::find(list_names().begin(), list_names().end(), what) == list_names().end()) {
    const std::string meant = nearest_or_completion(what, list_names());
    return UsageError{"CLI006", "there is no list of \"" + what + '"' + did_you_mean(meant)};
  }
  if (args.runs_dir && what != "runs")
    return UsageError{"CLI007", "--runs-dir has an effect only on `list runs`"};
  if (selection.size() < 3 || what == "lattice") return std::nullopt;
  return UsageError{"CLI005", "unexpected argument \"" + selection[2] + '"'};
}

// Prints the difference between two consistency models, which may be given by their aliases.
std::optional<UsageError> report_difference(const ListArgs& args, Environment& env) {
  const std::string from(checkers::registered_name(args.what[1]));
  const std::string to(checkers::registered_name(args.what[2]));
  for (const std::string& name : {from, to}) {
    Entries entries = lattice_entries();
    if (const auto error = pick("lattice", name, entries)) return error;
  }
  const Style style = style_for(env, "never", false);
  env.out << (args.json ? Json({{"lattice", difference_json(from, to)}}).dump(2) + '\n'
                        : for_terminal(style, difference_text(style, from, to)));
  return std::nullopt;
}

ExitCode list_runs(const ListArgs& args, Environment& env) {
  const std::string runs = runs_folder(args.runs_dir, env);
  const std::string scenario = args.what.size() == 2 ? args.what[1] : "";
  try {
    const Json campaign = read_campaign(runs, scenario);
    if (campaign["sweeps"].empty()) {
      env.err << list_item_line(
          "error: ", "no run" + (scenario.empty() ? "" : " of " + scenario) + " is recorded in " +
                         runs +
                         "; `sim run` and `sim fuzz` record theirs, except with --keep none");
      return ExitCode::not_found;
    }
    env.out << (args.json ? compact_json(campaign) + '\n'
                          : for_terminal(style_for(env, "never", false), campaign_text(campaign)));
  } catch (const SqliteError& error) {
    env.err << list_item_line("error: ",
                              "cannot read the campaign in " + runs + ": " + error.what());
    return ExitCode::invalid_file;
  }
  return ExitCode::ok;
}

}  // namespace

ExitCode cmd_list(const Args& arguments, const protocols::ProtocolCatalog& specs,
                  Environment& env) {
  ListArgs args;
  CommandLine line = list_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  std::optional<UsageError> error = problem_with(args);
  if (!error && args.what.front() == "runs") return list_runs(args, env);
  const bool are_two = !error && args.what.size() == 3;
  if (are_two) error = report_difference(args, env);
  if (error) return report_usage_error(*error, line.usage(), style, env);
  if (are_two) return ExitCode::ok;
  const std::string& what = args.what.front();
  const bool has_second = args.what.size() == 2;
  Entries entries;
  if (what == "scenarios") {
    const std::string folder = has_second ? args.what[1] : "";
    entries = scenarios_in(folder, env.shared, specs);
    if (entries.empty()) {
      env.err << style.painted(Tint::bad, "error:") << " there is no scenario in "
              << (has_second ? folder : "scenarios") << ", and none came with sim\n";
      return ExitCode::not_found;
    }
  } else {
    entries = entries_of(what, specs);
    if (has_second) {
      if (what == "lattice") args.what[1] = checkers::registered_name(args.what[1]);
      error = pick(what, args.what[1], entries);
      if (error) return report_usage_error(*error, line.usage(), style, env);
    }
  }
  if (args.json) {
    env.out << Json({{what, entries_json(entries)}}).dump(2) << '\n';
    return ExitCode::ok;
  }
  std::string out;
  print(entries, 0, out);
  env.out << for_terminal(style_for(env, "never", false), out);
  return ExitCode::ok;
}

std::string list_help() {
  ListArgs args;
  return list_command_line(args).help();
}

}  // namespace ordeal::tools
