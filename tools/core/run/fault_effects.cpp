#include "tools/core/run/fault_effects.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/registry.hpp"

namespace ordeal::tools {
namespace {

struct OutcomeSpec {
  std::string_view name;
  std::string_view reason;
};

// In the order of FaultOutcome.
constexpr std::array kOutcomes = {
    OutcomeSpec{"not_drawn", "it was never drawn; run longer, run more seeds, or shorten `every`"},
    OutcomeSpec{"after_the_end",
                "the run ended before it was due; start it earlier, or raise `time.run`"},
    OutcomeSpec{"disabled", ""},
    OutcomeSpec{"too_few_nodes",
                "there are too few nodes: a cut needs two in the cluster, and a ring three "
                "possible targets; add nodes, or list more in `among`"},
    OutcomeSpec{"no_minority",
                "with one or two nodes, `max_down: minority` (the default) allows none to be down "
                "or cut off (each kind of machine counts separately, as does an `among` with "
                "clients or with three or more nodes); set `max_down: all`, or add nodes"},
    OutcomeSpec{"too_many_down",
                "other faults had already taken down as many nodes as `max_down` allows"},
    OutcomeSpec{"trigger_not_fired",
                "its trigger never fired; check that the settings and the workload lead to it"},
    OutcomeSpec{"no_target",
                "it found no target: no node had the role or the file at that time, or the node "
                "was already down, paused or slow"},
    OutcomeSpec{"no_matching_message", "no matching message arrived while it was active"},
    OutcomeSpec{"no_traffic",
                "it hit no message: none was sent on its links while it was active, or none was "
                "selected"},
    OutcomeSpec{"no_event", "the node had no event to handle while it was active"},
    OutcomeSpec{"no_work",
                "the node began no modeled work while it was active; if its protocol has no "
                "service times, use `slow_node`"},
    OutcomeSpec{"no_misbehavior",
                "the node never misbehaved: it had no occasion to, or the protocol does not model "
                "this behavior for its kind of node"},
    OutcomeSpec{"command_failed", "the command did not succeed; see the node's log"},
    OutcomeSpec{"no_sync",
                "the node did not sync the file while it was active; check the file name and the "
                "duration"},
    OutcomeSpec{"file_not_read",
                "the node never read the file again; most protocols do so only after a restart"},
    OutcomeSpec{"clock_not_read", "the node never read its wall clock after the step"},
    OutcomeSpec{"took_effect", ""},
};
static_assert(kOutcomes.size() == static_cast<std::size_t>(FaultOutcome::took_effect) + 1);

const OutcomeSpec& spec_of(FaultOutcome outcome) {
  return kOutcomes[static_cast<std::size_t>(outcome)];
}

FaultOutcome outcome_of(sim::IdleReason reason) {
  switch (reason) {
    case sim::IdleReason::no_traffic:
      return FaultOutcome::no_traffic;
    case sim::IdleReason::no_matching_message:
      return FaultOutcome::no_matching_message;
    case sim::IdleReason::no_event:
      return FaultOutcome::no_event;
    case sim::IdleReason::no_work:
      return FaultOutcome::no_work;
    case sim::IdleReason::no_misbehavior:
      return FaultOutcome::no_misbehavior;
    case sim::IdleReason::command_failed:
      return FaultOutcome::command_failed;
    case sim::IdleReason::no_sync:
      return FaultOutcome::no_sync;
    case sim::IdleReason::file_not_read:
      return FaultOutcome::file_not_read;
    case sim::IdleReason::clock_not_read:
      return FaultOutcome::clock_not_read;
  }
  return FaultOutcome::no_traffic;
}

FaultOutcome outcome_of(const sim::FaultRecord& record) {
  if (record.has_acted) return FaultOutcome::took_effect;
  if (!record.affected_any_node) return FaultOutcome::no_target;
  const sim::FaultSpec* spec = sim::find_fault(record.kind);
  return spec != nullptr ? outcome_of(spec->idle_reason) : FaultOutcome::no_traffic;
}

FaultOutcome outcome_of(sim::SkippedFault::Reason reason) {
  using enum sim::SkippedFault::Reason;
  return reason == too_few_nodes ? FaultOutcome::too_few_nodes
         : reason == no_minority ? FaultOutcome::no_minority
                                 : FaultOutcome::too_many_down;
}

// Returns the outcome of a planned fault that has no record.
FaultOutcome outcome_if_not_begun(const Scenario& scenario, const sim::FaultDriver& driver,
                                  const sim::PlannedFault& planned, sim::Time ended) {
  if (driver.was_disabled(planned.id)) return FaultOutcome::disabled;
  const bool is_late =
      planned.at && *planned.at >= std::min(ended, sim::Time{} + scenario.run_time);
  return planned.trigger && !is_late ? FaultOutcome::trigger_not_fired
                                     : FaultOutcome::after_the_end;
}

// Returns the requested faults, each with the outcome that it has if nothing is planned for it.
std::vector<FaultEffect> requested_faults(const Scenario& scenario) {
  std::vector<FaultEffect> effects;
  const auto add = [&](const sim::PlannedFault& planned) {
    effects.push_back({planned.id, planned.fault->kind(), FaultOutcome::after_the_end});
  };
  std::ranges::for_each(scenario.faults, add);
  for (const Step& step : scenario.steps) {
    if (step.kind == StepKind::fault) add(step.fault);
  }
  for (const sim::RandomFaults& generator : scenario.random_faults) {
    const bool is_late = generator.first.value_or(generator.every_min) >= scenario.run_time;
    const auto outcome = is_late ? FaultOutcome::after_the_end : FaultOutcome::not_drawn;
    for (const std::string& kind : generator.kinds)
      effects.push_back({generator.id, kind, outcome});
  }
  if (const auto& each = scenario.each_fault) {
    for (const std::string& kind : each->kinds) effects.push_back({each->id, kind});
  }
  return effects;
}

// Returns "stall: n1, file: wal".
std::string flow_text(const sim::FaultFields& fields) {
  std::string text;
  for (const auto& [key, value] : fields) text += (text.empty() ? "" : ", ") + key + ": " + value;
  return text;
}

std::string flow_text(const sim::PlannedFault& planned) {
  const std::string fault = flow_text(planned.fault->fields());
  if (!planned.trigger) return fault;
  return "at: {" + flow_text(sim::trigger_fields(*planned.trigger)) + "}, " + fault;
}

// Returns the location and the text of a request. `kinds` selects among the kinds of a generator.
std::string request_text(const Scenario& scenario, const std::string& id,
                         const std::vector<std::string>& kinds) {
  for (const Step& step : scenario.steps) {
    if (step.kind != StepKind::fault || step.fault.id != id) continue;
    return step.location.text() + ": {" + flow_text(step.fault) + '}';
  }
  const auto planned = std::ranges::find(scenario.faults, id, &sim::PlannedFault::id);
  const auto generator = std::ranges::find(scenario.random_faults, id, &sim::RandomFaults::id);
  const std::string text = planned != scenario.faults.end() ? flow_text(*planned)
                           : generator == scenario.random_faults.end()
                               ? "each: " + sim::names_text(kinds)
                           : generator->repeated ? flow_text(generator->repeated->fields())
                                                 : "random: " + sim::names_text(kinds);
  return scenario.location.file + ": fault " + id + " {" + text + '}';
}

}  // namespace

std::string_view outcome_name(FaultOutcome outcome) { return spec_of(outcome).name; }

std::vector<FaultEffect> fault_effects(const Scenario& scenario, const sim::FaultDriver& driver,
                                       std::span<const sim::SkippedFault> skipped,
                                       sim::Time ended) {
  std::vector<FaultEffect> effects = requested_faults(scenario);
  std::map<std::pair<std::string, std::string>, FaultEffect*> by_id_and_kind;
  for (FaultEffect& effect : effects) by_id_and_kind[{effect.id, effect.kind}] = &effect;
  const auto add = [&](const std::string& id, const std::string& kind, FaultOutcome outcome) {
    const auto found = by_id_and_kind.find({id, kind});
    if (found == by_id_and_kind.end()) return false;
    found->second->outcome = std::max(found->second->outcome, outcome);
    if (outcome == FaultOutcome::took_effect) ++found->second->count;
    return true;
  };
  for (const sim::SkippedFault& fault : skipped) {
    add(fault.generator, fault.kind, outcome_of(fault.reason));
  }
  const auto add_planned = [&](const auto& fault, const std::string& kind, FaultOutcome outcome) {
    if (add(fault.id, kind, outcome)) return;
    // The generator 3 calls its faults 3/1, 3/2, and so on.
    add(fault.id.substr(0, fault.id.rfind('/')), fault.drawn_as.empty() ? kind : fault.drawn_as,
        outcome);
  };
  for (const sim::FaultRecord& record : driver.records()) {
    add_planned(record, record.kind, outcome_of(record));
  }
  for (const sim::PlannedFault* planned : driver.not_begun()) {
    add_planned(*planned, planned->fault->kind(),
                outcome_if_not_begun(scenario, driver, *planned, ended));
  }
  return effects;
}

void merge_effects(const std::vector<FaultEffect>& run, std::vector<FaultEffect>& total) {
  if (total.empty()) {
    total = run;
    return;
  }
  for (std::size_t i = 0; i < run.size() && i < total.size(); ++i) {
    total[i].outcome = std::max(total[i].outcome, run[i].outcome);
    total[i].count += run[i].count;
  }
}

std::vector<std::string> describe_ineffective(const Scenario& scenario,
                                              const std::vector<FaultEffect>& effects) {
  std::vector<std::string> sentences;
  std::set<std::pair<std::string, FaultOutcome>> described;
  for (const FaultEffect& effect : effects) {
    const std::string_view reason = spec_of(effect.outcome).reason;
    if (reason.empty() || !described.emplace(effect.id, effect.outcome).second) continue;
    std::vector<std::string> kinds;
    for (const FaultEffect& other : effects) {
      if (other.outcome == effect.outcome && other.id == effect.id) kinds.push_back(other.kind);
    }
    sentences.push_back(request_text(scenario, effect.id, kinds) +
                        " had no effect: " + std::string(reason));
  }
  return sentences;
}

std::vector<protocols::Warning> no_effect_warnings(const Scenario& scenario,
                                                   std::vector<FaultEffect> effects,
                                                   bool has_failed) {
  std::set<std::string> working;
  for (const FaultEffect& effect : effects) {
    if (effect.count > 0 || effect.outcome == FaultOutcome::disabled) working.insert(effect.id);
  }
  std::erase_if(effects, [&](const FaultEffect& effect) {
    using enum FaultOutcome;
    if (has_failed) return effect.outcome != no_matching_message;
    const bool is_impossible = effect.outcome == too_few_nodes || effect.outcome == no_minority;
    return working.contains(effect.id) && !is_impossible;
  });
  std::vector<protocols::Warning> warnings;
  for (std::string& sentence : describe_ineffective(scenario, effects))
    warnings.push_back({std::string(kNoEffectCode), std::move(sentence)});
  return warnings;
}

}  // namespace ordeal::tools
