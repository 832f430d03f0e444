// The part of SweepSummary that decides whether a sweep gave enough evidence to pass.

#include <nlohmann/json.hpp>

#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

bool SweepSummary::sets_aside(RunVerdict verdict, const std::string& code) const {
  const bool expects_passes = !scenario_.expect.violation && !scenario_.expect.inconclusive;
  const bool is_known_hang =
      is_suspected_failure(code) && is_known(scenario_.known_failures, {code});
  return expects_passes && is_sweep_ && verdict == RunVerdict::inconclusive &&
         (!suggests_bug(code) || is_known_hang);
}

bool SweepSummary::sets_aside(const RunRecord& record) const {
  return sets_aside(record.verdict, record.key.code);
}

// An enumeration is exhaustive, so it is no weaker if some of its combinations cannot occur.
bool SweepSummary::has_too_few_conclusive_runs() const {
  if (set_aside_ == run_) return run_ > 0;
  return are_too_many_inconclusive(set_aside_ - impossible_, run_ - impossible_);
}

// A failed run ends early, so the assertions that it has not reached mean nothing.
std::vector<std::string> SweepSummary::unmet_assertions() const {
  const auto assertions = totals_.coverage.find(kAssertionsCategory);
  const bool has_passed = run_ > 1 && run_ == with(RunVerdict::pass) + set_aside_;
  if (!has_passed || is_search_ || assertions == totals_.coverage.end()) return {};
  std::vector<std::string> names;
  for (const auto& [name, is_met] : assertions->second) {
    if (!is_met) names.push_back('"' + name + '"');
  }
  return names;
}

SweepSummary::Kind SweepSummary::little_evidence() const {
  if (!has_too_few_conclusive_runs()) {
    const std::string title = "no run reached or satisfied these assertions or tests: ";
    return {RunVerdict::inconclusive,
            {kLittleEvidenceCode},
            title + joined(unmet_assertions(), ", "),
            run_,
            first_};
  }
  const Kind* commonest = nullptr;
  for (const Kind& kind : kinds()) {
    if (!sets_aside(kind.verdict, kind.key.code)) continue;
    if (commonest == nullptr || kind.seeds > commonest->seeds) commonest = &kind;
  }
  std::string title = grouped(set_aside_) + " of " + counted(run_, "run") + " gave no evidence";
  if (commonest != nullptr) title += ", most often because of " + commonest->label();
  return {RunVerdict::inconclusive, {kLittleEvidenceCode}, title, set_aside_, *first_set_aside_};
}

std::uint64_t SweepSummary::inconclusive() const {
  if (is_sweep_) return set_aside_;
  return expectations_met_ + stale_ == 0 ? with(RunVerdict::inconclusive) : 0;
}

std::string SweepSummary::evidence_text(const Style& style) const {
  if (!lacks_evidence()) return "";
  const Kind kind = little_evidence();
  return hanging("  " + style.painted(Tint::doubt, "inconclusive[" + kind.key.code + "]:") + ' ',
                 kind.title);
}

void SweepSummary::add_evidence(Json& json) const {
  for (const Kind& kind : kinds()) {
    if (!sets_aside(kind.verdict, kind.key.code)) continue;
    json["inconclusive_runs"].push_back({{"code", kind.key.code},
                                         {"title", kind.title},
                                         {"seeds", kind.seeds},
                                         {"first_seed", kind.first_seed}});
  }
  if (lacks_evidence()) {
    json["inconclusive"] = {{"code", kLittleEvidenceCode}, {"title", little_evidence().title}};
  }
}

}  // namespace ordeal::tools
