#include "tools/core/session/failed_trunks.hpp"

#include <algorithm>
#include <map>
#include <memory>

#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {
namespace {

// The parent adds all records, and decides which seeds are omitted. Each worker adds only its own,
// and thereby avoids running a subset of those seeds.
class FailedTrunks {
 public:
  explicit FailedTrunks(const ValidatedScenario& validated) : validated_(validated) {}

  void add(const RunRecord& record) {
    if (record.died || record.key.code == kNondeterministicCode) return;  // These have no time.
    if (record.verdict == RunVerdict::pass && record.failures.empty()) return;
    std::int64_t failed_ns = record.simulated_ns;
    for (const RunFailure& failure : record.failures) {
      // A known assertion in every start-up would leave one run per trunk, and so hide other bugs.
      if (!failure.is_known || failure.key.check == kNoCrashProperty)
        failed_ns = std::min(failed_ns, failure.at_ns);
    }
    const BranchOptions branch = validated_.for_seed(record.seed).scenario.branch;
    if (branch.from && branch.at && failed_ns < branch.at->count())
      first_branches_.emplace(*branch.from, record.seed);
  }

  // Returns a record if a smaller seed has shown that the trunk of `seed` fails.
  std::optional<RunRecord> placeholder_for(std::uint64_t seed) const {
    if (first_branches_.empty()) return std::nullopt;
    const auto first = first_branches_.find(trunk_seed(validated_.for_seed(seed).scenario, seed));
    if (first == first_branches_.end() || seed <= first->second) return std::nullopt;
    return record_without_verdict(validated_.scenario, seed,
                                  "not run, because its trunk has failed");
  }

 private:
  const ValidatedScenario& validated_;
  std::map<std::uint64_t, std::uint64_t> first_branches_;  // by the seed of the trunk
};

}  // namespace

void omit_branches_of_failed_trunks(const ValidatedScenario& validated, SweepOptions& sweep,
                                    const std::function<void(const RunRecord&)>& omit) {
  // If the user states the trunk, each seed still draws a configuration of its own.
  if (!validated.fuzzer || !has_trunk(validated.scenario) || validated.scenario.branch.from) return;
  const auto trunks = std::make_shared<FailedTrunks>(validated);
  sweep.run = [trunks, run = sweep.run](std::uint64_t seed) -> RunRecord {
    if (const auto placeholder = trunks->placeholder_for(seed)) return *placeholder;
    RunRecord record = run(seed);
    trunks->add(record);
    return record;
  };
  sweep.take = [trunks, omit, take = sweep.take](RunRecord&& record) {
    if (const auto placeholder = trunks->placeholder_for(record.seed)) {
      omit(*placeholder);
      return true;
    }
    trunks->add(record);
    return take(std::move(record));
  };
}

}  // namespace ordeal::tools
