#include "tools/analysis/shrink/run_minimizer.hpp"

#include <algorithm>

#include "tools/analysis/shrink/message_faults.hpp"
#include "tools/analysis/shrink/rounding.hpp"
#include "tools/analysis/shrink/simplify.hpp"

namespace ordeal::tools {
namespace {

// granularity of random fault times
constexpr sim::Duration kGrain = std::chrono::milliseconds(20);
constexpr Part kAllParts[] = {Part::faults, Part::steps, Part::overrides};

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

Scenario without(Scenario scenario, Part part, std::size_t first, std::size_t count) {
  if (part == Part::faults) erase_range(scenario.faults, first, count);
  if (part == Part::steps) erase_range(scenario.steps, first, count);
  if (part == Part::overrides) erase_range(scenario.overrides, first, count);
  return scenario;
}

}  // namespace

std::size_t size_of(const Scenario& scenario, Part part) {
  switch (part) {
    case Part::faults:
      return scenario.faults.size();
    case Part::steps:
      return scenario.steps.size();
    case Part::overrides:
      return scenario.overrides.size();
  }
  return 0;
}

std::size_t size_of(const Scenario& scenario) {
  std::size_t size = 0;
  for (const Part part : kAllParts) size += size_of(scenario, part);
  return size;
}

bool RunMinimizer::shrink() {
  if (scenario_.randomness == sim::Randomness::none) {
    drop_decision_kinds();
    remove_items(Part::overrides);
    replace_overrides_with_faults();
  }
  while (!runner_.is_over()) {
    bool is_smaller = false;
    for (const Part part : kAllParts) is_smaller = remove_items(part) || is_smaller;
    if (!is_smaller)
      is_smaller = join_faults() || try_random_variations() || simplify_scenario() || round_times();
    if (!is_smaller) return !runner_.is_over();
  }
  return false;
}

void RunMinimizer::remove_unnecessary_items() {
  const auto remove = [this](Part part) { return remove_items(part); };
  while (std::ranges::count_if(kAllParts, remove) > 0) continue;
}

// Replaces the scenario with the first of `count` candidates that reproduces the violation. Returns
// false if none does.
bool RunMinimizer::accept(std::uint64_t count, const CandidateRunner::Make& make,
                          std::uint64_t* which) {
  const auto found = runner_.first(count, make);
  if (!found) return false;
  scenario_ = make(found->number);
  record_ = found->record;
  // The record of a crash ends before the step that crashed, whose overrides thus look unused.
  if (!record_.crash) {
    for (const std::string& name : record_.unused_overrides) scenario_.overrides.erase(name);
  }
  if (which != nullptr) *which = found->number;
  return true;
}

bool RunMinimizer::accept(const std::vector<Scenario>& scenarios) {
  return accept(scenarios.size(), [&](std::uint64_t number) { return scenarios[number]; });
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
bool RunMinimizer::remove_items(Part part) {
  bool is_smaller = false;
  for (std::size_t chunk = size_of(scenario_, part); chunk > 0; chunk /= 2) {
    std::size_t from = 0;
    while (from < size_of(scenario_, part)) {
      const std::size_t left = (size_of(scenario_, part) - from + chunk - 1) / chunk;
      const std::size_t ways = part == Part::steps && !scenario_.overrides.empty() ? 2 : 1;
      const auto make = [&](std::uint64_t number) {
        Scenario smaller = without(scenario_, part, from + number / ways * chunk, chunk);
        if (number % ways == 1) count_down(smaller.overrides);
        return smaller;
      };
      std::uint64_t which = 0;
      if (!accept(left * ways, make, &which)) break;
      from += which / ways * chunk;
      is_smaller = true;
    }
  }
  return is_smaller;
}

// Tries to replace two faults by one that lasts from the earlier start to the end of the removed
// fault, or to the end of the run.
bool RunMinimizer::join_faults() {
  std::vector<Scenario> joined;
  const std::vector<sim::PlannedFault>& faults = scenario_.faults;
  for (std::size_t kept = 0; kept < faults.size(); ++kept) {
    for (std::size_t gone = 0; gone < faults.size(); ++gone) {
      if (gone == kept || !faults[kept].at || !faults[gone].at) continue;
      for (const bool is_to_the_end : {false, true}) {
        Scenario& changed = joined.emplace_back(scenario_);
        sim::PlannedFault& fault = changed.faults[kept];
        const sim::Time end = *faults[gone].at + faults[gone].lasts.value_or(sim::Duration{});
        fault.at = std::min(*fault.at, *faults[gone].at);
        if (is_to_the_end || !faults[gone].lasts) fault.lasts.reset();
        if (fault.lasts) fault.lasts = std::max(*fault.lasts, end - *fault.at);
        erase_range(changed.faults, gone, 1);
      }
    }
  }
  return accept(joined);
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
  return accept(kTries, make);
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
