#pragma once
// Many seeds of one scenario, counted. Records come in the order of seeds; what is kept is bounded
// by the number of different failures, not by the number of seeds.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/report/evidence.hpp"
#include "tools/report/run_record.hpp"
#include "tools/report/style.hpp"

namespace ordeal::tools {

/// "seed 17", "seeds 1..200".
std::string seeds_text(SeedRange seeds);

/// Returns the number of seeds in the range, or UINT64_MAX for the range of all 2^64 seeds.
inline std::uint64_t seed_count(SeedRange seeds) {
  const std::uint64_t span = seeds.last - seeds.first;
  return span == UINT64_MAX ? span : span + 1;
}

class Tally {
 public:
  /// Seeds that did not simply pass, and had the same to say: the same check or property broke.
  struct Kind {
    RunVerdict verdict = RunVerdict::violation;
    bool expected = false;
    std::string code;
    std::string broke;  ///< see RunRecord
    int line = 0;
    std::string title;  ///< of the first
    std::uint64_t seeds = 0;
    std::uint64_t first_seed = 0;

    /// "LIN001"; of what has no code, "broken".
    std::string label() const { return code.empty() ? run_verdict_text(verdict) : code; }
  };

  /// `planned` seeds from `first` on. A scenario that expects a violation is a search when it has
  /// several seeds: one of them has to show it.
  Tally(const Scenario& scenario, std::uint64_t first, std::uint64_t last);

  /// The next seed's record. Returns how many of its kind there are so far; 0 if it just passed.
  std::uint64_t add(const RunRecord& record);

  /// There is no time for more seeds: there were as many as have been run. A search is not over.
  void stop();

  /// Nothing more has to be run: the search has found what it was for, or another violation.
  bool is_settled() const { return is_search_ && (found_ || unexpected_); }
  bool is_search() const { return is_search_; }
  /// The first seed whose page should be shown: the one found, or the first that failed.
  std::optional<std::uint64_t> page_seed() const;

  SeedRange range() const { return {first_, last_}; }
  std::uint64_t run() const { return run_; }
  std::uint64_t planned() const { return seed_count(range()); }
  /// A search counts as one; anything else by its seeds.
  std::uint64_t passed() const;
  std::uint64_t failed() const;
  std::uint64_t skipped() const;
  /// Regressions that tell nothing any more; they have not failed.
  std::uint64_t stale() const { return stale_; }
  /// Returns the number of runs if the sweep is complete and all of them passed, but no requested
  /// fault tested the protocol; otherwise 0. Such a sweep is inconclusive, and its runs count
  /// neither as passed nor as failed.
  std::uint64_t vacuous() const;
  std::uint64_t with(RunVerdict verdict) const;
  /// The worst that came of it: what the exit code is made from. A violation only if unexpected.
  bool has_violation() const;
  bool has_broken() const { return with(RunVerdict::broken) != 0; }
  bool has_inconclusive() const;

  /// Over (seed, digest) of all seeds, in their order: two campaigns that agree in it agree in
  /// every trace.
  std::uint64_t digest_of_digests() const { return digests_; }
  std::int64_t simulated_ns() const { return simulated_ns_; }
  /// In the order of their first seeds.
  const std::vector<Kind>& kinds() const { return kinds_; }
  /// The kinds that were not expected. A search that found nothing has one kind, which says so.
  std::vector<Kind> failures() const;

  /// The summary; ends in a newline. `wall_ns`: of the whole campaign. `interrupted`: by the user.
  std::string text(const Style& style, std::int64_t wall_ns, bool interrupted) const;
  /// What the seeds are worth, below the summary: how rare a failure has to be that none of them
  /// met, and what they have not put to the test; or, of failures, how many seeds without one it
  /// takes to believe that they are mended. `marks`: those of the room. Empty of a search.
  std::string worth_text(const std::vector<std::string>& marks) const;
  void add_worth(const std::vector<std::string>& marks, Json& json) const;

 private:
  struct Warning {
    std::uint64_t seeds = 0;
    std::uint64_t first_seed = 0;
    std::string text;
  };

  Kind& kind_of(const RunRecord& record);
  bool is_clean() const { return !is_search_ && run_ > 1 && run_ == with(RunVerdict::pass); }
  std::uint64_t clean_seeds_needed() const;
  std::string headline(const Style& style, std::int64_t wall_ns) const;
  std::string search_text() const;
  std::string warnings_summary(const Style& style) const;
  std::string kinds_table(const Style& style) const;

  const Scenario& scenario_;
  std::uint64_t first_;
  std::uint64_t last_;
  bool is_search_;
  std::uint64_t run_ = 0;
  std::uint64_t counts_[4] = {};
  std::uint64_t met_ = 0;
  std::uint64_t stale_ = 0;
  std::uint64_t recorded_ = 0;  // runs of exec programs that cannot be repeated
  std::optional<std::uint64_t> found_;
  std::optional<std::uint64_t> unexpected_;
  std::optional<std::uint64_t> first_failed_;
  std::uint64_t digests_ = 0;
  std::int64_t simulated_ns_ = 0;
  std::uint64_t operations_ = 0;
  std::uint64_t ok_ = 0;
  Evidence evidence_;
  std::vector<Kind> kinds_;
  std::map<std::string, Warning> warnings_;  // by their codes
};

}  // namespace ordeal::tools
