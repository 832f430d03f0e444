#include <spawn.h>
#include <sys/wait.h>

#include "tools/child/inherited_descriptors.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/perform.hpp"
#include "tools/cli/referenced_run.hpp"
#include "tools/cli/small_file.hpp"
#include "tools/cli/usage.hpp"
#include "tools/picture/run_picture.hpp"
#include "tools/report/run_page.hpp"
#include "tools/report/story.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/store/run_folder.hpp"
#include "tools/store/whole_file.hpp"

namespace ordeal::tools {
namespace {

struct OpenWords : ReferenceWords {
  std::optional<std::string> output;
};

CommandLine open_command_line(OpenWords& words) {
  CommandLine line("open", "open REF [flags]",
                   "makes a run's picture, a page with all that happened, and opens it in the "
                   "browser where there is one.",
                   {{"open @last", "the run that was kept last"},
                    {"open FILE@17 --output run.html", "of a scenario and a seed, into a file"}});
  line.add(
      {"--output", "OUT.html", "where it is written; default: report.html in the run's folder"},
      words.output);
  add_reference(line, words);
  return line;
}

std::string place_of(const OpenWords& words, const ReferencedRun& run) {
  if (words.output) return *words.output;
  if (run.stored) return (run.stored->folder / kPictureFile).string();
  return run.scenario.scenario.name + '_' + std::to_string(run.seed) + ".html";
}

// For a violation, tries to find a minimal counterexample. If the scenario has no randomness, and
// so is already reduced, instead marks the necessary faults in `run.record` and returns nullopt.
std::optional<Shrunk> find_need(const ReadyScenario& ready, FinishedRun& run,
                                sim::StackPool& stacks) {
  if (run.result.verdict != RunVerdict::violation || RunWatch::interrupted()) return {};
  if (ready.scenario.luck == sim::Luck::drawn) {
    return quick_small_run(alone(ready.scenario, run.result.seed, {}), *ready.room, run.record);
  }
  if (run.result.faults.size() > kBlamedFaultsMax) return {};
  RunOptions options;
  options.seed = run.result.seed;
  options.stacks = &stacks;
  options.on_world = RunWatch::hook();
  const std::vector<Blame> blames = blame_faults(ready.scenario, *ready.room, run.result, options);
  for (std::size_t i = 0; i < blames.size(); ++i) run.record.faults[i].needed = blames[i].needed;
  return {};
}

// Repeats the run and returns its HTML report, as `sim run` would generate it.
std::string picture_of(const ReferencedRun& asked) {
  const ReadyScenario& ready = asked.scenario;
  sim::StackPool stacks(ready.scenario.stack_size);
  const RunWish wish{asked.seed, {}, false, false};
  FinishedRun run = perform(ready, wish, stacks);
  find_causes(ready, wish, run, stacks);
  find_borders(ready, run);
  const std::optional<Shrunk> small = find_need(ready, run, stacks);
  const TracedRun traced_run = traced(ready, wish, run.result, stacks);
  const Style plain{.color = false, .unicode = true};
  const std::string again =
      as_typed("run " + shell_word(ready.file) + " --seed " + std::to_string(asked.seed));
  return run_picture({ready.scenario, *ready.room, run.result, run.record, traced_run.space_time,
                      again, run_page({plain, ready.scenario, run.result, run.record, {}, {}, ""}),
                      small ? &*small : nullptr, traced_run.counts});
}

// Opens `file` with `xdg-open` if there is a graphical desktop and stdout is a terminal.
void show_in_browser(const std::string& file, const Surroundings& around) {
  const bool has_desktop = around.has("DISPLAY") || around.has("WAYLAND_DISPLAY");
  if (!has_desktop || !around.out_is_terminal) return;
  std::string program = "xdg-open", argument = file;
  char* const arguments[] = {program.data(), argument.data(), nullptr};
  pid_t process = 0;
  close_descriptors_on_exec();
  if (::posix_spawnp(&process, program.c_str(), nullptr, nullptr, arguments, environ) == 0) {
    ::waitpid(process, nullptr, 0);
  }
}

}  // namespace

ExitCode cmd_open(const Words& arguments, const Rooms& rooms, Surroundings& around) {
  OpenWords words;
  CommandLine line = open_command_line(words);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, words, arguments, rooms, around, exit);
  if (!run) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  const std::string picture = picture_of(*run);
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  const std::string file = place_of(words, *run);
  if (const std::string problem = write_whole_file(file, picture); !problem.empty()) {
    around.err << listed_line("error: ", problem);
    return ExitCode::output_lost;
  }
  around.out << file << '\n' << std::flush;
  show_in_browser(file, around);
  return ExitCode::ok;
}

std::string open_help() {
  OpenWords words;
  return open_command_line(words).help();
}

}  // namespace ordeal::tools
