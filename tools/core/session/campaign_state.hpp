#pragma once
// Lets a search with `--for` continue where the previous one ended. A campaign consists of all such
// searches with the same scenario file and flags. Its folder below runs/campaigns has these files:
//
//   2-of-8.next    the first seed that this shard has not run; `1-of-1` without shards
//   <seed>.json    the failures that the seed was the first to show, and its shard
//
// They are not in the database, because SQLite's locks do not work among shards on a network file
// system. An error in writing them is only a warning.

#include <filesystem>
#include <map>
#include <set>
#include <vector>

#include "tools/core/session/run_session.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {

class CampaignState {
 public:
  /// Advances `seeds` past those that have been run, and prints a note if there are any. Does
  /// nothing, now or later, unless they are the seeds of the day.
  CampaignState(RunSession& session, const ValidatedScenario& validated, SeedChoice& seeds);

  /// Sets the seeds of `sweep` that failed earlier and must be run again, in ascending order.
  void add_earlier_seeds(SweepOptions& sweep) const {
    sweep.earlier = failed_seeds_;
    sweep.earlier_runaways = runaway_seeds_;
  }
  /// Stores the outcome of the next seed at once. Reports each earlier failure that it has lost.
  /// REQUIRES: the record has not been added to the session yet.
  void add(const RunRecord& record);

 private:
  using Descriptions = std::map<std::string, std::string>;  // by the identity of the failure

  void read_failure(const std::filesystem::path& file);
  void update_failures(const RunRecord& record);
  void note(const std::string& text);

  RunSession& session_;
  const Shard shard_;
  std::filesystem::path folder_;
  Descriptor position_;
  std::vector<std::uint64_t> failed_seeds_;
  std::set<std::uint64_t> runaway_seeds_;
  std::map<std::uint64_t, Descriptions> earlier_;  // by seed
  std::set<std::pair<FailureKey, decltype(RunFailure::needs)>> stored_keys_;
  bool was_repeated_ = false;  // the previous seed
};

}  // namespace ordeal::tools
