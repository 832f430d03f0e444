#include "tools/analysis/shrink/fault_events.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/core/qualified_name.hpp"
#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/sweep/fault_attribution.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {
namespace {

std::optional<sim::Trigger> trigger_at(const Scenario& scenario, const sim::TraceEvent& event) {
  using Kind = sim::Trigger::Kind;
  if (event.node.value >= scenario.nodes.size()) return std::nullopt;
  const auto named = [&](Kind kind, std::string_view name, const std::vector<std::string>& known) {
    const bool is_known = known.empty() || scenario.server_traits().is_traced ||
                          std::ranges::contains(known, sim::unqualified(name));
    const sim::Trigger trigger{kind, std::string(name), scenario.nodes[event.node.value]};
    return is_known ? std::optional(trigger) : std::nullopt;
  };
  const auto& vocabulary = scenario.backend->spec().vocabulary;
  if (event.kind == sim::EventKind::failpoint)
    return named(Kind::failpoint, event.label, vocabulary.failpoints);
  if (event.kind == sim::EventKind::role && vocabulary.roles)
    return named(Kind::role, event.label, *vocabulary.roles);
  const bool is_sent = event.kind == sim::EventKind::send;
  if ((!is_sent && event.kind != sim::EventKind::deliver) || event.node == event.peer)
    return std::nullopt;
  return named(is_sent ? Kind::sent : Kind::delivered,
               scenario.server_traits().has_transport_events ? "all" : event.payload.type().name,
               vocabulary.messages);
}

// Returns the events of the victims of `fault` between `since` and its start, with one list for
// each trigger.
std::vector<std::vector<const TriggerEvent*>> events_before(const ObservedRun& run,
                                                            const sim::FaultRecord& fault,
                                                            sim::Time since,
                                                            bool has_log_lines = false) {
  std::vector<std::vector<const TriggerEvent*>> lists;
  std::map<std::tuple<sim::Trigger::Kind, std::string, std::string>, std::size_t> positions;
  const std::vector<sim::NodeId>& victims = fault.victims.nodes;
  for (auto event = std::ranges::upper_bound(run.events, since, {}, &TriggerEvent::time);
       event != run.events.end() && event->index < fault.began_event; ++event) {
    if (event->is_log_line && !has_log_lines) continue;
    if (!victims.empty() && !std::ranges::contains(victims, event->node)) continue;
    const auto& [kind, name, node, count] = event->trigger;
    const auto [position, is_new] = positions.try_emplace({kind, name, node}, lists.size());
    if (is_new) lists.emplace_back();
    lists[position->second].push_back(&*event);
  }
  return lists;
}

// Returns the triggers to try for a fault. Failpoints and roles come first, because more edits
// change the number of messages. The hundredth heartbeat is no more stable than a time.
std::vector<sim::Trigger> triggers_before(const ObservedRun& run, const std::string& id) {
  constexpr std::size_t kTriggersMax = 4;
  constexpr std::size_t kMessagesMax = 16;
  const auto fault = std::ranges::find(run.result.faults, id, &sim::FaultRecord::id);
  if (fault == run.result.faults.end()) return {};
  auto lists = events_before(run, *fault, sim::Time{run.result.setup_time} - sim::Duration{1});
  const auto is_message = [](const sim::Trigger& trigger) {
    return trigger.kind == sim::Trigger::Kind::sent ||
           trigger.kind == sim::Trigger::Kind::delivered;
  };
  std::ranges::sort(lists, std::greater(), [](const auto& list) { return list.back()->index; });
  std::vector<sim::Trigger> triggers;
  for (const auto& list : lists) {
    if (is_message(list.back()->trigger) && list.size() > kMessagesMax) continue;
    triggers.emplace_back(list.back()->trigger).count = list.size();
    if (triggers.size() == kTriggersMax) break;
  }
  std::ranges::stable_sort(triggers, {}, is_message);
  return triggers;
}

// Returns 1 us to 16 ms. Each doubling is equally likely.
sim::Duration short_delay(std::uint64_t bits) {
  const std::uint64_t least_ns = std::uint64_t{1'000} << bits % 14;
  return sim::Duration(static_cast<std::int64_t>(least_ns + bits / 14 % least_ns));
}

}  // namespace

RunResult run_and_confirm(const Scenario& scenario, RunOptions options) {
  options.seed = scenario.seeds.first;
  RunResult result = run_first_seed(scenario, scenario.backend->spec(), options);
  confirm_known_failures(scenario, scenario.backend->spec(), options, result);
  result.replaced_failures.clear();  // They must not count as recurrences.
  return result;
}

ObservedRun observe_first_seed(const Scenario& scenario, RunOptions options) {
  constexpr std::size_t kObservedMax = 1'000'000;
  ObservedRun run;
  options.list_decisions = true;
  options.on_event = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
    if (run.events.size() == kObservedMax) return;
    if (auto trigger = trigger_at(scenario, event))
      run.events.push_back({*std::move(trigger), event.node, event.time, index});
    if (event.payload && event.payload.holds<Log>() && event.node.value < scenario.nodes.size()) {
      const sim::Trigger line{.name = log_pattern_of(event.payload.get<Log>().line),
                              .node = scenario.nodes[event.node.value]};
      run.events.push_back({line, event.node, event.time, index, true});
    }
  };
  run.result = run_and_confirm(scenario, options);
  return run;
}

Scenario tie_faults_to_events(Scenario scenario,
                              const std::function<bool(const RunResult&)>& still_fails) {
  constexpr std::size_t kTiedFaultsMax = 8;  // A run with more has not been shrunk.
  if (scenario.faults.empty() && scenario.random_faults.empty()) return scenario;
  ObservedRun run = observe_first_seed(scenario);
  if (run.result.faults.size() > kTiedFaultsMax) return scenario;
  const auto accept = [&](const Scenario& candidate) {
    ObservedRun other = observe_first_seed(candidate);
    if (!still_fails(other.result)) return false;
    scenario = candidate;
    run = std::move(other);
    return true;
  };
  if (!scenario.random_faults.empty()) accept(with_effective_faults(scenario, run.result));
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    if (scenario.faults[i].trigger) continue;
    for (const sim::Trigger& trigger : triggers_before(run, scenario.faults[i].id)) {
      Scenario tied = scenario;
      tied.faults[i].trigger = trigger;
      tied.faults[i].at.reset();
      if (accept(tied)) break;
    }
  }
  return scenario;
}

std::optional<Scenario> move_faults_to_events(const Scenario& scenario, const ObservedRun& run,
                                              std::uint64_t seed, bool is_delayed) {
  Scenario moved = with_effective_faults(scenario, run.result);
  const auto choose = [&](const auto& items) -> const auto& {
    return items[(seed = sim::mix(seed + 1)) % items.size()];
  };
  const sim::Duration setup = run.result.setup_time;
  sim::Time calm_since{scenario.branch.at ? setup : std::max(setup, run.result.branch_time)};
  bool has_moved = false;
  for (const sim::FaultRecord& record : run.result.faults) {
    const auto lists = events_before(run, record, calm_since, is_delayed);
    calm_since = std::max(calm_since, record.ended.value_or(record.began));
    const auto fault = std::ranges::find(moved.faults, record.id, &sim::PlannedFault::id);
    if (fault == moved.faults.end() || fault->trigger || lists.empty()) continue;
    const TriggerEvent& event = *choose(choose(lists));
    if (is_delayed) {
      fault->at = std::min(event.time + short_delay(sim::mix(~seed)), record.began) - setup;
    } else {
      fault->trigger = event.trigger;
      fault->at = event.time - setup;
      fault->trigger_timeout = std::max(record.began - event.time, sim::Duration{1});
    }
    has_moved = true;
  }
  return has_moved ? std::optional(std::move(moved)) : std::nullopt;
}

bool follows_triggers(const Scenario& run, const Scenario& triggered) {
  const ObservedRun observed = observe_first_seed(run);
  return std::ranges::all_of(observed.result.faults, [&](const sim::FaultRecord& record) {
    const auto planned = std::ranges::find(triggered.faults, record.id, &sim::PlannedFault::id);
    if (planned == triggered.faults.end() || !planned->trigger) return true;
    const sim::Trigger& wanted = *planned->trigger;
    const sim::Time armed = planned->at.value_or(sim::Time{}) + observed.result.setup_time;
    const auto is_wanted = [&](const TriggerEvent& event) {
      return event.time >= armed && (wanted.node.empty() || event.trigger.node == wanted.node) &&
             event.index < record.began_event && !event.is_log_line &&
             event.trigger.kind == wanted.kind &&
             (wanted.name == "all" || sim::matches_name(wanted.name, event.trigger.name));
    };
    return std::cmp_greater_equal(std::ranges::count_if(observed.events, is_wanted), wanted.count);
  });
}

}  // namespace ordeal::tools
