// Decides whether a regression fails, is fixed, is not reproduced or is stale.
#include "tools/core/sweep/regression_replay.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/other_crashes.hpp"
#include "tools/analysis/shrink/regression_edits.hpp"
#include "tools/analysis/shrink/regression_search.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns false for the keys that choose the programs or their settings, where a fix may be. The
// others, including `ready`, `replicas` and `restart`, say how the system is exercised or checked.
bool may_hide_bug(const std::string& path) {
  const std::string section = path.substr(0, path.find_first_of(".["));
  for (const char* key : {".ready.", ".replicas.", ".restart."}) {
    if ((path + '.').find(key) != path.npos && !path.contains("settings.")) return true;
  }
  return !contains(
             {"nodes", "settings", "project", "source_root", "compose", "known_failures", "seeds"},
             section) &&
         path != "clients.command";
}

class RegressionReplay {
 public:
  RegressionReplay(const Scenario& regression, ReplayOptions options)
      : regression_(regression), guards_(*regression.guards), options_(options) {
    outcome_.scenario = regression;
  }

  // Edits may hide the bug, so they can show a recurrence but no fix.
  RegressionResult run_with_edits() {
    doubt_ = "the scenario's edits may hide the bug";
    outcome_.can_adopt = true;
    return run();
  }

  RegressionResult run() {
    for (const std::string& path : paths_of_sets(options_.sets)) {
      if (may_hide_bug(path)) doubt_ = "--set " + path + " may hide the bug";
    }
    RunResult saved;
    compare_programs(regression_.backend->hashes_of_run(
        [&] { saved = run_and_confirm(regression_); }, guards_.binaries));
    has_unrun_test_ =
        std::ranges::contains(saved.warnings, kUnrunTestCode, &protocols::Warning::code);
    found_ = search_for_bug(regression_, saved, options_, !is_unchanged_);
    if (found_.doubt) doubt_ = found_.doubt;
    if (found_.harsher) report_harsher(*found_.harsher);
    if (found_.failure) {
      report_failure(*found_.failure, has_failed(saved));
    } else if (const std::string reason = reason_for_staleness(); !reason.empty()) {
      report_stale(reason);
    } else {
      report_pass();
    }
    return outcome_;
  }

 private:
  void warn(const char* code, const std::string& text) {
    outcome_.warnings.push_back({code, text});
  }

  // A file that the regression does not list may have changed too.
  void compare_programs(const BinaryHashes& now) {
    is_unchanged_ = !now.empty() && now == guards_.binaries && options_.sets.empty();
    const std::string changed = changed_binaries_text(guards_.binaries, now);
    if (changed.empty()) return;
    warn("EVD022", "changed since the failure was kept: " + changed +
                       "; if that is intended, remove guards.binaries");
  }

  void report_harsher(const std::string& condition) {
    const std::string text =
        "a run fails with " + condition + ", which the original scenario does not have. ";
    if (found_.failure)
      return warn("", text +
                          "Too few of its seeds have passed to show a fix; if the system need not "
                          "tolerate that, increase guards.budget");
    outcome_.scenario = in_original(regression_, 0);
    doubt_ = text + "If the system must tolerate that, add it to guards.original";
  }

  void report_failure(const FailingRun& failure, bool has_saved_run_failed) {
    outcome_.regression_status = RegressionStatus::fails;
    outcome_.scenario = failure.scenario;
    outcome_.is_variation = failure.origin != FailingRun::Origin::saved;
    if (outcome_.is_variation) {
      outcome_.can_refresh = failure.is_guarded;
      outcome_.scenario.guards->reached.clear();  // They name faults that shrinking may remove.
      if (is_unchanged_) {
        warn_of_no_replay(failure.is_guarded ? "found the same failure" : "found another failure");
      } else if (!has_saved_run_failed) {
        warn("",
             std::string("the saved run passes after an edit, but this ") +
                 (failure.origin == FailingRun::Origin::similar ? "similar run"
                                                                : "run of the original scenario") +
                 " fails");
      }
    }
    if (outcome_.can_refresh && has_ambiguous_key(guards_)) {
      outcome_.can_refresh = false;
      warn(kOtherFailureCode,
           "this may be the bug in guards.others that differs only in its site; the guarded one "
           "was at " +
               guards_.site);
    }
    if (failure.is_guarded) return;
    warn(kOtherFailureCode,
         "this failure differs from the guarded one, in its key or in the faults that it needs. It "
         "may be another symptom of the same bug. Fix it, or list it under known_failures. If only "
         "a name has changed, update guards.breaks");
  }

  void warn_of_no_replay(const std::string& result) {
    warn("EVD030",
         "the saved run does not fail here although its programs are unchanged; this machine's "
         "processor, kernel or libraries may differ. A search of " +
             counted(found_.near.seeds + found_.wide.seeds, "similar run") + ' ' + result);
  }

  const SearchTally& decisive() const { return guards_.original ? found_.wide : found_.near; }

  bool serves_clients() const {
    return found_.near.is_served || found_.wide.is_served || serves_without_faults(regression_);
  }

  std::string reason_for_staleness() const {
    if (!serves_clients()) return "no client gets a response, even without the faults";
    if (decisive().passed + decisive().unevaluated + found_.wide.passed == 0)
      return decisive().missing;
    return is_unchanged_ ? "the saved run does not replay on this machine" : "";
  }

  void report_stale(const std::string& reason) {
    CheckResult& check = outcome_.evidence.emplace_back();
    check.name = "trigger";
    check.verdict = RunVerdict::inconclusive;
    check.code = "EVD006";
    check.title = "this regression can no longer detect the failure: " + reason + "; " +
                  counted(found_.near.seeds + found_.wide.seeds, "seed") + " were tried";
    if (!is_unchanged_) return;
    warn_of_no_replay(
        "did not find the failure. If you have fixed it in a library or in the configuration, "
        "remove guards.binaries");
  }

  void add_evidence(const char* name, std::uint64_t passed, const std::string& summary) {
    if (passed == 0) return;
    CheckResult& check = outcome_.evidence.emplace_back();
    check.name = name;
    check.evidence = passed;
    check.summary = summary;
  }

  // An edit may stop exactly the runs that would reach the bug, so that all others pass. As in
  // seeds_for_rate(), it may also have lowered the rate to a quarter.
  void account_for_stopped_runs() {
    const SearchTally& tally = found_.wide;
    if (doubt_ || !guards_.original || tally.cut_short == 0 ||
        4 * tally.cut_short * guards_.rate.seeds < guards_.rate.failed * tally.seeds)
      return;
    doubt_ = counted(tally.cut_short, "inconclusive seed") + " could hide it (" +
             tally.cut_short_reason + ')';
  }

  void report_pass() {
    const std::string rate = failure_rate_text(guards_.rate);
    add_evidence(
        "trigger", found_.near.passed,
        "reached by " + grouped(found_.near.passed) + " of " + counted(found_.near.seeds, "run"));
    add_evidence(guards_.original ? "original" : "search", found_.wide.passed,
                 counted(found_.wide.passed, "seed") + " passed; " +
                     (guards_.original ? rate : "the file has no original scenario"));
    if (found_.wide.passed > 0) account_for_stopped_runs();
    const SearchTally& tally = decisive();
    const std::optional<std::uint64_t> needed =
        guards_.original ? seeds_for_fix(regression_) : near_runs_needed(regression_);
    outcome_.regression_status = RegressionStatus::fixed;
    if (!doubt_ && needed &&
        found_.wide.passed + (guards_.original ? 0 : found_.near.passed) >= *needed)
      return;
    outcome_.regression_status = RegressionStatus::not_reproduced;
    outcome_.longer_budget =
        needed && tally.passed > 0 ? 2 * *needed * tally.seeds / tally.passed : 10 * tally.seeds;
    if (!doubt_ && has_unrun_test_ && tally.passed == 0)
      doubt_ = std::string("none of them has evidence; see ") + kUnrunTestCode;
    if (doubt_) outcome_.longer_budget = 0;
    const std::string reason =
        doubt_              ? *doubt_
        : tally.passed == 0 ? tally.missing
        : needed            ? "that takes " + counted(*needed, "passing seed") +
                       (tally.passed < tally.seeds
                            ? ", and only " + std::to_string(tally.passed) + " passed"
                            : "")
        : guards_.rate.seeds == 0 ? rate
                                  : rate + " either";
    warn("EVD060", "the failure did not recur in " + counted(tally.seeds, "seed") +
                       ", which does not show a fix: " + reason);
  }

  const Scenario& regression_;
  const RegressionGuard& guards_;
  const ReplayOptions options_;
  bool is_unchanged_ = false;         // The programs are known to be those that failed.
  bool has_unrun_test_ = false;       // The saved run has the warning kUnrunTestCode.
  std::optional<std::string> doubt_;  // Why no number of passing seeds shows a fix.
  RegressionEvidence found_;
  RegressionResult outcome_;
};

}  // namespace

RegressionResult replay_regression(const Scenario& regression, const ReplayOptions& options) {
  RegressionReplay unedited(regression, options);
  return follow_source_edits(
      regression, options.sets, regression.is_repaired ? unedited.run_with_edits() : unedited.run(),
      [&](const Scenario& edited) { return RegressionReplay(edited, options).run_with_edits(); });
}

}  // namespace ordeal::tools
