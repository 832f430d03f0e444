#include "tools/analysis/shrink/server_shrink.hpp"

#include <algorithm>

#include "sim/process/host.hpp"
#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/operation_scripts.hpp"
#include "tools/analysis/shrink/rounding.hpp"
#include "tools/analysis/shrink/run_minimizer.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {
namespace {

// More thread pauses than this are still those that were drawn at random.
constexpr std::size_t kFewPauses = 8;
constexpr std::size_t kStepsMax = 40;
// The progress at which the budgets for faults and for operations are used up.
constexpr std::uint64_t kFaultsEndPercent = 40, kOperationsEndPercent = 90;

RunResult listing_run(const Scenario& run, const protocols::ProtocolSpec& spec) {
  return run_first_seed(run, spec, {.list_decisions = true, .part = RunPart::trace});
}

std::vector<std::string> inputs_of(const RunResult& listing) {
  const std::string infix = "/random/" + std::string(sim::process::kSdkRandom.text) + '/';
  std::vector<std::string> names;
  for (const sim::DecisionRecord& decision : listing.choices.decisions) {
    if (decision.name.contains(infix)) names.push_back(decision.name);
  }
  return names;
}

// Returns `run` with the faults and the thread pauses that occurred in place of random ones.
Scenario with_explicit_faults(Scenario run, const protocols::ProtocolSpec& spec) {
  const bool has_pauses = draws_thread_pauses(run);
  if (run.random_faults.empty() && !run.each_fault && !has_pauses) return run;
  const RunResult result = listing_run(run, spec);
  if (has_pauses) {
    run.has_random_thread_pauses = false;
    run.thread_pauses = result.choices.thread_pauses;
    std::erase_if(run.overrides, [](const auto& entry) {
      return entry.first.starts_with("thread_pauses/") || entry.first.contains("/thread_pause/");
    });
  }
  return run.random_faults.empty() && !run.each_fault ? run : with_effective_faults(run, result);
}

// Exchanges two nodes in the targets and triggers of `faults`. Returns false if they name neither.
bool swap_nodes(std::vector<sim::PlannedFault>& faults, const std::string& a,
                const std::string& b) {
  bool is_changed = false;
  const auto swap = [&](std::string& node) {
    if (node != a && node != b) return;
    node = node == a ? b : a;
    is_changed = true;
  };
  for (sim::PlannedFault& planned : faults) {
    if (planned.trigger) swap(planned.trigger->node);
    planned.fault = planned.fault->retargeted([&](sim::Target& target) {
      if (target.kind == sim::Target::Kind::node) swap(target.name);
    });
  }
  return is_changed;
}

// Returns the variations of a scenario in whose faults two nodes of a group change places.
std::vector<Scenario> with_other_targets(const Scenario& scenario) {
  std::vector<Scenario> variations;
  for (const std::vector<std::string>& nodes : scenario.backend->interchangeable_nodes()) {
    for (auto a = nodes.begin(); a != nodes.end(); ++a) {
      for (auto b = a + 1; b != nodes.end(); ++b) {
        if (!swap_nodes(variations.emplace_back(scenario).faults, *a, *b)) variations.pop_back();
      }
    }
  }
  return variations;
}

// Returns `scenario` with a fault phase that ends `slack` after its last fault or step, and without
// the thread pauses after that. Returns nullopt if that phase would not be shorter.
std::optional<Scenario> ending_after_faults(Scenario scenario, sim::Duration slack) {
  const sim::Duration none{};
  sim::Duration end = scenario.branch.at.value_or(none);
  for (const sim::PlannedFault& fault : scenario.faults) {
    if (!fault.at || (fault.trigger && !fault.trigger_timeout)) return std::nullopt;
    end = std::max(end, fault.at->time_since_epoch() + fault.trigger_timeout.value_or(none) +
                            fault.lasts.value_or(none));
  }
  for (const sim::process::ThreadPause& pause : scenario.thread_pauses) {
    if (scenario.faults.empty() || scenario.thread_pauses.size() <= kFewPauses)
      end = std::max(end, pause.at + pause.length);
  }
  for (const Step& step : scenario.steps) {
    if (!step.at || step.kind != StepKind::begin) return std::nullopt;
    end = std::max(end, step.at->time_since_epoch());
  }
  end = std::chrono::ceil<std::chrono::seconds>(end) + slack;
  if (end >= scenario.run_time) return std::nullopt;
  scenario.run_time = end;
  std::erase_if(scenario.thread_pauses, [&](const auto& pause) { return pause.at >= end; });
  return scenario;
}

class ServerRunMinimizer {
 public:
  ServerRunMinimizer(CandidateRunner& runner, const ShrinkOptions& options)
      : runner_(runner), options_(options) {}

  std::optional<ShrinkResult> shrink(const std::vector<Scenario>& starts) {
    if (!accept(starts)) return std::nullopt;
    remove_last_faults();
    end_after_faults();
    if (!remove_all_pauses(1)) {
      remove_items();
      remove_all_pauses(2);
    }
    remove_items();
    remove_pauses();
    if (keep_one_fault()) remove_items();
    const bool is_shorter = end_after_faults();
    const bool has_fewer_clients = remove_clients();
    if (round_fault_times() || is_shorter || has_fewer_clients) remove_items();
    if (is_shorter || has_fewer_clients) remove_pauses();
    round_pauses();
    const std::size_t overrides = scenario().overrides.size();
    zero_inputs();
    best_->has_zeroed_inputs = scenario().overrides.size() > overrides;
    best_->is_minimal = !runner_.is_over();
    remove_operations();
    describe_pauses_and_losses();
    return best_;
  }

  std::optional<ShrinkResult> shrink_under_load(const std::vector<Scenario>& starts) {
    if (!accept(starts)) return std::nullopt;
    halve_run();
    remove_items();
    const bool has_fewer_bursts = remove_bursts();
    // Coarser rounding could lengthen a fault, and so exaggerate the figure.
    if (round_fault_times(std::chrono::milliseconds(1)) || has_fewer_bursts) remove_items();
    best_->is_minimal = !runner_.is_over();
    return best_;
  }

 private:
  const Scenario& scenario() const { return best_->scenario; }

  void report() {
    if (options_.on_smaller) options_.on_smaller(*best_);
  }

  // Continues with the first candidate that reproduces the violation. Returns false if none does.
  bool accept(std::vector<Scenario> candidates) {
    std::erase_if(candidates, [](const Scenario& each) { return each.branch.at >= each.run_time; });
    auto found = runner_.first(candidates);
    if (!found) return false;
    best_ = std::move(found);
    report();
    return true;
  }

  void remove_items() {
    RunMinimizer(runner_, *best_).remove_unnecessary_items();
    report();
  }

  // A script changes the timing, so it comes late. The budget of events lasts for about 20 s.
  void remove_operations() {
    constexpr std::uint64_t kRunsMax = 240, kOperationEventsMax = 1'500'000;
    if (!scenario().steps.empty() || best_->record.operations == 0 ||
        scenario().workload.arrivals || scenario().server_traits().has_setup_phase ||
        best_->has_zeroed_inputs)
      return;
    runner_.begin_stage(kOperationsEndPercent, kRunsMax, kOperationEventsMax);
    if (runner_.is_over()) return;
    std::vector<Scenario> scripts = operation_scripts(scenario(), runner_.spec());
    std::erase_if(scripts, [this](const Scenario& each) { return !is_loadable(each); });
    const ShrinkResult unscripted = *best_;
    if (!accept(scripts)) return;
    remove_items();
    remove_pauses();
    end_after_faults();
    if (remove_clients()) remove_items();
    best_->is_minimal = !runner_.is_over();
    // A long script is harder to read than the workload.
    if (scenario().steps.size() > kStepsMax) best_ = unscripted;
    report();
  }

  // Such a candidate is cheap, and is the same as the original run up to its last fault.
  void remove_last_faults() {
    std::vector<Scenario> candidates;
    for (std::size_t count = 1; count < scenario().faults.size(); count += (count + 1) / 2) {
      Scenario shorter = scenario();
      shorter.faults.resize(count);
      if (auto ended = ending_after_faults(std::move(shorter), std::chrono::seconds(1)))
        candidates.push_back(*std::move(ended));
    }
    accept(candidates);
  }

  // Most failures that faults cause need no pause. The pauses may only have decided which node
  // leads, or have shifted the timing, so other nodes and `seed_count` seeds are tried.
  bool remove_all_pauses(std::uint64_t seed_count) {
    if (scenario().thread_pauses.empty()) return true;
    std::vector<Scenario> candidates;
    for (std::uint64_t i = 0; i < (scenario().faults.empty() ? 1 : seed_count); ++i) {
      Scenario plain = scenario();
      plain.thread_pauses.clear();
      plain.seeds.first = plain.seeds.last += i;
      candidates.push_back(plain);
      std::ranges::move(with_other_targets(plain), std::back_inserter(candidates));
    }
    candidates.resize(std::min(candidates.size(), kServerShrinkRunsMax / 8));
    return accept(candidates);
  }

  // A pause may be needed only to shift the timing, so that another one overlaps an operation. That
  // other pause then suffices if it is longer.
  void remove_pauses() {
    constexpr std::size_t kLengthenedMax = 12;
    constexpr sim::Duration kLongPause = std::chrono::milliseconds(200);
    RunMinimizer minimizer(runner_, *best_);
    minimizer.remove_thread_pauses();
    const std::vector<sim::process::ThreadPause> pauses = scenario().thread_pauses;
    std::vector<Scenario> candidates;
    for (std::size_t i = pauses.size(); pauses.size() > 1 && i-- > 0;) {
      if (candidates.size() == kLengthenedMax) break;
      auto& kept = candidates.emplace_back(scenario()).thread_pauses = {pauses[i]};
      kept.front().length = std::max(pauses[i].length, kLongPause);
    }
    if (accept(candidates)) return;
    while (minimizer.remove_thread_pauses()) continue;
    report();
  }

  void round_pauses() {
    Scenario rounded = scenario();
    for (sim::process::ThreadPause& pause : rounded.thread_pauses) {
      pause.at = std::chrono::floor<std::chrono::milliseconds>(pause.at);
      pause.length = std::chrono::ceil<std::chrono::milliseconds>(pause.length);
    }
    if (!rounded.thread_pauses.empty()) accept({rounded});
  }

  // Replaces the random numbers that programs draw through an SDK by zero: all of them, or else
  // halves, quarters and eighths. This comes last, because each number becomes an override.
  void zero_inputs() {
    constexpr std::size_t kPartsMax = 8, kInputsMax = 256;
    if (!scenario().server_traits().has_dynamic_properties || runner_.is_over()) return;
    const std::vector<std::string> inputs = inputs_of(listing_run(scenario(), runner_.spec()));
    if (inputs.size() > kInputsMax) return;
    for (std::size_t parts = 1; parts <= kPartsMax && parts < 2 * inputs.size(); parts *= 2) {
      for (std::size_t part = 0; part < parts; ++part) {
        Scenario changed = scenario();
        for (std::size_t i = 0; i < inputs.size(); ++i) {
          if (i * parts / inputs.size() == part) changed.overrides[inputs[i]] = "0";
        }
        if (changed.overrides != scenario().overrides) accept({changed});
      }
    }
  }

  void describe_pauses_and_losses() {
    if ((scenario().thread_pauses.empty() && best_->record.faults.empty()) ||
        Watchdog::interrupted() != 0)
      return;
    RunOptions observed;
    best_->record.seed = scenario().seeds.first;
    observed.list_decisions = true;
    DiskLosses& losses = best_->losses;
    observed.on_event = std::bind_front(&DiskLosses::add, &losses);
    const RunResult result = run_first_seed(scenario(), runner_.spec(), observed);
    losses.end_at_violation(result);
    runner_.begin_stage(100, kLossRunsMax);
    reduce_disk_losses(scenario(), runner_.spec(), result.choices.added_overrides, best_->record,
                       kLossRunsMax, losses, [this] { runner_.count_run(); });
    for (const protocols::Diagnostic& each : result.protocol.diagnostics) {
      if (each.kind == protocols::Diagnostic::Kind::threads) best_->pause_report = each.lines;
    }
  }

  // Earlier faults are often needed only to make a certain node the leader, or to shift the timing.
  // Therefore tries each fault alone, the latest first, on other nodes and with another seed.
  bool keep_one_fault() {
    constexpr std::size_t kCandidatesMax = kServerShrinkRunsMax / 3;
    if (scenario().faults.size() < 2) return false;
    std::vector<Scenario> candidates;
    for (std::size_t i = scenario().faults.size(); i-- > 0;) {
      Scenario single = scenario();
      single.faults = {scenario().faults[i]};
      std::ranges::move(with_other_targets(single), std::back_inserter(candidates));
      single.seeds.first = ++single.seeds.last;
      candidates.push_back(std::move(single));
    }
    candidates.resize(std::min(candidates.size(), kCandidatesMax));
    return accept(candidates);
  }

  // Ends the fault phase soon after the last fault, which also makes later candidates cheaper.
  bool end_after_faults() {
    std::vector<Scenario> candidates;
    for (const int slack : {1, 5}) {
      if (auto ended = ending_after_faults(scenario(), std::chrono::seconds(slack)))
        candidates.push_back(*std::move(ended));
    }
    return accept(candidates);
  }

  void halve_run() {
    while (scenario().run_time > std::chrono::seconds(1) && scenario().steps.empty()) {
      Scenario shorter = scenario();
      shorter.run_time = std::chrono::ceil<std::chrono::seconds>(shorter.run_time / 2);
      std::erase_if(shorter.faults, [&](const sim::PlannedFault& fault) {
        return fault.at && *fault.at >= sim::Time{} + shorter.run_time;
      });
      if (!accept({shorter})) return;
    }
  }

  // Keeps the last burst if it is the only load.
  bool remove_bursts() {
    if (!scenario().workload.arrivals) return false;
    bool has_removed = false;
    for (auto i = std::ssize(scenario().workload.arrivals->bursts); i-- > 0;) {
      Scenario changed = scenario();
      std::vector<Arrivals::Burst>& bursts = changed.workload.arrivals->bursts;
      bursts.erase(bursts.begin() + i);
      has_removed |= is_loadable(changed) && accept({changed});
    }
    return has_removed;
  }

  bool is_loadable(const Scenario& candidate) const {
    return reload_scenario_text(resolved_text(candidate), runner_.spec()).has_value();
  }

  // The loader rejects the candidate if a fault or a step names another client.
  bool remove_clients() {
    const std::vector<Scenario> renumbered = without_idle_clients(scenario());
    if (!renumbered.empty() && is_loadable(renumbered.front()) && accept(renumbered)) return true;
    Scenario fewer = scenario();
    for (fewer.clients.count = 1; fewer.clients.count < scenario().clients.count;
         ++fewer.clients.count) {
      if (is_loadable(fewer)) return accept({fewer});
    }
    return false;
  }

  // Rounds the start and the duration of a fault together, because each attempt costs a run.
  bool round_fault_times(sim::Duration unit_max = std::chrono::seconds(1)) {
    bool is_rounder = false;
    for (std::size_t i = 0; i < scenario().faults.size(); ++i) {
      const sim::PlannedFault fault = scenario().faults[i];
      std::vector<Scenario> candidates;
      for (const sim::Duration unit :
           {sim::Duration(std::chrono::seconds(1)), sim::Duration(std::chrono::milliseconds(100)),
            sim::Duration(std::chrono::milliseconds(1))}) {
        if (unit > unit_max) continue;
        const auto nearest = [unit](sim::Duration span) { return (span + unit / 2) / unit * unit; };
        Scenario changed = scenario();
        sim::PlannedFault& rounded_fault = changed.faults[i];
        if (fault.at) rounded_fault.at = sim::Time{} + nearest(fault.at->time_since_epoch());
        if (fault.lasts) {  // A short outage must not become a long one.
          sim::Duration step = unit;
          while (step > 2 * *fault.lasts && step > std::chrono::milliseconds(1)) step /= 10;
          rounded_fault.lasts = std::max(step, (*fault.lasts + step / 2) / step * step);
        }
        if (rounded_fault.at == fault.at && rounded_fault.lasts == fault.lasts) continue;
        if (is_in_order(changed)) candidates.push_back(std::move(changed));
      }
      is_rounder = accept(candidates) || is_rounder;
    }
    return is_rounder;
  }

  CandidateRunner& runner_;
  const ShrinkOptions& options_;
  std::optional<ShrinkResult> best_;
};

}  // namespace

std::optional<ShrinkResult> shrink_server_run(CandidateRunner& runner, const Scenario& run,
                                              const ShrinkOptions& options) {
  runner.begin_stage(kFaultsEndPercent, runner.runs_left());
  ServerRunMinimizer minimizer(runner, options);
  if (options.known) {
    if (auto result = minimizer.shrink({*options.known})) return result;
  }
  std::vector<Scenario> starts;
  if (run.server_traits().has_twin) starts = operation_scripts(run, runner.spec());
  starts.push_back(with_explicit_faults(run, runner.spec()));
  return minimizer.shrink(starts);
}

std::optional<ShrinkResult> shrink_under_load(CandidateRunner& runner, const Scenario& run,
                                              const ShrinkOptions& options) {
  std::vector<Scenario> starts = {with_explicit_faults(run, runner.spec())};
  if (options.known) starts.insert(starts.begin(), *options.known);
  return ServerRunMinimizer(runner, options).shrink_under_load(starts);
}

}  // namespace ordeal::tools
