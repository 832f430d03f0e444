#pragma once
// Runs as the commands make them: measured and interruptible. A run is a function of its arguments,
// so what somebody wants to know of one later is found out by making it again; nothing has to be
// kept in memory for that.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/cli/ready_scenario.hpp"
#include "tools/picture/space_time.hpp"
#include "tools/report/run_record.hpp"
#include "tools/run/run.hpp"
#include "tools/run/run_numbers.hpp"

namespace ordeal::tools {

struct FinishedRun {
  RunResult result;
  RunRecord record;
};

/// What to look at in a run.
struct RunWish {
  std::uint64_t seed = 1;
  sim::Overrides overrides;
  bool events = false;  ///< keep them all: for whoever has to know what led to what
  bool decisions = false;
};

/// What the events of a run tell its picture.
struct TracedRun {
  SpaceTime space_time;
  RunCounts counts;
};

/// Runs it once, under RunWatch::hook(), and measures the wall-clock time. Each event is told to
/// `on_event`, if there is one.
FinishedRun perform(const ReadyScenario& ready, const RunWish& wish, sim::StackPool& stacks,
                    const OnEvent& on_event = nullptr);

/// The same for the trace alone, without a verdict. Returns the digest. What happens is added to
/// `traced`, if there is one.
std::uint64_t retrace(const ReadyScenario& ready, const RunWish& wish, const OnEvent& on_event,
                      sim::StackPool& stacks, TracedRun* traced = nullptr);

/// The same for a recorded run, which cannot be made again: its events were kept.
std::uint64_t recall(const RunResult& result, const OnEvent& on_event, TracedRun* traced);

/// The same for its picture. Requires the result of that run.
TracedRun traced(const ReadyScenario& ready, const RunWish& wish, const RunResult& result,
                 sim::StackPool& stacks);

/// Nothing yet, of the run with that result.
TracedRun untraced(const ReadyScenario& ready, const RunResult& result);

/// Makes the first quarter of it again. Does the same come of it? More is not worth its time: what
/// is not deterministic shows early, or on another machine.
bool begins_alike(const ReadyScenario& ready, const RunWish& wish, const RunResult& result,
                  sim::StackPool& stacks);

/// Repeats a run of exec programs whose determinism is `unchecked`; does nothing for other runs.
/// The run becomes `lockstep` if every repetition has the same trace. Otherwise it becomes
/// `recorded`, with a warning that shows the first differing event. The verdict does not change.
void check_exec_determinism(const ReadyScenario& ready, const RunWish& wish, FinishedRun& run,
                            sim::StackPool& stacks);

/// For a run that came to another digest when it was made again: it is broken, and its failure
/// names the first event that differs between two further runs.
void break_as_nondeterministic(const ReadyScenario& ready, const RunWish& wish, FinishedRun& run,
                               sim::StackPool& stacks);

/// Finds the strongest models that the run's histories satisfy and the weakest they violate, for
/// its page and for its record.
void find_borders(const ReadyScenario& ready, FinishedRun& run);

/// Finds what led to the break of a property, if one speaks for the run, for its page.
void find_causes(const ReadyScenario& ready, const RunWish& wish, FinishedRun& run,
                 sim::StackPool& stacks);

/// Finds who waited for whom while nobody was served, or while nodes did not catch up, if that
/// speaks for the run; for its page and for its record.
void find_waits(const ReadyScenario& ready, const RunWish& wish, FinishedRun& run,
                sim::StackPool& stacks);

}  // namespace ordeal::tools
