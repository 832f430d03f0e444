#include "tools/analysis/shrink/rounding.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

using Span = sim::Duration;

// The directions in which a value may be rounded.
enum class Way : std::uint8_t { both, down, down_a_little };

// Calls `look` with each time value of the scenario. `look` may modify the value.
template <class Look>
void for_each_time_value(Scenario& scenario, const Look& look) {
  const auto look_at = [&](sim::Time& time) {
    Span since = time.time_since_epoch();
    look(since, Way::both);
    time = sim::Time{} + since;
  };
  look(scenario.run_time, Way::down);
  // A range keeps its upper bound, and a fixed recovery time stays fixed.
  const bool is_recovery_fixed = scenario.recovery_time_max <= scenario.recovery_time;
  look(scenario.recovery_time, Way::down);
  if (is_recovery_fixed) scenario.recovery_time_max = scenario.recovery_time;
  for (sim::PlannedFault& fault : scenario.faults) {
    if (fault.at) look_at(*fault.at);
    if (fault.lasts) look(*fault.lasts, Way::both);
  }
  for (Step& step : scenario.steps) {
    if (step.at) look_at(*step.at);
  }
  for (auto& [name, value] : scenario.overrides) {
    Span span{};
    if (!sim::parse_duration(value, span)) continue;
    look(span, Way::down_a_little);
    value = sim::duration_text(span);
  }
}

// Returns `span` rounded to ever finer units (10 s, 5 s, 1 s, 500 ms, ...), stopping at the first
// unit that divides it exactly.
std::vector<Span> rounder_than(Span span, Way way) {
  std::vector<Span> values;
  const Span coarsest = way == Way::down_a_little ? Span(std::chrono::milliseconds(10))
                                                  : Span(std::chrono::seconds(10));
  for (Span power = coarsest; power >= std::chrono::microseconds(100); power /= 10) {
    for (const int part : {1, 2}) {
      const Span unit = power / part;
      if (span % unit == Span{}) return values;
      const Span down = span / unit * unit;
      if (down > Span{}) values.push_back(down);
      if (way == Way::both) values.push_back(down + unit);
    }
  }
  return values;
}

}  // namespace

bool is_in_order(const Scenario& scenario) {
  const auto is_late = [&](const auto& item) {
    return item.at && *item.at >= sim::Time{} + scenario.run_time;
  };
  return std::ranges::is_sorted(scenario.steps, {}, &Step::at) &&
         std::ranges::none_of(scenario.steps, is_late) &&
         std::ranges::none_of(scenario.faults, is_late);
}

std::size_t time_value_count(const Scenario& scenario) {
  std::size_t count = 0;
  Scenario copy = scenario;
  for_each_time_value(copy, [&](Span&, Way) { ++count; });
  return count;
}

std::vector<Scenario> rounded(const Scenario& scenario, std::size_t which) {
  std::vector<Span> values;
  const auto each = [which](Scenario& changed, const auto& act) {
    std::size_t position = 0;
    for_each_time_value(changed, [&](Span& span, Way way) {
      if (position++ == which) act(span, way);
    });
  };
  Scenario copy = scenario;
  each(copy, [&](Span& span, Way way) { values = rounder_than(span, way); });
  std::vector<Scenario> scenarios;
  for (const Span value : values) {
    Scenario& changed = scenarios.emplace_back(scenario);
    each(changed, [&](Span& span, Way) { span = value; });
    if (!is_in_order(changed)) scenarios.pop_back();
  }
  return scenarios;
}

}  // namespace ordeal::tools
