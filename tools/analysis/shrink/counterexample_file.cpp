#include "tools/analysis/shrink/counterexample_file.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/analysis/shrink/run_minimizer.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/check_cost.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/scenario/brief.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/progress.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kSearchedEventsMax = 100'000'000;  // about 30 s of simulation work

// Returns "violates linearizable" or "crashes with CRS001".
std::string failure_text(const RunRecord& record) {
  return record.verdict == RunVerdict::broken ? "crashes with " + record.key.code
                                              : "violates " + record.key.check;
}

std::string heading_comment(const ShrinkResult& counterexample) {
  return "# " + counterexample_heading(counterexample) + "; " + necessity_text(counterexample) +
         ".\n";
}

std::string unsaved_counterexample_path(const ReferencedRun& run) {
  return run.scenario.scenario.name + "." + kCounterexampleFile;
}

Error interrupted_search(Environment& env) {
  env.err << "interrupted before a counterexample was found\n";
  return {interrupted_by(Watchdog::interrupted())};
}

// Repeats the run and returns its record. Fails if it is neither a violation nor a crash.
Result<RunRecord> failure_of(const ReferencedRun& run, const std::string& reference,
                             Environment& env) {
  sim::StackPool stacks(run.scenario.scenario.stack_size);
  FinishedRun failure = execute_run(run.scenario, {run.seed, {}, false, false}, stacks);
  if (Watchdog::interrupted() != 0) return interrupted_search(env);
  warn_if_digest_differs(run, failure.record.digest, env);
  if (is_shrinkable(failure.record)) return std::move(failure.record);
  return Error{ExitCode::usage,
               reference + " ends in " + run_verdict_text(failure.record.verdict) +
                   ": there is no violation or crash to shrink" +
                   violation_advice(failure.record.key.code),
               "RUN002"};
}

// Searches for a counterexample of `failure`, with progress on stderr. Calls `save` with each new
// best result.
std::optional<ShrinkResult> shrink_with_progress(
    const ReferencedRun& run, const RunRecord& failure, std::optional<Scenario> known,
    const RunFlags& flags, Environment& env, const std::function<void(const ShrinkResult&)>& save) {
  Progress progress(env, flags.progress, false, "shrinking", 100, {});
  std::string best;
  std::uint64_t runs = 0;
  std::uint64_t spent = 0;
  ShrinkOptions options{{flags.jobs, kSearchedEventsMax}, std::move(known), {}};
  options.starts_with_original = true;
  options.on_progress = [&](std::uint64_t runs_now, std::uint64_t percent) {
    runs = runs_now;
    spent = percent;
    progress.update_search(runs, spent, best);
  };
  options.on_smaller = [&](const ShrinkResult& smaller) {
    save(smaller);
    best = size_text(smaller);
    progress.update_search(runs, spent, best);
  };
  auto result = shrink(single_run_scenario(run.scenario.scenario, run.seed, {}), *run.scenario.spec,
                       failure, options);
  progress.finish();
  return result;
}

}  // namespace

std::filesystem::path folder_of_run(const ReferencedRun& run) {
  const std::filesystem::path& folder = run.stored->folder;
  std::error_code not_a_link;
  const std::filesystem::path target = std::filesystem::read_symlink(folder, not_a_link);
  return not_a_link ? folder : folder.parent_path() / target;
}

std::string counterexample_path(const ReferencedRun& run) {
  if (!run.stored) return unsaved_counterexample_path(run);
  return folder_of_run(run) / kCounterexampleFile;
}

std::optional<Scenario> read_counterexample_file(const std::string& file,
                                                 const protocols::ProtocolSpec& spec) {
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored)) return std::nullopt;
  return reload_scenario(file, spec);
}

void restore_minimality(const Scenario& saved, ShrinkResult& counterexample) {
  if (saved.shrunk == Shrunk::partly ||
      resolved_text(saved) != resolved_text(counterexample.scenario))
    return;
  counterexample.is_minimal = true;
  counterexample.has_zeroed_inputs = saved.shrunk == Shrunk::zeroed;
}

std::string counterexample_file_text(const ShrinkResult& counterexample,
                                     const protocols::ProtocolSpec& spec) {
  constexpr std::size_t kBriefItemsMax = 200;  // brief_text() takes quadratic time.
  const Scenario& scenario = counterexample.scenario;
  Shrunk shrunk = counterexample.has_zeroed_inputs ? Shrunk::zeroed : Shrunk::minimal;
  if (!counterexample.is_minimal) shrunk = Shrunk::partly;
  return heading_comment(counterexample) + "# It " + failure_text(counterexample.record) + ".\n" +
         changed_settings_text(counterexample.changed_settings, "# ") +
         (size_of(scenario) <= kBriefItemsMax ? brief_text(scenario, spec)
                                              : resolved_text(scenario)) +
         KeySet{shrunk_key(shrunk)}.text() + '\n';
}

Result<CounterexampleFile> shrink_to_file(const ReferencedRun& run, const std::string& reference,
                                          std::string file, const RunFlags& flags,
                                          Environment& env) {
  const RunRecord failure = ORDEAL_TRY(failure_of(run, reference, env));
  const bool is_saved = run.stored && run.stored->digest == failure.digest;
  if (file.empty()) file = is_saved ? counterexample_path(run) : unsaved_counterexample_path(run);
  const protocols::ProtocolSpec& spec = *run.scenario.spec;
  Status saved;
  const auto save = [&](ShrinkResult stored) {
    if (stored.scenario.server_traits().has_link_safe_paths) {
      relocate(stored.scenario, std::filesystem::path(file).parent_path());
    }
    saved = write_file_atomically(file, counterexample_file_text(stored, spec));
  };
  std::optional<ShrinkResult> counterexample =
      shrink_with_progress(run, failure, read_counterexample_file(file, spec), flags, env, save);
  if (!counterexample && Watchdog::interrupted() != 0) return interrupted_search(env);
  if (!counterexample) {
    return Error{ExitCode::inconclusive, "no smaller run was found that " + failure_text(failure),
                 "RUN003"};
  }
  save(*counterexample);
  ORDEAL_TRY(saved);
  return CounterexampleFile{std::move(file), *std::move(counterexample), failure.operations};
}

bool is_quickly_shrinkable(const RunRecord& record) {
  return is_shrinkable(record) && record.key.code != kStallCode && record.key.code != kCostCode &&
         !is_load_code(record.key.code);
}

std::optional<ShrinkResult> quick_shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                         const RunRecord& failure, std::optional<Scenario> known,
                                         int processes) {
  constexpr std::uint64_t kEventsMax = 3'000'000;  // about 1 s of simulation work
  return shrink(run, spec, failure, {{processes, kEventsMax}, std::move(known), {}});
}

}  // namespace ordeal::tools
