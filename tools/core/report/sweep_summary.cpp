#include "tools/core/report/sweep_summary.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>
#include <vector>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/sweep_confidence.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/through_check.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Formats a percentage with two significant digits: 0.0597 -> "6%", 0.00597 -> "0.6%".
std::string share_text(double share) {
  std::array<char, 32> digits;
  const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), 100 * share,
                                 std::chars_format::general, 2);
  return std::string(digits.data(), end.ptr) + '%';
}

// Returns the requested kinds of fault that took effect in no run.
std::set<std::string> kinds_without_effect(const std::vector<FaultEffect>& effects) {
  std::set<std::string> kinds;
  for (const FaultEffect& effect : effects) {
    if (effect.outcome != FaultOutcome::disabled) kinds.insert(effect.kind);
  }
  for (const FaultEffect& effect : effects) {
    if (effect.count > 0) kinds.erase(effect.kind);
  }
  return kinds;
}

}  // namespace

std::string seeds_text(SeedRange seeds) {
  const std::string last = std::to_string(seeds.last);
  return seeds.first == seeds.last ? "seed " + last
                                   : "seeds " + std::to_string(seeds.first) + ".." + last;
}

SweepSummary::SweepSummary(const Scenario& scenario, std::uint64_t first, std::uint64_t last)
    : scenario_(scenario),
      first_(first),
      last_(last),
      is_sweep_(last > first),
      is_search_(scenario.expect.violation && is_sweep_),
      last_run_(first) {}

void SweepSummary::replan(SeedRange seeds, const std::vector<std::string>& missing_shards) {
  lacks_shard_ = !missing_shards.empty();
  first_ = last_run_ = seeds.first;
  last_ = seeds.last;
  is_sweep_ |= last_ > first_;
  is_search_ = scenario_.expect.violation && is_sweep_;
}

std::uint64_t SweepSummary::seeds_like(const RunRecord& record) const {
  const auto known = std::ranges::find(kinds(), record.key, &Kind::key);
  if (known != kinds().end()) return known->seeds;
  return kinds().size() > FailureGroups::kGroupsMax ? kinds().back().seeds : 0;
}

// Returns the number of seeds with the leading failure of `record`.
std::uint64_t SweepSummary::add_to_groups(const RunRecord& record) {
  RunRecord titled = record;
  if (record.verdict == RunVerdict::pass) {
    titled.title = expectation_text(scenario_.expect) + ", and the run passed";
    titled.expected |= is_search_;
  }
  if (record.verdict == RunVerdict::inconclusive && record.tallies.contains(record.key.check))
    titled.title.insert(0, record.key.check + ": ");
  const std::size_t leading = groups_.add(titled).front();
  return kinds()[leading].seeds;
}

std::uint64_t SweepSummary::add(const RunRecord& record) {
  ++run_;
  repeated_ += record.seed < first_;
  last_run_ = std::max(last_run_, record.seed);
  ++counts_[static_cast<std::size_t>(record.verdict)];
  digests_ = sim::fold(sim::fold(digests_, record.seed), record.digest);
  simulated_ns_ += record.simulated_ns;
  operations_ += record.operations;
  ok_ += record.ok;
  std::set<std::string> warned;  // A run may repeat a warning for several functions.
  for (const protocols::Warning& warning : record.warnings) {
    const std::string& kind = warning.code.empty() ? warning.text : warning.code;
    if (!warned.insert(kind).second) continue;
    WarningGroup& group = warnings_[kind];
    if (group.seeds++ == 0) group = {1, record.seed, warning_text(warning)};
  }
  add_coverage(record, totals_);
  if (record.determinism == protocols::Determinism::nondeterministic) ++nondeterministic_;
  if (sets_aside(record)) {
    if (set_aside_++ == 0) first_set_aside_ = record.seed;
    impossible_ += scenario_.each_fault && record.key.code == kNoFaultCode;
    return add_to_groups(record);
  }
  if (record.expected) ++expectations_met_;
  known_ += record.verdict == RunVerdict::pass && !record.failures.empty() &&
            (record.expected || is_search_);
  if (record.regression_status == RegressionStatus::stale) ++stale_;
  if (record.regression_status == RegressionStatus::not_reproduced) ++not_reproduced_;
  if (!is_search_) {
    if (!record.expected && !first_failed_) first_failed_ = record.seed;
  } else if (record.expected) {
    if (!found_) found_ = record.seed;
  } else if (record.verdict == RunVerdict::violation && !unexpected_) {
    unexpected_ = record.seed;
  } else if (record.verdict == RunVerdict::broken && !first_failed_) {
    first_failed_ = record.seed;
  }
  const bool just_passed = record.verdict == RunVerdict::pass && (record.expected || is_search_);
  return just_passed && record.failures.empty() ? 0 : add_to_groups(record);
}

void SweepSummary::stop() {
  if (is_search_) return;
  last_ = last_run_;
  is_stopped_ = run_ != 0;
}

std::optional<std::uint64_t> SweepSummary::reported_seed() const {
  if (unexpected_) return unexpected_;
  if (found_) return found_;
  // An inconclusive run can be neither shrunk nor kept, so any other failure comes first.
  std::optional<std::uint64_t> failed;
  for (const Kind& kind : failures()) {
    if (kind.verdict >= RunVerdict::broken)
      failed = std::min(failed.value_or(UINT64_MAX), kind.first_seed);
  }
  if (failed && !scenario_.expect.violation && with(RunVerdict::inconclusive) > set_aside_)
    return failed;
  return first_failed_ || !lacks_evidence() ? first_failed_ : first_set_aside_;
}

std::uint64_t SweepSummary::with(RunVerdict verdict) const {
  return counts_[static_cast<std::size_t>(verdict)];
}

std::uint64_t SweepSummary::passed() const {
  if (!is_search_) return expectations_met_ - known_;
  return found_ && !unexpected_ && !has_broken() ? 1 : 0;
}

std::uint64_t SweepSummary::failed() const {
  if (!is_search_) return run_ - expectations_met_ - stale_ - inconclusive();
  if (passed() == 1) return 0;
  return is_settled() || has_broken() || run_ == planned() ? 1 : 0;
}

std::uint64_t SweepSummary::skipped() const {
  if (!is_search_) return planned() - run_;
  return passed() + failed() == 0 ? 1 : 0;
}

bool SweepSummary::has_violation() const {
  if (is_search_) return unexpected_ || (!found_ && run_ == planned());
  if (scenario_.expect.inconclusive)
    return with(RunVerdict::violation) + with(RunVerdict::pass) != 0;
  if (scenario_.expect.violation)
    return with(RunVerdict::violation) + with(RunVerdict::pass) > expectations_met_;
  return with(RunVerdict::violation) != 0;
}

bool SweepSummary::has_inconclusive() const {
  if (is_search_) return skipped() != 0;
  if (lacks_evidence()) return true;
  return !scenario_.expect.inconclusive && with(RunVerdict::inconclusive) > set_aside_;
}

ExitCode SweepSummary::exit_code() const {
  if (has_violation()) return ExitCode::violation;
  if (has_broken()) return ExitCode::broken;
  return has_inconclusive() ? ExitCode::inconclusive : ExitCode::ok;
}

std::vector<SweepSummary::Kind> SweepSummary::failures() const {
  std::vector<Kind> failures;
  for (const Kind& kind : kinds()) {
    const bool is_on_the_way = is_search_ && kind.verdict < RunVerdict::broken;
    if (!kind.expected && !is_on_the_way && !sets_aside(kind.verdict, kind.key.code))
      failures.push_back(kind);
  }
  if (is_search_ && !found_ && failures.empty()) {
    failures.push_back({RunVerdict::pass, {}, search_text(), run_, first_});
  }
  if (lacks_evidence()) failures.push_back(little_evidence());
  return failures;
}

std::string SweepSummary::headline(const Style& style, std::int64_t wall_ns) const {
  const bool good = failed() + skipped() == 0 && !has_inconclusive() && !lacks_shard_;
  const Tint tint = good ? Tint::good : failed() != 0 ? Tint::bad : Tint::doubt;
  const std::string sign = good ? style.tick() : failed() != 0 ? style.cross() : "?";
  const bool has_gaps = scenario_.server_traits().has_process_snapshots && is_stopped_ &&
                        run_ - repeated_ < seed_count(range());
  std::vector<std::string> facts = {
      style.painted(tint, sign) + ' ' + scenario_.name + "  " +
          (has_gaps ? grouped(run_ - repeated_) + " of the " : "") + seeds_text(range()),
      simulated_text(simulated_ns_) + " simulated in " + wall_text(wall_ns)};
  facts.push_back(rate_text(run_, wall_ns) + " seeds/s");
  if (operations_ != 0) {
    facts.push_back(counted(operations_, "op") + " (" + percent_text(ok_, operations_) + " ok)");
  }
  return facts_line(facts, 2);
}

std::string SweepSummary::search_text() const {
  const std::string wanted = expectation_text(scenario_.expect);
  const std::string after = "after " + std::to_string(run_) + " of " + counted(planned(), "seed");
  if (unexpected_) {
    return wanted + ", but another violation appeared at seed " + std::to_string(*unexpected_) +
           ", " + after;
  }
  if (found_) return wanted + ", found at seed " + std::to_string(*found_) + ", " + after;
  return wanted + (run_ < planned() ? ", not found yet, " + after
                                    : ", not found in " + counted(run_, "seed"));
}

std::string SweepSummary::kinds_table(const Style& style) const {
  if (kinds().empty()) return {};
  const auto lead = [](const std::string& code, const std::string& seeds,
                       const std::string& first) {
    return "    " + padded(code, 14) + right_aligned(seeds, 8) + right_aligned(first, 14) + "  ";
  };
  std::string out =
      style.painted(Tint::dim, lead("kind", "seeds", "first seed") + "description") + '\n';
  for (const Kind& kind : kinds()) {
    const bool is_ambiguous = std::ranges::any_of(kinds(), [&](const Kind& other) {
      return other.title == kind.title && other.key.located_name() != kind.key.located_name();
    });
    const FailureKey detail{.cause = kind.key.cause, .site = kind.key.site};
    const std::string title = kind.title + (is_ambiguous && !detail.cause.empty() ? ": " : "") +
                              (is_ambiguous ? detail.located_name() : "");
    out += hanging(
        lead(kind.label(), grouped(kind.seeds), std::to_string(kind.first_seed)),
        kind.is_known ? known_failure_text(scenario_, kind.key, title) : title + kind.needs_text());
  }
  return out;
}

std::string SweepSummary::warnings_summary(const Style& style) const {
  if (is_settled()) return "";
  const auto lead = [&](const std::string& text) {
    return "  " + style.painted(Tint::doubt, text);
  };
  const auto ineffective = describe_ineffective(scenario_, totals_.fault_effects);
  // With `each`, the summary has its own line about combinations that did not occur.
  const bool covers_faults = !ineffective.empty() || scenario_.each_fault;
  std::string out;
  for (const auto& [code, group] : warnings_) {
    const bool is_common = !is_search_ && 2 * group.seeds > run_;
    // Even one such warning casts doubt on a verdict.
    const bool is_serious = code == kNondeterministicCode || code == kNotSimulatedCode ||
                            code == kBusyLoopCode || code == kInexactSnapshotCode ||
                            code == kWeakComparisonCode;
    // A client that ignores `through` may choose the named node by chance in most seeds.
    const bool is_ignored_key = !is_search_ && code == kIgnoredThroughCode;
    if (!is_serious && !is_common && !is_ignored_key) continue;
    if ((code == kNoEffectCode && covers_faults) || code == kUnmetAssertionCode) continue;
    out += hanging(lead("warning") + " in " + counted(group.seeds, "seed") + ", first in " +
                       std::to_string(group.first_seed) + ": ",
                   group.text);
  }
  for (const std::string& sentence : ineffective) {
    out += hanging(lead("warning[" + std::string(kNoEffectCode) + "]:") + ' ', sentence);
  }
  std::vector<std::string> unevaluated;
  for (const auto& [name, tally] : checks()) {
    if (tally.evaluation() == Evaluation::not_evaluated) unevaluated.push_back(name);
  }
  if (!is_search_ && failed() == 0) out += not_evaluated_line(style, unevaluated);
  return out + evidence_text(style);
}

std::string SweepSummary::text(const Style& style, std::int64_t wall_ns, bool interrupted) const {
  std::string out = headline(style, wall_ns);
  std::vector<std::string> facts = {"  " + grouped(with(RunVerdict::pass) - known_) + " pass"};
  if (known_ != 0) facts.push_back(grouped(known_) + " known");
  for (const RunVerdict verdict :
       {RunVerdict::violation, RunVerdict::broken, RunVerdict::inconclusive}) {
    if (with(verdict) == 0) continue;
    facts.push_back(grouped(with(verdict)) + ' ' + run_verdict_text(verdict));
  }
  if (run_ < planned()) facts.push_back(grouped(planned() - run_) + " not run");
  if (nondeterministic_ != 0) facts.push_back(grouped(nondeterministic_) + " nondeterministic");
  facts.push_back("digest of digests " + sim::digest_text(digests_));
  out += facts_line(facts, 2);
  if (is_search_) out += hanging("  ", search_text());
  if (omitted_ != 0) {
    out += "  " + counted(omitted_, "seed") +
           " omitted, because the trunk had failed before the branch point\n";
  }
  if (interrupted && run_ < planned()) {
    out += "  interrupted; resume with --seeds " + std::to_string(first_ + run_ + omitted_) + ".." +
           std::to_string(last_) + '\n';
  }
  out += warnings_summary(style);
  const bool is_in_report = is_search_ && kinds().size() == 1 && found_;
  return is_in_report ? out : out + kinds_table(style);
}

// Computes the number for the rarest failure. Returns 0 for a search or if nothing failed.
std::uint64_t SweepSummary::clean_seeds_needed() const {
  if (is_search_) return 0;
  std::uint64_t rarest = 0;
  for (const Kind& kind : failures()) {
    if (kind.key.code == kLittleEvidenceCode) continue;
    if (rarest == 0 || kind.seeds < rarest) rarest = kind.seeds;
  }
  return rarest == 0 ? 0 : tools::clean_seeds_needed(rarest, run_);
}

std::vector<std::string> SweepSummary::never_reached(std::vector<std::string> failpoints) const {
  for (const std::string& reached : totals_.failpoints) std::erase(failpoints, reached);
  return failpoints;
}

std::string SweepSummary::confidence_text(const std::vector<std::string>& failpoints) const {
  if (const std::uint64_t needed = clean_seeds_needed(); needed > 1) {
    return "  to confirm a fix, run " + counted(needed, "clean seed") + " in a row (95%)\n";
  }
  if (!is_clean()) return "";
  const std::string missing = joined(never_reached(failpoints), ", ");
  const std::string bound =
      "  at most " + share_text(failure_bound(run_ - set_aside_)) + " of all seeds fail (95%)\n";
  return missing.empty() ? bound : bound + hanging("  ", "never reached: " + missing);
}

void SweepSummary::add_confidence(const std::vector<std::string>& failpoints, Json& json) const {
  if (const std::uint64_t needed = clean_seeds_needed()) json["clean_seeds_needed"] = needed;
  if (const auto& effects = totals_.fault_effects; !effects.empty() && run_ > 1) {
    json["fault_effects"] = fault_effects_json(effects);
    json["fault_warnings"] = describe_ineffective(scenario_, effects);
  }
  if (is_fuzzed_ || !totals_.coverage.empty()) json["coverage"] = totals_.coverage;
  if (omitted_ != 0) json["omitted"] = omitted_;
  json["checks"] = tallies_json(checks());
  for (const Kind& kind : kinds()) {
    if (kind.verdict < RunVerdict::broken) continue;
    Json group = {{"key", to_json(kind.key)},
                  {"title", kind.title},
                  {"seeds", kind.seeds},
                  {"first_seed", kind.first_seed}};
    if (kind.needs) group["needs"] = *kind.needs;
    if (kind.expected) group[kind.is_known ? "known" : "expected"] = true;
    json["failures"].push_back(std::move(group));
  }
  add_evidence(json);
  if (!is_clean()) return;
  json["failure_bound"] = failure_bound(run_ - set_aside_);
  json["never_reached"] = never_reached(failpoints);
  json["without_effect"] = kinds_without_effect(totals_.fault_effects);
}

}  // namespace ordeal::tools
