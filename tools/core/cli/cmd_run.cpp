#include "tools/core/cli/cmd_run.hpp"

#include <algorithm>

#include "checkers/registry/registry.hpp"
#include "checkers/verify/verify.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/crash_handler.hpp"
#include "tools/core/session/progress_line.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_seeds.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

Result<ValidatedScenarios> read_named(const std::vector<NamedFile>& named, const RunFlags& flags,
                                      const protocols::ProtocolCatalog& specs, Environment& env) {
  Args files;
  for (const NamedFile& each : named) files.push_back(each.file);
  ValidatedScenarios validated =
      ORDEAL_TRY(read_scenarios(files, flags.sets, specs, env, flags.color, "nothing was run"));
  for (std::size_t i = 0; i < validated.size(); ++i) {
    if (named[i].seed) validated[i].scenario.seeds = {*named[i].seed, *named[i].seed};
  }
  return validated;
}

bool has_search_budget(const Check& check) {
  return check.is<HistoryCheck>() &&
         reads_option(*checkers::find_checker(check.name), "", "budget");
}

// Fails if --budget is given and no check of any scenario reads it.
Status check_budget_is_used(const RunFlags& flags, const ValidatedScenarios& scenarios) {
  const auto searches = [](const ValidatedScenario& validated) {
    return std::ranges::any_of(validated.scenario.checks, has_search_budget);
  };
  if (!flags.budget || std::ranges::any_of(scenarios, searches)) return {};
  return Error{ExitCode::usage,
               "--budget has no effect: it applies to checkers that search, such as "
               "linearizable and serializable. Remove the flag",
               "CLI007"};
}

void apply_checker_flags(const RunFlags& flags, std::vector<ValidatedScenario>& scenarios) {
  for (ValidatedScenario& validated : scenarios) {
    for (Check& check : validated.scenario.checks) {
      auto* options = check.get_if<HistoryCheck>();
      if (options == nullptr) continue;
      if (flags.budget && has_search_budget(check)) options->budget = *flags.budget;
      options->verify = flags.verify;
      options->classify = flags.classify;
    }
  }
}

void report_settings(const RunFlags& flags, const ValidatedScenario& validated,
                     const SeedChoice& seeds, Environment& env) {
  env.err << list_item_line(
      validated.scenario.name + ": ",
      seeds_text(seeds.range) + " (" + seeds.source + "), " + std::to_string(flags.jobs) +
          (flags.jobs == 1 ? " process (" : " processes (") + flags.jobs_source + "), runs in " +
          flags.runs_dir + " (" + flags.runs_dir_source + ")");
}

// Divides the wall-clock time of `--for` among the scenarios.
class TimeShares {
 public:
  using Clock = std::chrono::steady_clock;

  /// If there is a time limit, moves the scenarios that expect a violation to the front. They stop
  /// once it is found, which leaves the remaining time to the others.
  TimeShares(const RunFlags& flags, std::vector<ValidatedScenario>& scenarios)
      : time_(flags.time), left_(scenarios.size()) {
    if (time_) std::stable_partition(scenarios.begin(), scenarios.end(), &TimeShares::is_search);
  }

  /// Returns the deadline of the next scenario, or nullopt if there is no time limit. A scenario
  /// that expects a violation may use all remaining time; any other gets an equal share of it.
  std::optional<Clock::time_point> next(const ValidatedScenario& validated) {
    const auto others = static_cast<int>(left_--);
    if (!time_) return std::nullopt;
    const Clock::time_point end = begin_ + *time_;
    return is_search(validated) ? end : Clock::now() + (end - Clock::now()) / others;
  }
  sim::Duration used() const { return Clock::now() - begin_; }

 private:
  static bool is_search(const ValidatedScenario& validated) {
    return validated.scenario.expect.violation;
  }

  std::optional<sim::Duration> time_;
  std::size_t left_;
  Clock::time_point begin_ = Clock::now();
};

// Returns the largest stall limit among `scenarios`, in seconds.
int stall_timeout_for(const RunFlags& flags, const std::vector<ValidatedScenario>& scenarios) {
  int stall_timeout = flags.stall_seconds;
  for (const ValidatedScenario& validated : scenarios) {
    stall_timeout = std::max(stall_timeout, flags.stall_limit(validated.scenario));
  }
  return stall_timeout;
}

// Runs the part of the scenario's seeds selected by `--shard`.
void run_share(RunSession& session, const ValidatedScenario& validated, const SeedChoice& all) {
  std::optional<SeedChoice> share = session.flags().shard_seeds(validated.scenario);
  if (!share) return;
  share->until = all.until;
  share->is_daily = all.is_daily;
  run_all_seeds(session, validated, *share);
}

// A drawn scenario has no hash yet.
ValidatedScenario single_run_of(const ValidatedScenario& validated, std::uint64_t seed) {
  ValidatedScenario own = validated.for_seed(seed);
  if (own.fuzzer) own.scenario = single_run_scenario(own.scenario, seed, {});
  return own;
}

Status read_checker_flags(const Invocation& call, RunFlags& flags) {
  flags.verify = call.has(flag::kVerify);
  flags.classify = call.has(flag::kClassify);
  const auto budget = call.value(flag::kBudget);
  if (budget) flags.budget = parse_count(*budget);
  if (!budget || flags.budget.value_or(0) > 0) return {};
  return bad_value("--budget", "a number of steps such as 200M", *budget);
}

Args whole_command_line(const Invocation& call) {
  Args words = {"sim", std::string(call.command.name)};
  words.insert(words.end(), call.arguments.begin(), call.arguments.end());
  return words;
}

// Loads the verifier's module by calling it, so that the workers of a sweep inherit it.
void load_verifier() { checkers::has_reference_model(checkers::History(), "register"); }

}  // namespace

Result<ExitCode> run_scenarios(const Invocation& call, const RunFlags& flags,
                               std::vector<ValidatedScenario>& scenarios,
                               const Args& empty_folders) {
  Environment& env = call.env;
  ORDEAL_TRY(check_budget_is_used(flags, scenarios));
  apply_checker_flags(flags, scenarios);
  if (flags.verify) load_verifier();
  RunSession session(flags, whole_command_line(call), env);
  session.set_suite(scenarios.size() > 1);
  for (const std::string& folder : empty_folders) session.report_empty(folder);
  for (const std::string& results : flags.results) ORDEAL_TRY(session.shard_results().add(results));
  session.check_results(scenarios);
  Watchdog::clear_interrupt();
  const Watchdog watch(&report_fatal_run, &show_progress_line, stall_timeout_for(flags, scenarios));
  TimeShares shares(flags, scenarios);
  for (const ValidatedScenario& validated : scenarios) {
    SeedChoice seeds = flags.seeds_for(validated.scenario);
    seeds.until = shares.next(validated);
    const bool is_one =
        seeds.range.first == seeds.range.last && session.merged_seeds(validated.scenario).empty();
    if (session.is_interrupted()) {
      const bool is_search = validated.scenario.expect.violation && !is_one;
      session.skip(validated, is_search || flags.time ? 1 : seed_count(seeds.range));
      continue;
    }
    if (is_logged(LogLevel::info)) report_settings(flags, validated, seeds, env);
    const ProgressLine live(env, flags.progress, is_one ? &validated.scenario : nullptr);
    Watchdog::limit_time(flags.hard_time_limit(shares.used()));
    if (validated.scenario.guards && !flags.shard) run_regression(session, validated);
    if (flags.replays(validated.scenario)) continue;
    if (flags.shard) {
      run_share(session, validated, seeds);
    } else if (is_one) {
      run_one_seed(session, single_run_of(validated, seeds.range.first), seeds.range.first);
    } else {
      run_all_seeds(session, validated, seeds);
    }
  }
  Watchdog::limit_time({});
  crash_context() = {};
  return session.finish();
}

Result<ExitCode> cmd_run(const Invocation& call) {
  RunFlags flags;
  ORDEAL_TRY(read_run_flags(call, flags));
  ORDEAL_TRY(read_checker_flags(call, flags));
  const NamedScenarios named = ORDEAL_TRY(named_scenarios(flags.files, flags.runs_dir, call.env));
  ValidatedScenarios validated = ORDEAL_TRY(read_named(named.files, flags, call.specs, call.env));
  for (const ValidatedScenario& each : validated) {
    const SeedRange range = flags.seeds_for(each.scenario).range;
    if (!flags.decisions || range.first == range.last) continue;
    return usage_error("CLI007", "--decisions lists one run: choose it with --seed N");
  }
  const auto is_sweep = [&](const ValidatedScenario& each) {
    return !flags.replays(each.scenario) && seed_count(flags.seeds_for(each.scenario).range) > 1;
  };
  if (call.has(flag::kMaxFailures) && std::ranges::none_of(validated, is_sweep)) {
    return usage_error("CLI007",
                       "--max-failures has no effect on single runs: add --seeds or --for");
  }
  return run_scenarios(call, flags, validated, named.empty_folders);
}

}  // namespace ordeal::tools
