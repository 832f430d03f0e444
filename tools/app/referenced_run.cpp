#include "tools/app/referenced_run.hpp"

#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "tools/scenario/find_scenario.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/store/reference.hpp"

namespace ordeal::tools {

namespace {

void report_no_run(const std::string& problem, const Style& style, Environment& env) {
  env.err << listed_line(style.painted(Tint::bad, "error[RUN001]:") + ' ', problem);
}

// Prints a note if several saved runs share the name. The name resolves to the first, so that the
// commands in that run's report remain valid.
void report_namesakes(const std::string& text, const RunReference& reference, Environment& env) {
  if (reference.namesakes < 2) return;
  env.err << listed_line("note: ", "of " + std::to_string(reference.namesakes) +
                                       " runs that are kept as " + text +
                                       " this is the first; @last is the newest of all");
}

}  // namespace

void end_spinning(const sim::Failure& place) {
  const std::string text = "error: " + place.text() + '\n';
  std::fwrite(text.data(), 1, text.size(), stderr);
  std::fflush(stderr);
  std::_Exit(RunWatch::kExitBroken);
}

std::string runs_folder(const std::optional<std::string>& flag, const Environment& env) {
  if (flag) return *flag;
  return env.has("SIM_RUNS_DIR") ? *env.variable("SIM_RUNS_DIR") : "runs";
}

std::optional<NamedFile> named_file(const std::string& word, const std::string& runs,
                                    const std::string& of_run, Environment& env) {
  std::error_code ignored;
  const bool is_there = std::filesystem::exists(word, ignored);
  const bool is_run = std::filesystem::exists(std::filesystem::path(word) / "run.json", ignored);
  if (!is_run && (is_there || word.find('@') == std::string::npos)) return NamedFile{word, {}};
  std::string problem;
  const auto reference = find_reference(word, runs, env.shared, problem);
  if (!reference) {
    report_no_run(problem, style_for(env, "auto", env.err_is_terminal), env);
    return std::nullopt;
  }
  report_namesakes(word, *reference, env);
  if (reference->folder.empty()) return NamedFile{reference->scenario_file, reference->seed};
  return NamedFile{(reference->folder / of_run).string(), {}};
}

std::optional<NamedScenarios> named_scenarios(const std::vector<std::string>& words,
                                              const std::string& runs, Environment& env) {
  NamedScenarios named;
  for (const std::string& word : words) {
    const auto file = named_file(word, runs, "scenario.yaml", env);
    if (!file) return std::nullopt;
    std::error_code ignored;
    if (!std::filesystem::is_directory(file->file, ignored)) {
      named.files.push_back(*file);
      continue;
    }
    const std::vector<std::filesystem::path> below = scenarios_below(file->file);
    for (const std::filesystem::path& path : below) named.files.push_back({path.string(), {}});
    if (below.empty()) named.empty_folders.push_back(file->file);
  }
  return named;
}

std::string empty_folder_text(const std::string& folder) {
  return "there is no scenario below " + folder + (folder.ends_with('/') ? "" : "/");
}

std::optional<ReferencedRun> referenced_run(const std::string& text,
                                            const std::optional<std::string>& runs_dir,
                                            const std::string& color,
                                            const std::vector<protocols::ProtocolSpec>& specs,
                                            Environment& env, ExitCode& exit,
                                            const std::vector<std::string>& sets) {
  const std::filesystem::path runs = runs_folder(runs_dir, env);
  std::string problem;
  ReferencedRun run;
  const auto reference = find_reference(text, runs, env.shared, problem);
  std::string file = reference ? reference->scenario_file : "";
  if (reference && !reference->folder.empty()) {
    run.stored = read_run(reference->folder, problem);
    if (run.stored) file = run.stored->scenario_yaml().string();
  }
  if (!reference || (!reference->folder.empty() && !run.stored)) {
    report_no_run(problem, style_for(env, color, env.err_is_terminal), env);
    exit = reference ? ExitCode::invalid_file : ExitCode::not_found;
    return std::nullopt;
  }
  report_namesakes(text, *reference, env);
  const ReadyScenarios ready = read_scenarios({file}, sets, specs, env, color, "nothing was run");
  exit = ready.exit;
  if (ready.exit != ExitCode::ok) return std::nullopt;
  run.scenario = ready.scenarios.front();
  const Scenario& scenario = run.scenario.scenario;
  run.seed = reference->seed.value_or(scenario.seeds.first);
  if (run.stored && sets.empty()) return run;
  const std::filesystem::path folder = run_folder(runs, alone(scenario, run.seed, {}));
  run.stored = read_run(folder, problem);
  run.is_other_kept =
      !run.stored && std::filesystem::exists(folder.parent_path() / std::to_string(run.seed));
  return run;
}

void warn_of_another_trace(const ReferencedRun& run, std::uint64_t digest, Environment& env) {
  if (!run.stored || run.stored->digest == digest) return;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  env.err << listed_line(style.painted(Tint::doubt, "warning:") + ' ',
                         "this is not the trace of the run that was kept; " + as_typed("replay") +
                             " shows where they diverge");
}

}  // namespace ordeal::tools
