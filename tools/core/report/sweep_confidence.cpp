#include "tools/core/report/sweep_confidence.hpp"

#include <algorithm>
#include <cmath>
#include <map>

namespace ordeal::tools {
namespace {

constexpr double kDoubt = 0.05;

}  // namespace

double failure_bound(std::uint64_t clean_seeds) {
  return 1 - std::pow(kDoubt, 1 / static_cast<double>(clean_seeds));
}

std::uint64_t clean_seeds_needed(std::uint64_t failed, std::uint64_t run) {
  if (failed == run) return 1;
  const double share = static_cast<double>(failed) / static_cast<double>(run);
  return static_cast<std::uint64_t>(std::ceil(std::log(kDoubt) / std::log1p(-share)));
}

void SweepCoverage::add(const RunRecord& record) {
  failpoints_.insert(record.failpoints.begin(), record.failpoints.end());
  merge_effects(record.fault_effects, effects_);
  merge_tallies(record.tallies, checks_);
}

std::vector<std::string> SweepCoverage::never_reached(
    const std::vector<std::string>& failpoints) const {
  std::vector<std::string> missing;
  std::ranges::copy_if(failpoints, std::back_inserter(missing),
                       [&](const std::string& mark) { return !failpoints_.contains(mark); });
  return missing;
}

std::vector<std::string> SweepCoverage::without_effect() const {
  std::map<std::string, bool> acted;
  for (const FaultEffect& effect : effects_) {
    if (effect.outcome != FaultOutcome::disabled) acted[effect.kind] |= effect.count > 0;
  }
  std::vector<std::string> kinds;
  for (const auto& [kind, has_acted] : acted) {
    if (!has_acted) kinds.push_back(kind);
  }
  return kinds;
}

std::vector<std::string> SweepCoverage::never_evaluated() const {
  std::vector<std::string> names;
  for (const auto& [name, tally] : checks_) {
    if (tally.evaluation() == Evaluation::not_evaluated) names.push_back(name);
  }
  return names;
}

}  // namespace ordeal::tools
