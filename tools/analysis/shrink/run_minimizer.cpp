#include "tools/analysis/shrink/run_minimizer.hpp"

#include <algorithm>
#include <type_traits>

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

// Decrements the message number in each message override, to compensate for the removal of an
// earlier operation.
void count_down(sim::Overrides& overrides) {
  sim::Overrides renamed;
  for (const auto& [name, value] : overrides) {
    const std::string message = message_prefix(name);
    const std::size_t digits = message.rfind('/') + 1;
    const std::uint64_t number = message.empty() ? 0 : std::stoull(message.substr(digits));
    const std::string earlier =
        number < 2
            ? name
            : message.substr(0, digits) + std::to_string(number - 1) + name.substr(message.size());
    renamed.emplace(earlier, value);
  }
  overrides = std::move(renamed);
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
    const bool is_smaller = remove_any_items() || join_faults() || try_random_variations() ||
                            simplify_scenario() || round_times();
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
  // The record of a crash ends before the step that crashed, whose overrides thus look unused.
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
// removed.
template <class List>
bool RunMinimizer::remove_items(List Scenario::*items) {
  constexpr bool kAreSteps = std::is_same_v<List, std::vector<Step>>;
  bool is_smaller = false;
  for (std::size_t chunk = (scenario_.*items).size(); chunk > 0; chunk /= 2) {
    std::size_t from = 0;
    while (from < (scenario_.*items).size()) {
      const std::size_t left = ((scenario_.*items).size() - from + chunk - 1) / chunk;
      const std::size_t ways = kAreSteps && !scenario_.overrides.empty() ? 2 : 1;
      const auto make = [&](std::uint64_t number) {
        Scenario smaller = scenario_;
        erase_range(smaller.*items, from + number / ways * chunk, chunk);
        if (number % ways == 1) count_down(smaller.overrides);
        return smaller;
      };
      const auto which = accept(left * ways, make);
      if (!which) break;
      from += *which / ways * chunk;
      is_smaller = true;
    }
  }
  return is_smaller;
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
