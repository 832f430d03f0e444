// Implements `sim explain`. Every part of its output is about the one run that the user names.

#include <algorithm>
#include <csignal>
#include <ctime>
#include <nlohmann/json.hpp>

#include "tools/analysis/explain/failure_probability_text.hpp"
#include "tools/analysis/failure/causes.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/commands/shrink/counterexample_json.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/session/progress.hpp"
#include "tools/core/session/run_analysis.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kContinuedEvents = 1'000'000;  // per resume point; at most about 1 s

// Returns the time at which the check that determines the run's verdict was violated, or the last
// instant before a crash.
sim::Time broken_at(const RunResult& result) {
  const sim::Time end = result.failure ? result.failure->time - sim::Duration(1) : sim::kEndOfTime;
  return result.verdict == RunVerdict::broken
             ? end
             : std::min(end, window_of(result, *result.leading_check()).end);
}

// Interrupts this process after a wall-clock time, unless that is zero.
class TimeLimit {
 public:
  explicit TimeLimit(sim::Duration time) : is_set_(time != sim::Duration{}) {
    sigevent event{};
    event.sigev_notify = SIGEV_SIGNAL;
    event.sigev_signo = SIGTERM;
    if (::timer_create(CLOCK_MONOTONIC, &event, &timer_) != 0)
      throw std::system_error(errno, std::generic_category(), "a timer");
    const itimerspec limit{{}, {time.count() / std::nano::den, time.count() % std::nano::den}};
    ::timer_settime(timer_, 0, &limit, nullptr);
  }
  TimeLimit(const TimeLimit&) = delete;
  TimeLimit& operator=(const TimeLimit&) = delete;
  ~TimeLimit() { ::timer_delete(timer_); }

  bool has_expired() const {
    itimerspec left{};
    ::timer_gettime(timer_, &left);
    return is_set_ && left.it_value.tv_sec == 0 && left.it_value.tv_nsec == 0;
  }

 private:
  const bool is_set_;
  timer_t timer_{};
};

Json failure_rate_json(const ContinuationRate& rate) {
  const RateInterval interval = confidence_interval(rate);
  return {{"from_ns", rate.from.time_since_epoch().count()},
          {"continued", rate.continued},
          {"failed", rate.failed},
          {"broken", rate.broken},
          {"low_percent", interval.low_percent},
          {"high_percent", interval.high_percent}};
}

// Analyzes a failed run in two stages. After an interrupt, each keeps its results so far.
class Explainer {
 public:
  explicit Explainer(const ReferencedRun& referenced)
      : validated_(referenced.scenario),
        scenario_(validated_.scenario),
        stacks_(scenario_.stack_size),
        requested_{referenced.seed, {}, false, false, true, keeps_events_for_report(scenario_)},
        run_(execute_run(validated_, requested_, stacks_)) {
    options_.seed = requested_.seed;
    options_.overrides = requested_.overrides = run_.result.choices.added_overrides;
    if (!scenario_.traits().runs_processes) options_.known_crashes = run_.result.known_exits;
  }

  const RunRecord& record() const { return run_.record; }

  // Finds the events, faults and lost writes that led to the failure, and returns the report.
  std::string find_conditions(const Style& style) {
    find_causes(validated_, requested_, run_, stacks_);
    find_waits(validated_, requested_, run_, stacks_);
    losses_ = find_disk_losses(validated_, requested_, run_, stacks_);
    run_.result.trace.events = {};
    std::vector<FaultAttribution> needed;
    if (run_.result.faults.size() <= attributed_faults_max(scenario_) && !Watchdog::interrupted())
      needed = blame_faults({scenario_, *validated_.spec, record(), options_.overrides}, record());
    if (Watchdog::interrupted()) needed.clear();
    add_attributions(needed, run_.record);
    reduce_reported_losses(validated_, requested_, run_, report_loss_runs(record()), losses_);
    std::erase_if(run_.result.protocol.diagnostics,
                  [](const auto& each) { return each.kind == SectionKind::log_files; });
    return run_report({style, scenario_, run_.result, run_.record, needed, {}, ""});
  }

  // Finds when the failure became likely, and returns that section.
  std::string find_rates(const Style& style, int jobs,
                         const std::function<void(const ContinuationRate&)>& on_sample) {
    if (Watchdog::interrupted()) return "";
    if (const char* obstacle = obstacle_to_resuming())
      return hanging("  ", std::string("The run is not resumed with other seeds: ") + obstacle);
    const RunResult& result = run_.result;
    // A continuation gets as much time as the run had. Given a day, all of them would fail.
    Scenario scenario = scenario_;
    scenario.focus = FailurePattern::exactly(record().key);
    if (!result.ended_by.empty()) scenario.run_time = result.simulated - result.setup_time;
    omit_faults_of_known_bugs(scenario);
    probability_ = find_failure_probability(
        scenario, *validated_.spec, options_, *scenario.focus, broken_at(result),
        continuation_options(jobs),
        [&](const ContinuationRate& sample) { on_sample(samples_.emplace_back(sample)); });
    std::ranges::sort(samples_, {}, &ContinuationRate::from);
    if (probability_) return failure_probability_text(style, *probability_, result);
    const std::string chart =
        samples_.empty() ? "" : failure_rates_text(style, samples_, result.seed);
    if (Watchdog::interrupted()) return chart;
    const bool has_last = !samples_.empty() && samples_.back().from == broken_at(result);
    return chart + (has_last && samples_.back().failed < samples_.back().continued
                        ? "  Even from the last point, some continuations do not fail.\n"
                        : "  The samples are incomplete: a continuation did not finish.\n");
  }

  Json json() const {
    Json out = {{"run", to_json(run_.record)},
                {"interrupted", Watchdog::interrupted() != 0},
                {"causes", Json::array()}};
    for (const sim::TraceEvent& event : run_.result.trace.causes) {
      out["causes"].push_back({{"time_ns", event.time.time_since_epoch().count()},
                               {"event", sim::Trace::text(event, {&run_.result.node_names})}});
    }
    if (losses_.total != 0) out["disk_losses"] = losses_json(losses_);
    for (const ContinuationRate& rate : samples_)
      out["failure_rates"].push_back(failure_rate_json(rate));
    if (!probability_) return out;
    out["uncertain"] = failure_rate_json(probability_->uncertain);
    out["inevitable"] = failure_rate_json(probability_->inevitable);
    return out;
  }

 private:
  // A known bug with the same key would count as this failure.
  void omit_faults_of_known_bugs(Scenario& scenario) {
    std::set<std::string>& kinds = options_.omitted_kinds;
    kinds = known_needs(scenario.known_failures, record().key);
    for (const sim::FaultRecord& fault : run_.result.faults) kinds.erase(fault.kind);
    std::erase_if(scenario.faults, [&](auto& each) { return kinds.contains(each.fault->kind()); });
  }

  const char* obstacle_to_resuming() const {
    if (scenario_.traits().rewinding == Rewinding::none) return "these nodes cannot be rewound.";
    if (run_.result.failure && crash_code(*run_.result.failure) == kStallCode)
      return "each stall takes seconds.";
    return is_load_code(record().key.code) ? "a load check has no single instant of failure."
                                           : nullptr;
  }

  ContinuationOptions continuation_options(int jobs) const {
    // Each costs a whole run. With fewer than six, no two confidence intervals could be disjoint.
    if (scenario_.traits().rewinding == Rewinding::replay) return {10, jobs, 300};
    if (run_.result.has_crashed()) return {20, jobs, 10};  // Each needs its own process.
    const std::uint64_t tries = kContinuedEvents / std::max<std::uint64_t>(record().events, 1);
    return {static_cast<int>(std::clamp<std::uint64_t>(tries, 20, 100)), jobs, 10};
  }

  const ValidatedScenario& validated_;
  const Scenario& scenario_;
  sim::StackPool stacks_;
  ExecuteOptions requested_;
  RunOptions options_;
  FinishedRun run_;
  DiskLosses losses_;
  std::vector<ContinuationRate> samples_;
  std::optional<FailureProbability> probability_;
};

void print_sample(const ContinuationRate& sample, ProgressMode mode, bool is_slow,
                  Environment& env) {
  if (mode == ProgressMode::json) {
    Json line = {{"event", "progress"}};
    line.update(failure_rate_json(sample));
    env.err << compact_json(line) << std::endl;
  } else if (mode != ProgressMode::none && is_slow) {
    env.err << "resumed at " << instant_text(sample.from) << ": " << sample.failed << " of "
            << sample.continued << " seeds fail" << std::endl;
  }
}

}  // namespace

Result<ExitCode> cmd_explain(const Invocation& call) {
  RunFlags flags;
  ORDEAL_TRY(read_search_flags(call, flags));
  ORDEAL_TRY(read_time_limit(call, flags));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const std::string& reference = call.positionals[0];
  const TimeLimit limit(flags.time.value_or(sim::Duration{}));
  const auto exit_code = [&] {
    const int signal = Watchdog::interrupted();
    return signal != 0 && limit.has_expired() ? ExitCode::inconclusive : interrupted_by(signal);
  };
  Explainer explainer(run);
  if (Watchdog::interrupted()) {
    const std::string saved =
        run.stored ? "; its saved report is " + (run.stored->folder / "report.txt").string() : "";
    return Error{exit_code(), "stopped before the run had ended" + saved};
  }
  warn_if_digest_differs(run, explainer.record().digest, call.env);
  if (!is_shrinkable(explainer.record())) {
    return Error{ExitCode::usage,
                 reference + " ends in " + run_verdict_text(explainer.record().verdict) +
                     ": there is no violation or crash to explain" +
                     violation_advice(explainer.record().key.code),
                 "RUN002"};
  }
  const Style style = call.out_style();
  const auto print = [&](const std::string& text) {
    if (!call.has(flag::kJson)) call.env.out << for_terminal(style, text) << std::flush;
  };
  print(explainer.find_conditions(style) + '\n');
  print(explainer.find_rates(style, flags.jobs, [&](const ContinuationRate& sample) {
    print_sample(sample, flags.progress, run.scenario.scenario.server_traits().has_slow_runs,
                 call.env);
  }));
  if (Watchdog::interrupted())
    print(std::string(limit.has_expired() ? "  The time is up" : "  Interrupted") +
          ": these results are partial.\n");
  const std::string name = shell_quote(run.permanent_name(reference));
  print('\n' + (is_load_code(explainer.record().key.code)
                    ? command_lines("  chart    ", sim_command("open " + name))
                    : command_lines("  smaller  ", sim_command("shrink " + name))));
  if (call.has(flag::kJson)) call.env.out << json_document("sim-explain", explainer.json());
  return exit_code();
}

}  // namespace ordeal::tools
