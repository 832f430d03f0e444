#pragma once
// Aggregates the results of running one scenario with many seeds. Records must arrive in seed
// order. Memory grows with the number of distinct failures, not with the number of seeds.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/run/run_record.hpp"
#include "tools/core/support/exit_code.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/sweep/failure_groups.hpp"

namespace ordeal::tools {

/// Returns "seed 17" or "seeds 1..200".
std::string seeds_text(SeedRange seeds);

/// Counts the verdicts of a sweep and groups its failures.
class SweepSummary {
 public:
  using Kind = FailureGroup;

  /// Prepares for the seeds `first` to `last`, inclusive. If the scenario expects a violation and
  /// there are several seeds, the sweep is a search: at least one seed must produce the violation.
  SweepSummary(const Scenario& scenario, std::uint64_t first, std::uint64_t last);

  /// Prepares for seeds that each draw their own scenario. `reachable` lists the items that the
  /// runs could reach.
  void expect_fuzzing(Coverage reachable) {
    totals_.coverage = std::move(reachable);
    is_fuzzed_ = true;
  }
  /// Returns true if add() counts `record` neither as passed nor as failed. Among many seeds, some
  /// are bound to give no evidence. The sweep is inconclusive if a third of them do.
  bool sets_aside(const RunRecord& record) const;
  /// Returns the number of such records, or 1 for a single run that is unexpectedly inconclusive.
  std::uint64_t inconclusive() const;
  /// Returns the merged coverage of the runs. REQUIRES: expect_fuzzing() was called.
  const Coverage& fuzz_coverage() const { return totals_.coverage; }

  /// Adds the next seed's record. Returns the number of seeds of the same kind so far, or 0 for an
  /// ordinary pass.
  std::uint64_t add(const RunRecord& record);

  /// Returns the number of seeds so far that are of the same kind as `record`.
  std::uint64_t seeds_like(const RunRecord& record) const;

  /// Removes the next seed from the plan, because it branches from a trunk that has failed.
  void omit() { ++omitted_; }
  /// Replaces the planned range by that of a merge, which gets no tick if a shard is missing.
  /// REQUIRES: no record has been added.
  void replan(SeedRange seeds, const std::vector<std::string>& missing_shards);
  /// Shrinks the planned range to the seeds already run, for use when time runs out. Has no effect
  /// on a search, which remains unfinished.
  void stop();

  /// Returns true if a search can stop because it found a violation, expected or not.
  bool is_settled() const { return is_search_ && (found_ || unexpected_); }
  bool is_search() const { return is_search_; }
  /// Returns the seed whose report should be shown: the seed found by a search, or else the first
  /// failing seed, or else the first inconclusive seed of an inconclusive sweep.
  std::optional<std::uint64_t> reported_seed() const;

  SeedRange range() const { return {first_, last_}; }
  /// Returns the number of seeds run so far.
  std::uint64_t run() const { return run_; }
  std::uint64_t planned() const { return is_stopped_ ? run_ : seed_count(range()) - omitted_; }
  std::uint64_t last_seed_run() const { return last_run_; }
  /// Totals for the summary. A search counts as one test; otherwise each seed counts as one.
  std::uint64_t passed() const;
  std::uint64_t failed() const;
  std::uint64_t skipped() const;
  /// Returns the number of runs with only known failures, which have neither passed nor failed.
  std::uint64_t known() const { return is_search_ ? 0 : known_; }
  /// Returns the number of stale regression runs, which no longer test anything. They do not count
  /// as failures.
  std::uint64_t stale() const { return stale_; }
  /// Returns the number of regressions among passed() whose search does not show a fix.
  std::uint64_t not_reproduced() const { return not_reproduced_; }
  /// Returns the number of seeds with the given verdict.
  std::uint64_t with(RunVerdict verdict) const;
  /// These three predicates determine the exit code. An expected violation does not count.
  bool has_violation() const;
  bool has_broken() const { return with(RunVerdict::broken) != 0; }
  bool has_inconclusive() const;
  ExitCode exit_code() const;

  /// Returns a hash over (seed, digest) of all runs in order. Sweeps with equal hashes produced
  /// identical traces.
  std::uint64_t digest_of_digests() const { return digests_; }
  std::int64_t simulated_ns() const { return simulated_ns_; }
  /// Returns the outcomes of each check over all runs.
  const CheckTallies& checks() const { return totals_.tallies; }
  /// Returns the groups, ordered by their first seed.
  const std::vector<Kind>& kinds() const { return groups_.all(); }
  /// Returns the unexpected groups. A search that found nothing yields a single group that says so.
  std::vector<Kind> failures() const;

  /// Returns the summary, which ends in a newline. `wall_ns` is the duration of the whole sweep.
  /// `interrupted` is true if the user stopped it.
  std::string text(const Style& style, std::int64_t wall_ns, bool interrupted) const;
  /// Returns the part of `text()` that lists the warnings that most seeds share, nondeterminism in
  /// any seed, the faults that took effect in no seed, the checks that no seed evaluated, and
  /// whether the sweep lacks evidence.
  std::string warnings_summary(const Style& style) const;
  /// Returns the line that says why the sweep is inconclusive, or an empty string if it is not.
  std::string evidence_text(const Style& style) const;
  /// Adds that reason, and those of the inconclusive runs, to `json`.
  void add_evidence(Json& json) const;
  /// Returns the table of the groups.
  std::string kinds_table(const Style& style) const;
  /// Returns the statistical note printed below the summary. If all seeds passed, it gives an upper
  /// bound on the failure rate and the gaps in coverage. If some failed, it gives the number of
  /// passing seeds needed to confirm a fix. `failpoints` lists the protocol's failpoints. Returns
  /// an empty string for a search.
  std::string confidence_text(const std::vector<std::string>& failpoints) const;
  /// Adds the data behind `confidence_text()` to `json`.
  void add_confidence(const std::vector<std::string>& failpoints, Json& json) const;

 private:
  struct WarningGroup {
    std::uint64_t seeds = 0;
    std::uint64_t first_seed = 0;
    std::string text;
  };

  std::uint64_t add_to_groups(const RunRecord& record);
  bool sets_aside(RunVerdict verdict, const std::string& code) const;
  Kind little_evidence() const;
  bool is_clean() const {
    return !is_search_ && run_ > 1 && run_ == with(RunVerdict::pass) + set_aside_ && known_ == 0 &&
           !lacks_evidence();
  }
  bool has_too_few_conclusive_runs() const;
  std::vector<std::string> unmet_assertions() const;
  bool lacks_evidence() const {
    return has_too_few_conclusive_runs() || !unmet_assertions().empty();
  }
  std::uint64_t clean_seeds_needed() const;
  std::vector<std::string> never_reached(std::vector<std::string> failpoints) const;
  std::string headline(const Style& style, std::int64_t wall_ns) const;
  std::string search_text() const;

  const Scenario& scenario_;
  bool lacks_shard_ = false;
  std::uint64_t first_;
  std::uint64_t last_;
  bool is_sweep_;
  bool is_search_;
  bool is_stopped_ = false;
  std::uint64_t last_run_;  // the seed of the last record
  std::uint64_t run_ = 0;
  std::uint64_t repeated_ = 0;  // The number of reruns of failed seeds that precede range().
  std::uint64_t omitted_ = 0;
  std::uint64_t counts_[4] = {};
  std::uint64_t expectations_met_ = 0;
  std::uint64_t stale_ = 0;
  std::uint64_t not_reproduced_ = 0;
  std::uint64_t nondeterministic_ = 0;  // runs of exec programs that cannot be repeated
  std::optional<std::uint64_t> found_;
  std::optional<std::uint64_t> unexpected_;
  std::optional<std::uint64_t> first_failed_;
  std::uint64_t digests_ = 0;
  std::int64_t simulated_ns_ = 0;
  std::uint64_t operations_ = 0;
  std::uint64_t ok_ = 0;
  RunRecord totals_;  // see add_coverage()
  bool is_fuzzed_ = false;
  std::uint64_t set_aside_ = 0;
  std::uint64_t impossible_ = 0;  // of those, combinations of `each` that cannot occur
  std::optional<std::uint64_t> first_set_aside_;
  FailureGroups groups_;
  std::uint64_t known_ = 0;
  std::map<std::string, WarningGroup> warnings_;  // Keyed by warning code.
};

}  // namespace ordeal::tools
