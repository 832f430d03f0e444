#include "tools/app/counterexample_file.hpp"

#include <algorithm>
#include <filesystem>
#include <thread>
#include <utility>

#include "tools/app/execute_run.hpp"
#include "tools/crash/watchdog.hpp"
#include "tools/deploy/program_files.hpp"
#include "tools/report/counterexample_text.hpp"
#include "tools/run/check_cost.hpp"
#include "tools/run/crash_codes.hpp"
#include "tools/scenario/brief.hpp"
#include "tools/scenario/load.hpp"
#include "tools/scenario/load_checks.hpp"
#include "tools/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kSearchedEventsMax = 100'000'000;  // about 30 s of simulation work

// Returns "violates linearizable" or "crashes with CRS001".
std::string failure_text(const RunRecord& record) {
  return record.crash ? "crashes with " + record.code
                      : "violates " + FailureIdentity::of(record).check;
}

// Repeats the run and returns its record. Prints an error and returns nullopt if it is neither a
// violation nor a crash.
std::optional<RunRecord> failure_of(const ReferencedRun& run, const std::string& reference,
                                    Environment& env) {
  sim::StackPool stacks(run.scenario.scenario.stack_size);
  FinishedRun failure = execute_run(run.scenario, {run.seed, {}, false, false}, stacks);
  if (is_shrinkable(failure.record)) return std::move(failure.record);
  env.err << list_item_line("error[RUN002]: ", reference + " ends in " +
                                                   run_verdict_text(failure.record.verdict) +
                                                   ": there is no violation or crash to shrink");
  return std::nullopt;
}

}  // namespace

std::string counterexample_path(const ReferencedRun& run) {
  if (!run.stored) return run.scenario.scenario.name + "." + kCounterexampleFile;
  // The name is printed, so it must remain valid when the link `latest` moves to another run.
  const std::filesystem::path& folder = run.stored->folder;
  std::error_code not_a_link;
  const std::filesystem::path target = std::filesystem::read_symlink(folder, not_a_link);
  return (not_a_link ? folder : folder.parent_path() / target) / kCounterexampleFile;
}

std::optional<Scenario> read_counterexample_file(const std::string& file,
                                                 const protocols::ProtocolSpec& spec) {
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored)) return std::nullopt;
  return load_scenario(file, {spec}).scenario;
}

std::string counterexample_file_text(const ShrinkResult& counterexample,
                                     const protocols::ProtocolSpec& spec) {
  const std::string need = counterexample.is_minimal
                               ? "Without any one of them it passes: each was tried."
                               : "Not all of them were tested for removal.";
  return "# The smallest run found that " + failure_text(counterexample.record) + ": " +
         size_text(counterexample.scenario) + ".\n# " + need + "\n" +
         brief_text(counterexample.scenario, spec);
}

int processor_count() {
  return static_cast<int>(std::max(1U, std::thread::hardware_concurrency()));
}

std::optional<CounterexampleFile> shrink_to_file(const ReferencedRun& run,
                                                 const std::string& reference, std::string file,
                                                 Environment& env, ExitCode& exit) {
  const auto failure = failure_of(run, reference, env);
  exit = ExitCode::not_found;
  if (!failure) return std::nullopt;
  if (file.empty()) file = counterexample_path(run);
  const protocols::ProtocolSpec& spec = *run.scenario.spec;
  std::string problem;
  ShrinkOptions options;
  options.limits = {processor_count(), kSearchedEventsMax};
  options.known = read_counterexample_file(file, spec);
  options.on_smaller = [&](const ShrinkResult& counterexample) {
    ShrinkResult stored = counterexample;
    stored.scenario.settings =
        settings_for_folder(stored.scenario.settings, std::filesystem::path(file).parent_path());
    problem = write_file_atomically(file, counterexample_file_text(stored, spec));
  };
  auto counterexample =
      shrink(single_run_scenario(run.scenario.scenario, run.seed, {}), spec, *failure, options);
  if (const int signal = Watchdog::interrupted()) {
    exit = interrupted_by(signal);
  } else if (!counterexample) {
    env.err << list_item_line("error[RUN003]: ",
                              "no run without randomness was found that " + failure_text(*failure));
    exit = ExitCode::inconclusive;
  } else if (!problem.empty()) {
    env.err << list_item_line("error: ", problem);
    exit = ExitCode::output_lost;
  } else {
    exit = ExitCode::ok;
    return CounterexampleFile{std::move(file), *std::move(counterexample)};
  }
  return std::nullopt;
}

bool is_quickly_shrinkable(const RunRecord& record) {
  return is_shrinkable(record) && record.code != kStallCode && record.code != kCostCode &&
         !is_load_code(record.code);
}

std::optional<ShrinkResult> quick_shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                         const RunRecord& failure, std::optional<Scenario> known) {
  constexpr std::uint64_t kEventsMax = 3'000'000;  // about 1 s of simulation work
  return shrink(run, spec, failure, {{processor_count(), kEventsMax}, std::move(known), {}});
}

}  // namespace ordeal::tools
