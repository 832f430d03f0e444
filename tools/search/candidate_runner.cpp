#include "tools/search/candidate_runner.hpp"

#include <algorithm>

#include "tools/crash/guarded_run.hpp"
#include "tools/crash/symbolizer.hpp"
#include "tools/crash/watchdog.hpp"
#include "tools/run/crash_codes.hpp"
#include "tools/scenario/load_checks.hpp"
#include "tools/search/sweep.hpp"

namespace ordeal::tools {
namespace {

constexpr int kCandidateStallSeconds = 2;

// Generated names either contain a digit (n1, k17) or are a single letter (x, y).
std::set<std::string> symptom_of(const std::string& message) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  std::set<std::string> words;
  std::string word;
  for (const char c : message + ' ') {
    if (is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')) {
      word += c;
      continue;
    }
    if (word.ends_with('s')) word.pop_back();  // plurals, and the units ns, us and ms
    if (word.size() > 1 && std::ranges::none_of(word, is_digit)) words.insert(word);
    word.clear();
  }
  words.erase("min");
  words.erase("and");  // depends on the length of a list of nodes
  return words;
}

}  // namespace

FailureIdentity FailureIdentity::of(const RunRecord& record) {
  if (record.crash) return {record.failure_name, record.code, {}};
  for (const RunRecord::CheckSummary& check : record.checks) {
    if (check.verdict != run_verdict_text(RunVerdict::violation)) continue;
    if (is_load_code(check.code)) return {check.name, check.code, {}};
    return {check.name, check.code, symptom_of(check.title)};
  }
  return {};
}

bool FailureIdentity::is_reproduced_by(const RunRecord& record) const {
  return is_shrinkable(record) && of(record) == *this;
}

bool CandidateRunner::is_over() const {
  return events_ >= limits_.events_max || runs_ >= limits_.runs_max || Watchdog::interrupted() != 0;
}

// Returns true if the scenario passes without its faults. The time bounds are halved, so that a
// fault that merely tips a marginal outage over the limit does not count as its cause.
bool CandidateRunner::is_served_without_faults(Scenario scenario, const RunOptions& options) const {
  for (Check& check : scenario.checks) {
    if (check.outage_at_most) *check.outage_at_most /= 2;
    if (check.served_within) *check.served_within /= 2;
  }
  scenario.faults.clear();
  scenario.random_faults.clear();
  std::erase_if(scenario.steps, [](const Step& step) {
    return step.kind == StepKind::fault || step.kind == StepKind::end;
  });
  return run_guarded(scenario, spec_, options).verdict == RunVerdict::pass;
}

std::optional<CandidateRunner::Failure> CandidateRunner::first(std::uint64_t count,
                                                               const Make& make) {
  std::optional<Failure> found;
  each(count, make, [&](const Failure& failure) {
    found = failure;
    return false;
  });
  return found;
}

void CandidateRunner::each(std::uint64_t count, const Make& make,
                           const std::function<bool(const Failure&)>& take) {
  if (count == 0 || is_over()) return;
  sim::StackPool stacks(make(0).stack_size);
  SweepOptions many;
  many.first = 0;
  many.last = count - 1;
  many.processes = limits_.processes;
  many.run = [&](std::uint64_t number) {
    const Scenario scenario = make(number);
    RunOptions options;
    options.seed = scenario.seeds.first;
    options.stacks = &stacks;
    RunRecord record = record_of(scenario, run_guarded(scenario, spec_, options));
    if (property_.is_outage() && property_.is_reproduced_by(record) &&
        !is_served_without_faults(scenario, options)) {
      record.verdict = RunVerdict::pass;
    }
    record.seed = number;
    return record;
  };
  many.stall_seconds = kCandidateStallSeconds;
  many.probes = is_crash_code(property_.code);
  if (many.probes) load_symbols();
  many.died = [](std::uint64_t number, const std::string&) {
    RunRecord record;
    record.seed = number;
    record.verdict = RunVerdict::broken;
    return record;
  };
  many.take = [&](const RunRecord& record) {
    ++runs_;
    events_ += record.events + (record.code == kStallCode ? kStallEvents : 0);
    if (property_.is_reproduced_by(record) && !take({record.seed, record})) return false;
    return events_ < limits_.events_max && runs_ < limits_.runs_max;
  };
  many.tick = [](std::uint64_t) { return Watchdog::interrupted() == 0; };
  run_sweep(many);
}

}  // namespace ordeal::tools
