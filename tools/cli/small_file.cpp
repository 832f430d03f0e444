#include "tools/cli/small_file.hpp"

#include <algorithm>
#include <filesystem>
#include <thread>
#include <utility>

#include "tools/cli/perform.hpp"
#include "tools/report/small_run_text.hpp"
#include "tools/scenario/brief.hpp"
#include "tools/scenario/load.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/store/whole_file.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kSearchedEventsMax = 100'000'000;  // about 30 s of simulation work

std::string place_of(const ReferencedRun& run) {
  if (run.stored) return (run.stored->folder / kSmallFile).string();
  return run.scenario.scenario.name + "." + kSmallFile;
}

// Repeats the run and returns its record. Prints an error and returns nullopt if it is not a
// violation.
std::optional<RunRecord> failure_of(const ReferencedRun& run, const std::string& reference,
                                    Surroundings& around) {
  sim::StackPool stacks(run.scenario.scenario.stack_size);
  FinishedRun failure = perform(run.scenario, {run.seed, {}, false, false}, stacks);
  if (failure.record.verdict == RunVerdict::violation) return std::move(failure.record);
  around.err << listed_line("error[RUN002]: ", reference + " ends in " +
                                                   run_verdict_text(failure.record.verdict) +
                                                   ": there is no violation to make smaller");
  return std::nullopt;
}

}  // namespace

std::optional<Scenario> read_small_file(const std::string& file, const protocols::Room& room) {
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored)) return std::nullopt;
  return load_scenario(file, {room}).scenario;
}

std::string small_file_text(const Shrunk& small, const protocols::Room& room) {
  const std::string need = small.is_minimal ? "Without any one of them it passes: each was tried."
                                            : "Not each of them was tried to be left out.";
  return "# The smallest run found that breaks " + BrokenClaim::of(small.record).check +
         " so: " + size_text(small.scenario) + ".\n# " + need + "\n" +
         brief_text(small.scenario, room);
}

int processors() { return static_cast<int>(std::max(1U, std::thread::hardware_concurrency())); }

std::optional<SmallFile> find_small_file(const ReferencedRun& run, const std::string& reference,
                                         std::string file, Surroundings& around, ExitCode& exit) {
  const auto failure = failure_of(run, reference, around);
  exit = ExitCode::not_found;
  if (!failure) return std::nullopt;
  if (file.empty()) file = place_of(run);
  const protocols::Room& room = *run.scenario.room;
  std::string problem;
  ShrinkOptions options;
  options.limits = {processors(), kSearchedEventsMax};
  options.known = read_small_file(file, room);
  options.on_smaller = [&](const Shrunk& small) {
    problem = write_whole_file(file, small_file_text(small, room));
  };
  auto small = shrink(alone(run.scenario.scenario, run.seed, {}), room, *failure, options);
  if (const int signal = RunWatch::interrupted()) {
    exit = interrupted_by(signal);
  } else if (!small) {
    around.err << listed_line("error[RUN003]: ", "no run without luck was found that breaks " +
                                                     BrokenClaim::of(*failure).check);
    exit = ExitCode::inconclusive;
  } else if (!problem.empty()) {
    around.err << listed_line("error: ", problem);
    exit = ExitCode::output_lost;
  } else {
    exit = ExitCode::ok;
    return SmallFile{std::move(file), *std::move(small)};
  }
  return std::nullopt;
}

std::optional<Shrunk> quick_small_run(const Scenario& run, const protocols::Room& room,
                                      const RunRecord& failure, std::optional<Scenario> known) {
  constexpr std::uint64_t kEventsMax = 3'000'000;  // about 1 s of simulation work
  return shrink(run, room, failure, {{processors(), kEventsMax}, std::move(known), {}});
}

}  // namespace ordeal::tools
