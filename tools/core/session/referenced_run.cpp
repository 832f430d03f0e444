#include "tools/core/session/referenced_run.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/store/run_reference.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

namespace {

// Prints a note if several saved runs share the name. The name resolves to the first, so that the
// commands in that run's report remain valid.
void report_ambiguous_reference(const std::string& text, const RunReference& reference,
                                Environment& env) {
  if (reference.matching_runs < 2) return;
  env.err << list_item_line("note: ", "of " + std::to_string(reference.matching_runs) +
                                          " runs that are kept as " + text +
                                          " this is the first; @last is the newest of all");
}

// Returns the settings that the user stated. The saved copy `scenario` lists all of them. If
// neither the manifest nor the user's file is available, all count, so that no changed default
// hides a bug.
std::vector<std::string> stated_settings_of(const StoredRun& stored, const Scenario& scenario) {
  if (stored.stated_settings) return *stored.stated_settings;
  std::vector<std::string> names = scenario.stated_settings;
  const std::optional<Scenario> source =
      names.empty() ? std::nullopt
                    : reload_scenario(stored.scenario_file, scenario.backend->spec());
  const std::string arguments = joined(stored.arguments, " ");
  std::erase_if(names, [&](const std::string& name) {
    return source && !contains(source->stated_settings, name) &&
           !arguments.contains("settings." + name + '=') && !arguments.contains(name + ':');
  });
  return names;
}

}  // namespace

void exit_on_stall(const sim::Failure& failure) {
  const std::string text = "error: " + failure.text() + '\n';
  std::fwrite(text.data(), 1, text.size(), stderr);
  std::fflush(stderr);
  std::_Exit(Watchdog::kExitBroken);
}

std::string runs_folder(const std::optional<std::string>& flag, const Environment& env) {
  if (flag) return *flag;
  return env.has("SIM_RUNS_DIR") ? *env.variable("SIM_RUNS_DIR") : "runs";
}

Result<NamedFile> named_file(const std::string& argument, const std::string& runs,
                             const std::string& file_name, Environment& env) {
  std::error_code ignored;
  const bool is_there = std::filesystem::exists(argument, ignored);
  const bool is_run =
      std::filesystem::exists(std::filesystem::path(argument) / "run.json", ignored);
  if (!is_run && (is_there || !argument.contains('@'))) return NamedFile{argument, {}};
  const RunReference reference = ORDEAL_TRY(find_reference(argument, runs, env.shared));
  report_ambiguous_reference(argument, reference, env);
  if (reference.folder.empty()) return NamedFile{reference.scenario_file, reference.seed};
  return NamedFile{(reference.folder / file_name).string(), {}};
}

Result<NamedScenarios> named_scenarios(const std::vector<std::string>& arguments,
                                       const std::string& runs, Environment& env) {
  const auto is_known_list = [](const std::filesystem::path& path) {
    return path.filename() == kKnownFailuresFile;
  };
  NamedScenarios named;
  for (const std::string& argument : arguments) {
    const NamedFile file = ORDEAL_TRY(named_file(argument, runs, "scenario.yaml", env));
    // A pattern such as "*.yaml" matches that file too.
    if (is_known_list(argument) && !std::ranges::all_of(arguments, is_known_list)) continue;
    std::error_code ignored;
    if (!std::filesystem::is_directory(file.file, ignored)) {
      named.files.push_back(file);
      continue;
    }
    const std::vector<std::filesystem::path> below = list_scenario_files(file.file);
    for (const std::filesystem::path& path : below) named.files.push_back({path.string(), {}});
    if (below.empty()) named.empty_folders.push_back(file.file);
  }
  return named;
}

std::string empty_folder_text(const std::string& folder) {
  return "there is no scenario below " + folder + (folder.ends_with('/') ? "" : "/");
}

Result<ReferencedRun> referenced_run(const std::string& text,
                                     const std::optional<std::string>& runs_dir,
                                     const std::string& color,
                                     const protocols::ProtocolCatalog& specs, Environment& env,
                                     const std::vector<std::string>& sets) {
  const std::filesystem::path runs = runs_folder(runs_dir, env);
  ReferencedRun run;
  const RunReference reference = ORDEAL_TRY(find_reference(text, runs, env.shared));
  if (!reference.folder.empty()) run.stored = ORDEAL_TRY(read_run(reference.folder));
  const std::string file =
      run.stored ? run.stored->scenario_yaml().string() : reference.scenario_file;
  report_ambiguous_reference(text, reference, env);
  const ValidatedScenarios validated =
      ORDEAL_TRY(read_scenarios({file}, sets, specs, env, color, "nothing was run"));
  run.scenario = validated.front();
  const Scenario& scenario = run.scenario.scenario;
  run.seed = reference.seed.value_or(scenario.seeds.first);
  if (run.stored && sets.empty()) {
    run.scenario.scenario.stated_settings = stated_settings_of(*run.stored, scenario);
    return run;
  }
  const std::filesystem::path folder =
      run_folder(runs, single_run_scenario(scenario, run.seed, {}));
  const Result<StoredRun> stored = read_run(folder);
  run.stored = stored.ok() ? std::optional(*stored) : std::nullopt;
  run.differs_from_saved =
      !run.stored && std::filesystem::exists(folder.parent_path() / std::to_string(run.seed));
  return run;
}

void add_control_overrides(ReferencedRun& run) {
  Scenario& scenario = run.scenario.scenario;
  if (std::ranges::all_of(scenario.known_failures, [](auto& known) { return known.needs.empty(); }))
    return;
  sim::StackPool stacks(scenario.stack_size);
  const sim::Overrides overrides =
      run.stored ? run.stored->control_overrides
                 : execute_run(run.scenario, {run.seed, {}}, stacks).record.control_overrides;
  for (const auto& [name, value] : overrides) scenario.overrides[name] = value;
}

void warn_if_digest_differs(const ReferencedRun& run, std::uint64_t digest, Environment& env) {
  if (!run.stored || run.stored->digest == digest) return;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  env.err << list_item_line(style.painted(Tint::doubt, "warning:") + ' ',
                            "this is not the trace of the saved run; " + sim_command("replay") +
                                " shows where they diverge");
  const std::string changed = changed_binaries_text(run.stored->binaries, run.scenario.scenario);
  if (!changed.empty())
    env.err << list_item_line("note: ", "changed since the run was saved: " + changed);
}

}  // namespace ordeal::tools
