#include "tools/analysis/shrink/run_minimizer.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/message_faults.hpp"
#include "tools/analysis/shrink/rounding.hpp"
#include "tools/analysis/shrink/simplify.hpp"

namespace ordeal::tools {
namespace {

// granularity of random fault times
constexpr sim::Duration kGrain = std::chrono::milliseconds(20);

template <class List>
void erase_range(List& list, std::size_t first, std::size_t count) {
  const auto begin = std::next(list.begin(), static_cast<std::ptrdiff_t>(first));
  const std::size_t most = std::min(count, list.size() - first);
  list.erase(begin, std::next(begin, static_cast<std::ptrdiff_t>(most)));
}

}  // namespace

std::size_t size_of(const Scenario& scenario) {
  return scenario.faults.size() + scenario.thread_pauses.size() + scenario.steps.size() +
         scenario.overrides.size();
}

bool RunMinimizer::shrink() {
  if (scenario_.randomness == sim::Randomness::none) {
    drop_decision_kinds();
    remove_items(&Scenario::overrides);
    replace_overrides_with_faults();
  }
  while (!runner_.is_over()) {
    const bool is_smaller = remove_any_items() || remove_pinned_items() || join_faults() ||
                            try_random_variations() || simplify_scenario() || reset_settings() ||
                            round_times();
    if (!is_smaller) return !runner_.is_over();
  }
  return false;
}

void RunMinimizer::remove_unnecessary_items() {
  while (remove_any_items()) continue;
}

bool RunMinimizer::remove_thread_pauses() { return remove_items(&Scenario::thread_pauses); }

bool RunMinimizer::remove_any_items() {
  const bool has_fewer_faults = remove_items(&Scenario::faults);
  const bool has_fewer_steps = remove_items(&Scenario::steps);
  return remove_items(&Scenario::overrides) || has_fewer_faults || has_fewer_steps;
}

// Replaces the scenario with the first of `count` candidates that reproduces the violation, and
// returns its number.
std::optional<std::uint64_t> RunMinimizer::accept(std::uint64_t count,
                                                  const CandidateRunner::Make& make) {
  const auto found = runner_.first(count, make);
  if (!found) return std::nullopt;
  scenario_ = make(found->number);
  record_ = found->record;
  // A process that is killed cannot report which overrides its last step used.
  if (!record_.crash) {
    for (const std::string& name : record_.unused_overrides) scenario_.overrides.erase(name);
  }
  return found->number;
}

bool RunMinimizer::accept(const std::vector<Scenario>& scenarios) {
  return accept(scenarios.size(), [&](std::uint64_t i) { return scenarios[i]; }).has_value();
}

// Tries to remove all overrides, then all those for same-instant event order, for message loss and
// for message delay.
void RunMinimizer::drop_decision_kinds() {
  for (const std::string kind : {"", "/order", "/lost", "/delay"}) {
    Scenario changed = scenario_;
    std::erase_if(changed.overrides,
                  [&](const auto& given) { return given.first.ends_with(kind); });
    accept({changed});
  }
}

void RunMinimizer::replace_overrides_with_faults() {
  for (const MessageFault& message : overrides_as_faults(scenario_, runner_.spec())) {
    Scenario changed = scenario_;
    for (const std::string& name : message.overrides) changed.overrides.erase(name);
    changed.faults.push_back(message.fault);
    accept({changed});
  }
}

// Tries to remove items in chunks of halving size, down to single items. Returns true if any were
// removed. With `ordinals`, the overrides of each candidate are renumbered.
template <class List>
bool RunMinimizer::remove_items(List Scenario::*items, const Ordinals* ordinals) {
  bool is_smaller = false;
  for (std::size_t chunk = (scenario_.*items).size(); chunk > 0; chunk /= 2) {
    std::size_t from = 0;
    while (from < (scenario_.*items).size()) {
      const std::size_t left = ((scenario_.*items).size() - from + chunk - 1) / chunk;
      const auto make = [&](std::uint64_t number) {
        Scenario smaller = scenario_;
        erase_range(smaller.*items, from + number * chunk, chunk);
        return ordinals != nullptr ? ordinals->renumbered(std::move(smaller)) : smaller;
      };
      const auto which = accept(left, make);
      if (!which) break;
      from += *which * chunk;
      is_smaller = true;
    }
  }
  return is_smaller;
}

// Tries to remove the steps and faults that are needed only to advance a counter to an ordinal.
bool RunMinimizer::remove_pinned_items() {
  if (scenario_.steps.size() + scenario_.faults.size() < 2 || runner_.is_over() ||
      size_of(scenario_) == scenario_.steps.size())
    return false;
  const Ordinals ordinals(scenario_, runner_.spec());
  const ShrinkResult before{scenario_, record_};
  bool has_ordinals = ordinals.has_overrides();
  for (const sim::PlannedFault& timed : ordinals.timed_faults()) {
    Scenario changed = scenario_;
    std::ranges::replace(changed.faults, timed.id, timed, &sim::PlannedFault::id);
    has_ordinals |= timed.at < sim::Time{changed.run_time} && accept({changed});
  }
  if (!has_ordinals) return false;
  runner_.set_cost_factor(ordinals.has_overrides() ? Ordinals::kRunsMax : 1);
  const bool has_fewer_steps = remove_items(&Scenario::steps, &ordinals);
  const bool is_smaller = remove_items(&Scenario::faults, &ordinals) || has_fewer_steps;
  runner_.set_cost_factor(1);
  if (is_smaller) return true;
  scenario_ = before.scenario;
  record_ = before.record;
  return false;
}

// Tries to reset each setting of the protocol to its default. If that makes a fault unnecessary,
// the default has a failure of its own, and the setting stays.
bool RunMinimizer::reset_settings() {
  bool is_simpler = false;
  for (const protocols::SettingSpec& setting : runner_.spec().settings) {
    Scenario reset = scenario_;
    if (std::exchange(reset.settings[setting.name], setting.default_value) ==
            setting.default_value ||
        !has_valid_settings(reset, runner_.spec()))
      continue;
    const std::optional<ShrinkResult> found = runner_.first({reset});
    if (!found) continue;
    std::vector<Scenario> smaller;
    for (const std::string& id : fault_ids(reset)) {
      smaller.push_back(without_faults(reset, [&](const auto& fault) { return fault.id == id; }));
    }
    if (runner_.first(smaller) || runner_.is_over()) continue;
    scenario_ = found->scenario;
    record_ = found->record;
    is_simpler = true;
  }
  return is_simpler;
}

// Tries to replace two faults by one that lasts from the earlier start to the end of the removed
// fault, or to the end of the run.
bool RunMinimizer::join_faults() {
  std::vector<Scenario> candidates;
  const std::vector<sim::PlannedFault>& faults = scenario_.faults;
  for (std::size_t kept = 0; kept < faults.size(); ++kept) {
    for (std::size_t gone = 0; gone < faults.size(); ++gone) {
      if (gone == kept || !faults[kept].at || !faults[gone].at) continue;
      for (const bool is_to_the_end : {false, true}) {
        Scenario& changed = candidates.emplace_back(scenario_);
        sim::PlannedFault& fault = changed.faults[kept];
        const sim::Time end = *faults[gone].at + faults[gone].lasts.value_or(sim::Duration{});
        fault.at = std::min(*fault.at, *faults[gone].at);
        if (is_to_the_end || !faults[gone].lasts) fault.lasts.reset();
        if (fault.lasts) fault.lasts = std::max(*fault.lasts, end - *fault.at);
        erase_range(changed.faults, gone, 1);
      }
    }
  }
  return accept(candidates);
}

// Tries to escape a local minimum by removing two faults at once and randomly retiming some of the
// others.
bool RunMinimizer::try_random_variations() {
  constexpr std::size_t kFaultsFew = 3;
  constexpr std::uint64_t kTries = 500;
  if (scenario_.faults.size() <= kFaultsFew) return false;
  const auto make = [&](std::uint64_t number) {
    sim::Decisions decisions(number);
    std::uint64_t asked = 0;
    const auto below = [&](std::uint64_t count) {
      return decisions.index(sim::Name("leap") / ++asked, count, [] { return ""; });
    };
    Scenario changed = scenario_;
    for (int gone = 0; gone < 2; ++gone) {
      erase_range(changed.faults, below(changed.faults.size()), 1);
    }
    for (sim::PlannedFault& fault : changed.faults) {
      if (fault.at && below(2) == 0) {
        const auto most = static_cast<std::uint64_t>(changed.run_time / kGrain);
        fault.at = sim::Time{} + below(most) * kGrain;
      }
      if (below(2) == 0) fault.lasts = (1 + below(50)) * kGrain;
    }
    return changed;
  };
  return accept(kTries, make).has_value();
}

bool RunMinimizer::simplify_scenario() {
  bool is_simpler = false;
  while (accept(simplifications(scenario_, runner_.spec()))) is_simpler = true;
  return is_simpler;
}

bool RunMinimizer::round_times() {
  bool is_rounder = false;
  for (std::size_t i = 0; i < time_value_count(scenario_); ++i) {
    is_rounder = accept(rounded(scenario_, i)) || is_rounder;
  }
  return is_rounder;
}

}  // namespace ordeal::tools
