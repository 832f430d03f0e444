#pragma once
// One run that is looked at: its page, its folder.

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/perform.hpp"
#include "tools/cli/run_session.hpp"
#include "tools/picture/space_time.hpp"
#include "tools/search/regression.hpp"
#include "tools/search/shrink.hpp"
#include "tools/store/run_folder.hpp"

namespace ordeal::tools {

class ShownRun {
 public:
  /// Runs it. All arguments must outlive this.
  ShownRun(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
           bool lists_decisions, sim::StackPool& stacks);

  const RunResult& result() const { return run_.result; }
  const RunRecord& record() const { return run_.record; }
  /// It passed, and was expected to.
  bool passed() const { return record().expected && record().verdict == RunVerdict::pass; }

  /// It is the run that shows how a regression stands.
  void conclude(const Replay& replay);

  /// See check_exec_determinism(). examine() includes this.
  void check_determinism() { check_exec_determinism(ready_, wish_, run_, stacks_); }

  /// How closely to look.
  struct Care {
    bool makes_again;  ///< does the same come of it? And what led to it, if it did not pass
    bool keeps;        ///< it gets a folder; with its events, if it is made again and did not pass
  };
  /// Finds out what the page, the record and the folder tell beside the verdict.
  void examine(Care care);
  /// Prints its page, if `is_shown`, with the smallest run that fails as a violation did, or else
  /// the faults that it needed: one more run for each, and its record knows them from then on.
  /// Writes its folder, if it is to be kept.
  void tell(bool is_shown);

 private:
  bool is_recorded() const { return result().determinism == protocols::Determinism::recorded; }
  std::uint64_t trace_again(bool keeps_events);
  void make_again(bool keeps_events);
  std::vector<Blame> blames();
  void find_small_run();
  std::string page(const Style& style, const std::vector<Blame>& blames) const;
  void draw(const std::string& page, bool is_shown);

  RunSession& session_;
  const ReadyScenario& ready_;
  sim::StackPool& stacks_;
  RunWish wish_;
  FinishedRun run_;
  std::optional<RunFolder> folder_;
  std::optional<Shrunk> small_;
  std::optional<TracedRun> traced_;
};

/// Keeps a run of which there is a record alone: it took its process with it, or a sweep goes on
/// and has no time yet for the rest.
void keep_record(RunSession& session, const ReadyScenario& ready, const RunRecord& record,
                 const std::string& page);

/// The page and the folder of a run that took its process with it.
void attend_died(RunSession& session, const ReadyScenario& ready, const RunRecord& record);

/// Tells overrides that no run asked for, with what was probably meant; those that could not be
/// read are an error. False when there is one: the run does not count.
bool accept_overrides(RunSession& session, const ReadyScenario& ready, const RunRecord& record);
void warn_of_unused(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
                    const std::vector<std::string>& unused, sim::StackPool& stacks);

}  // namespace ordeal::tools
