#include "tools/app/counterexample_file.hpp"

#include <algorithm>
#include <filesystem>
#include <thread>
#include <utility>

#include "tools/app/perform.hpp"
#include "tools/report/counterexample_text.hpp"
#include "tools/scenario/brief.hpp"
#include "tools/scenario/load.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/support/atomic_file.hpp"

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
                                    Environment& env) {
  sim::StackPool stacks(run.scenario.scenario.stack_size);
  FinishedRun failure = perform(run.scenario, {run.seed, {}, false, false}, stacks);
  if (failure.record.verdict == RunVerdict::violation) return std::move(failure.record);
  env.err << listed_line("error[RUN002]: ", reference + " ends in " +
                                                run_verdict_text(failure.record.verdict) +
                                                ": there is no violation to shrink");
  return std::nullopt;
}

}  // namespace

std::optional<Scenario> read_small_file(const std::string& file,
                                        const protocols::ProtocolSpec& spec) {
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored)) return std::nullopt;
  return load_scenario(file, {spec}).scenario;
}

std::string small_file_text(const ShrinkResult& small, const protocols::ProtocolSpec& spec) {
  const std::string need = small.is_minimal ? "Without any one of them it passes: each was tried."
                                            : "Not all of them were tested for removal.";
  return "# The smallest run found that breaks " + ViolatedProperty::of(small.record).check +
         " so: " + size_text(small.scenario) + ".\n# " + need + "\n" +
         brief_text(small.scenario, spec);
}

int processors() { return static_cast<int>(std::max(1U, std::thread::hardware_concurrency())); }

std::optional<SmallFile> find_small_file(const ReferencedRun& run, const std::string& reference,
                                         std::string file, Environment& env, ExitCode& exit) {
  const auto failure = failure_of(run, reference, env);
  exit = ExitCode::not_found;
  if (!failure) return std::nullopt;
  if (file.empty()) file = place_of(run);
  const protocols::ProtocolSpec& spec = *run.scenario.spec;
  std::string problem;
  ShrinkOptions options;
  options.limits = {processors(), kSearchedEventsMax};
  options.known = read_small_file(file, spec);
  options.on_smaller = [&](const ShrinkResult& small) {
    problem = write_file_atomically(file, small_file_text(small, spec));
  };
  auto small = shrink(alone(run.scenario.scenario, run.seed, {}), spec, *failure, options);
  if (const int signal = RunWatch::interrupted()) {
    exit = interrupted_by(signal);
  } else if (!small) {
    env.err << listed_line("error[RUN003]: ", "no run without randomness was found that violates " +
                                                  ViolatedProperty::of(*failure).check);
    exit = ExitCode::inconclusive;
  } else if (!problem.empty()) {
    env.err << listed_line("error: ", problem);
    exit = ExitCode::output_lost;
  } else {
    exit = ExitCode::ok;
    return SmallFile{std::move(file), *std::move(small)};
  }
  return std::nullopt;
}

std::optional<ShrinkResult> quick_small_run(const Scenario& run,
                                            const protocols::ProtocolSpec& spec,
                                            const RunRecord& failure,
                                            std::optional<Scenario> known) {
  constexpr std::uint64_t kEventsMax = 3'000'000;  // about 1 s of simulation work
  return shrink(run, spec, failure, {{processors(), kEventsMax}, std::move(known), {}});
}

}  // namespace ordeal::tools
