#include "tools/core/sweep/fault_attribution.hpp"

#include <algorithm>
#include <map>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using FaultIds = std::set<std::string>;

// A run may end at its failure, so each repetition can reveal further faults.
constexpr int kRepetitionsMax = 3;

class Attributor {
 public:
  Attributor(const Reproducer& reproducer, const RunRecord& original)
      : reproducer_(reproducer), original_(original) {}

  std::vector<FaultAttribution> attribute() {
    std::vector<FaultAttribution> attributions;
    std::vector<std::string> dispensable;
    for (const RunRecord::FaultSummary& fault : original_.faults) {
      const Recurrence outcome = without({fault.id});
      const bool recurs = outcome == Recurrence::same_failure;
      attributions.push_back({fault.id, recurs ? FaultNeed::not_needed
                                        : outcome == Recurrence::no_failure
                                            ? FaultNeed::needed
                                            : FaultNeed::undecided});
      if (recurs && precedes_failure(fault, original_)) dispensable.push_back(fault.id);
    }
    const FaultIds alternatives = alternatives_among(std::move(dispensable));
    for (FaultAttribution& each : attributions) {
      if (alternatives.contains(each.id)) each.need = FaultNeed::alternative;
    }
    return attributions;
  }

 private:
  bool precedes_failure(const RunRecord::FaultSummary& fault, const RunRecord& record) const {
    return sim::Time{sim::Duration(fault.began_ns)} <= failure_time(record, original_.key);
  }

  // Each round removes as many faults as it can, beginning with those that earlier rounds had to
  // keep. The faults that it must keep in their place are alternatives too.
  FaultIds alternatives_among(std::vector<std::string> ids) {
    FaultIds found;
    if (ids.size() < 2 || without({ids.begin(), ids.end()}) == Recurrence::same_failure)
      return found;
    for (std::size_t before = SIZE_MAX; found.size() != before && found.size() != ids.size();) {
      before = found.size();
      std::stable_partition(ids.begin(), ids.end(), [&](auto& id) { return found.contains(id); });
      FaultIds removed;
      for (const std::string& id : ids) {
        removed.insert(id);
        if (without(removed) != Recurrence::same_failure) found.insert(removed.extract(id));
      }
    }
    return found;
  }

  Recurrence without(const FaultIds& ids) {
    const auto [entry, is_new] = outcomes_.try_emplace(ids);
    if (is_new) entry->second = run_unaided({ids});
    return entry->second;
  }

  // The failure must recur without the help of faults that came after the original one. A triggered
  // fault that has merely been delayed is not among them.
  Recurrence run_unaided(Variation variation) const {
    for (int attempt = 0; attempt < kRepetitionsMax; ++attempt) {
      const auto [recurrence, other] = reproducer_.run(variation);
      if (recurrence != Recurrence::same_failure) return recurrence;
      bool is_aided = false;
      for (const RunRecord::FaultSummary& fault : other.faults) {
        const auto same =
            std::ranges::find(original_.faults, fault.id, &RunRecord::FaultSummary::id);
        if (precedes_failure(same == original_.faults.end() ? fault : *same, original_)) continue;
        is_aided |= precedes_failure(fault, other);
        variation.disabled_faults.insert(fault.id);
      }
      if (!is_aided) return recurrence;
    }
    return Recurrence::no_failure;
  }

  const Reproducer& reproducer_;
  const RunRecord& original_;
  std::map<FaultIds, Recurrence> outcomes_;
};

void warn_of_new_failures(const RunRecord& original, const RunRecord& control,
                          const std::set<std::string>& kinds, RunResult& result) {
  for (const RunFailure& other : control.failures) {
    if (other.is_known || original.has(other.key)) continue;
    result.warnings.push_back({"", "the run without " + joined(kinds, ", ") +
                                       " has another failure, " + other.key.located_name() +
                                       "; remove those faults from the scenario to see it"});
  }
}

// Repeats the control run with the outputs of `options`. Returns true if it has replaced `result`.
bool adopt_control_run(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       RunOptions options, const Variation& variation,
                       const std::set<std::string>& kinds, RunResult& result) {
  const ProbeScope probes;
  options.on_event = nullptr;
  for (const auto& [name, value] : variation.all_overrides()) options.overrides[name] = value;
  RunResult control = run_guarded(scenario, spec, options, true);
  if (!has_new_failure(control) || Watchdog::interrupted()) return false;
  confirm_known_failures(scenario, spec, options, control);
  ChoiceResult& choices = control.choices;
  choices.control_overrides = Variation{variation.disabled_faults}.all_overrides();
  choices.added_overrides.merge(variation.all_overrides());
  std::erase_if(choices.unused_overrides,
                [&](const std::string& name) { return choices.added_overrides.contains(name); });
  replace_by_control_run(result, std::move(control), kinds);
  return true;
}

}  // namespace

std::vector<FaultAttribution> blame_faults(const Reproducer& reproducer,
                                           const RunRecord& original) {
  if (!is_shrinkable(original) || original.key.code == kStallCode) return {};
  return Attributor(reproducer, original).attribute();
}

void add_attributions(const std::vector<FaultAttribution>& attributions, RunRecord& record) {
  for (std::size_t i = 0; i < attributions.size(); ++i) {
    const FaultNeed need = attributions[i].need;
    record.faults[i].is_alternative = need == FaultNeed::alternative;
    if (need == FaultNeed::needed || need == FaultNeed::not_needed)
      record.faults[i].needed = need == FaultNeed::needed;
  }
}

Recurrence run_without_kinds(const Reproducer& reproducer, const RunRecord& original,
                             const std::set<std::string>& kinds, Variation& variation) {
  const auto disable_those_of = [&](const RunRecord& record) {
    bool has_any = false;
    for (const RunRecord::FaultSummary& fault : record.faults) {
      if (!kinds.contains(fault.kind)) continue;
      variation.disabled_faults.insert(fault.id);
      has_any = true;
    }
    return has_any;
  };
  disable_those_of(original);
  for (int attempt = 0; attempt < kRepetitionsMax; ++attempt) {
    const auto [recurrence, other] = reproducer.run(variation);
    if (recurrence != Recurrence::same_failure || !disable_those_of(other)) return recurrence;
  }
  return Recurrence::no_failure;  // It recurred only with further faults of these kinds.
}

void confirm_known_failures(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                            const RunOptions& options, RunResult& result) {
  if (scenario.known_failures.empty()) return;
  for (const RunFailure& failure : result.failures()) {
    const auto kinds = kinds_to_confirm(scenario, failure.key, effective_kinds(result.faults));
    if (kinds.empty()) continue;
    const RunRecord record = record_of(scenario, result);
    Variation variation{.overrides = result.choices.added_overrides};
    const Reproducer reproducer(scenario, spec, record, options.overrides, failure.key);
    RunRecord control;
    const Reproducer observed([&](const Variation& each) {
      const ProbeScope probes;  // A crash of the control run is not one of the seed.
      Reproduction reproduction = reproducer.run(each);
      control = reproduction.record;
      return reproduction;
    });
    const Recurrence outcome = run_without_kinds(observed, record, kinds, variation);
    if (!has_new_failure(result) && !std::ranges::all_of(control.failures, &RunFailure::is_known) &&
        adopt_control_run(scenario, spec, options, variation, kinds, result))
      return;
    warn_of_new_failures(record, control, kinds, result);
    if (outcome == Recurrence::undecided) {
      add_inconclusive_reason(kPartlyCheckedCode, unconfirmed_text(failure.key, kinds), result);
    }
    if (outcome != Recurrence::same_failure) continue;
    set_known(failure.key, false, result);
    settle_verdict(scenario, result);
    result.warnings.push_back({"", refuted_text(failure.key, kinds)});
  }
}

}  // namespace ordeal::tools
