#include "tools/course/learn/check_result.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/core/failure.hpp"
#include "tools/analysis/html/violation_summary.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/course/learn/orphan_reaper.hpp"

namespace ordeal::tools {
namespace {

std::string without_folder(std::string text, const std::string& file) {
  const std::string folder = std::filesystem::path(file).parent_path().string() + '/';
  for (std::size_t at = 0; (at = text.find(folder, at)) != std::string::npos;) {
    text.erase(at, folder.size());
  }
  return text;
}

// Fills in the title and the details for a run with an unexpected result.
void describe_failure(const FinishedRun& run, const std::string& file, ExerciseCheckResult& part) {
  part.title = run.record.title;
  part.details = violation_details(run.record);
  if (const auto& failure = run.result.failure) {
    const bool is_limit = failure->kind == sim::FailureKind::livelock ||
                          failure->kind == sim::FailureKind::event_limit;
    part.title = is_limit ? failure->reason() : failure_title(*failure);  // omit fiber details
    part.details = failure->details;
  }
  for (const protocols::Diagnostic& diagnostic : run.result.protocol.diagnostics) {
    if (diagnostic.kind != SectionKind::unhandled_messages) continue;
    for (const std::string& line : diagnostic.lines) {
      part.details += (part.details.empty() ? "" : "\n") + line;
    }
  }
  part.title = without_folder(part.title, file);
  part.details = without_folder(part.details, file);
}

}  // namespace

// A run may lack evidence by chance, for example if no fault happens to act. It is replaced by a
// further seed, unless that happens in a third of the runs, as in any sweep. Only a fuzzed scenario
// may be so harsh that the clients get no service.
ExerciseCheckResult run_check(const ValidatedScenario& ready, const ExerciseCheck& check) {
  constexpr std::uint64_t kSampleMin = 12;  // One run in three is not yet a rate.
  ExerciseCheckResult part{&check};
  sim::StackPool stacks(ready.scenario.stack_size);
  const std::uint64_t count = seed_count(ready.scenario.seeds);
  std::uint64_t inconclusive = 0;
  std::uint64_t unaffected = 0;  // A solution that sends few messages escapes most drawn faults.
  while (part.runs < count) {
    const std::uint64_t seed = ready.scenario.seeds.first + part.runs + inconclusive + unaffected;
    const OrphanReaper reaper;
    const FinishedRun run = execute_run(ready.for_seed(seed), {seed, {}, false, false}, stacks);
    if (Watchdog::interrupted()) return part;
    const bool has_passed = run.record.expected;
    const bool may_be_chance = !has_passed && run.record.verdict == RunVerdict::inconclusive &&
                               !run.result.failure &&
                               (ready.fuzzer || depends_on_seed(*run.result.leading_check()));
    if (may_be_chance && ready.fuzzer && run.record.key.code == kNoFaultCode &&
        unaffected < kSampleMin * (part.runs + 2)) {
      ++unaffected;
      continue;
    }
    inconclusive += may_be_chance;
    if (may_be_chance &&
        !are_too_many_inconclusive(inconclusive, std::max(count + inconclusive, kSampleMin)))
      continue;
    ++part.runs;
    if (has_passed) continue;
    part.failed_seed = seed;
    describe_failure(run, ready.file, part);
    return part;
  }
  part.is_passed = true;
  return part;
}

}  // namespace ordeal::tools
