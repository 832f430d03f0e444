#include <spawn.h>
#include <sys/wait.h>

#include "tools/app/counterexample_file.hpp"
#include "tools/app/perform.hpp"
#include "tools/app/referenced_run.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/reference_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/report/html/run_picture.hpp"
#include "tools/report/run_page.hpp"
#include "tools/report/story.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/store/run_folder.hpp"
#include "tools/support/atomic_file.hpp"
#include "tools/support/inherited_descriptors.hpp"
#include "tools/support/shell_word.hpp"

namespace ordeal::tools {
namespace {

struct OpenArgs : ReferenceArgs {
  std::optional<std::string> output;
};

CommandLine open_command_line(OpenArgs& words) {
  CommandLine line(
      "open", "open REF [flags]",
      "writes an HTML report with a diagram of the run, and opens it if a browser is available.",
      {{"open @last", "the most recent run"},
       {"open FILE@17 --output run.html", "a scenario and a seed, into a file"}});
  line.add({"--output", "OUT.html", "output file; default: report.html in the run's folder"},
           words.output);
  add_reference(line, words);
  return line;
}

std::string place_of(const OpenArgs& words, const ReferencedRun& run) {
  if (words.output) return *words.output;
  if (run.stored) return (run.stored->folder / kPictureFile).string();
  return run.scenario.scenario.name + '_' + std::to_string(run.seed) + ".html";
}

// For a violation, tries to find a minimal counterexample. If the scenario has no randomness, and
// so is already reduced, instead marks the necessary faults in `run.record` and returns nullopt.
std::optional<ShrinkResult> find_need(const ReadyScenario& ready, FinishedRun& run,
                                      sim::StackPool& stacks) {
  if (run.result.verdict != RunVerdict::violation || RunWatch::interrupted()) return {};
  if (ready.scenario.randomness == sim::Randomness::drawn) {
    return quick_small_run(alone(ready.scenario, run.result.seed, {}), *ready.spec, run.record);
  }
  if (run.result.faults.size() > kBlamedFaultsMax) return {};
  RunOptions options;
  options.seed = run.result.seed;
  options.stacks = &stacks;
  options.on_world = RunWatch::hook();
  const std::vector<FaultAttribution> blames =
      blame_faults(ready.scenario, *ready.spec, run.result, options);
  for (std::size_t i = 0; i < blames.size(); ++i) run.record.faults[i].needed = blames[i].needed;
  return {};
}

// Repeats the run and returns its HTML report, as `sim run` would generate it.
std::string picture_of(const ReferencedRun& asked) {
  const ReadyScenario& ready = asked.scenario;
  sim::StackPool stacks(ready.scenario.stack_size);
  const PerformOptions requested{asked.seed, {}, false, false};
  FinishedRun run = perform(ready, requested, stacks);
  find_causes(ready, requested, run, stacks);
  find_borders(ready, run);
  const std::optional<ShrinkResult> small = find_need(ready, run, stacks);
  const TracedRun traced_run = traced(ready, requested, run.result, stacks);
  const Style plain{.color = false, .unicode = true};
  const std::string again =
      as_typed("run " + shell_word(ready.file) + " --seed " + std::to_string(asked.seed));
  return run_picture({ready.scenario, *ready.spec, run.result, run.record, traced_run.space_time,
                      again, run_page({plain, ready.scenario, run.result, run.record, {}, {}, ""}),
                      small ? &*small : nullptr, traced_run.counts});
}

// Opens `file` with `xdg-open` if there is a graphical desktop and stdout is a terminal.
void show_in_browser(const std::string& file, const Environment& env) {
  const bool has_desktop = env.has("DISPLAY") || env.has("WAYLAND_DISPLAY");
  if (!has_desktop || !env.out_is_terminal) return;
  std::string program = "xdg-open", argument = file;
  char* const arguments[] = {program.data(), argument.data(), nullptr};
  pid_t process = 0;
  close_descriptors_on_exec();
  if (::posix_spawnp(&process, program.c_str(), nullptr, nullptr, arguments, environ) == 0) {
    ::waitpid(process, nullptr, 0);
  }
}

}  // namespace

ExitCode cmd_open(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  OpenArgs words;
  CommandLine line = open_command_line(words);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, words, arguments, specs, env, exit);
  if (!run) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  const std::string picture = picture_of(*run);
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  const std::string file = place_of(words, *run);
  if (const std::string problem = write_file_atomically(file, picture); !problem.empty()) {
    env.err << listed_line("error: ", problem);
    return ExitCode::output_lost;
  }
  env.out << file << '\n' << std::flush;
  show_in_browser(file, env);
  return ExitCode::ok;
}

std::string open_help() {
  OpenArgs words;
  return open_command_line(words).help();
}

}  // namespace ordeal::tools
