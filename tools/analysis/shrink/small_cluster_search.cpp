#include "tools/analysis/shrink/small_cluster_search.hpp"

#include <algorithm>

#include "sim/faults/kinds.hpp"
#include "sim/faults/registry.hpp"

namespace ordeal::tools {
namespace {

// Makes the random choices for one scenario. Use at most one draw per expression, because
// evaluation order differs between compilers.
class Draw {
 public:
  Draw(const Scenario& world, const protocols::ProtocolSpec& spec, const FaultPool& pool,
       std::uint64_t number)
      : world_(world),
        spec_(spec),
        messages_(names_enabled_by(spec, world.settings, spec.vocabulary.messages)),
        failpoints_(names_enabled_by(spec, world.settings, spec.vocabulary.failpoints)),
        pool_(pool),
        decisions_(number) {}

  std::vector<Step> steps(const std::vector<Step>& operations) {
    std::vector<Step> steps;
    if (operations.empty()) return steps;
    const std::uint64_t count = 1 + below(10);
    const std::uint64_t first = below(operations.size());
    sim::Time at = instant();
    for (std::uint64_t i = first; i < operations.size() && steps.size() < count; ++i) {
      steps.push_back(operations[i]);
      at = below(2) == 0 ? at + span(0, 20) : instant();
      steps.back().at = std::min(at, sim::Time{} + world_.run_time - std::chrono::milliseconds(1));
    }
    std::ranges::stable_sort(steps, {}, &Step::at);
    return steps;
  }

  std::vector<sim::PlannedFault> faults(const std::vector<Step>& steps) {
    const std::size_t choices = pool_.scripted.size() + pool_.kinds.size();
    std::vector<sim::PlannedFault> faults(choices == 0 ? 0 : below(4));
    for (sim::PlannedFault& fault : faults) {
      fault.id = "f" + std::to_string(&fault - faults.data() + 1);
      const std::size_t choice = below(choices);
      fault.fault = choice < pool_.scripted.size()
                        ? pool_.scripted[choice]
                        : draw(pool_.kinds[choice - pool_.scripted.size()]);
      fault.lasts = span(20, 800);
      const std::uint64_t when = below(4);
      if (when == 0 && !failpoints_.empty()) {
        fault.trigger = sim::Trigger{sim::Trigger::Kind::failpoint,
                                     failpoints_[below(failpoints_.size())], "", 1};
        fault.trigger->count = 1 + below(4);
      } else if (when < 3 && !steps.empty()) {
        const sim::Time step = *steps[below(steps.size())].at;
        fault.at = step + span(0, 10);
      } else {
        fault.at = instant();
      }
    }
    if (keeps_majority_up()) part(faults);
    return faults;
  }

 private:
  bool keeps_majority_up() const {
    return std::ranges::any_of(world_.random_faults, &sim::RandomFaults::minority_down);
  }
  // Prevents faults from overlapping: two simultaneous faults could take down a majority of three
  // nodes.
  static void part(std::vector<sim::PlannedFault>& faults) {
    if (std::ranges::any_of(faults, [](const auto& fault) { return !fault.at; })) faults.resize(1);
    std::ranges::sort(faults, {}, &sim::PlannedFault::at);
    for (std::size_t i = 1; i < faults.size(); ++i) {
      faults[i - 1].lasts = std::min(*faults[i - 1].lasts, *faults[i].at - *faults[i - 1].at);
    }
  }

  std::uint64_t below(std::uint64_t count) {
    return decisions_.index(sim::Name("few") / ++asked_, count, [] { return ""; });
  }
  sim::Duration span(std::uint64_t least, std::uint64_t most) {
    return std::chrono::milliseconds(least + below(most - least + 1));
  }
  // Returns a random time after the first eighth of the run, by when most protocols have elected a
  // leader.
  sim::Time instant() {
    const auto most = static_cast<std::uint64_t>(world_.run_time / std::chrono::milliseconds(1));
    return sim::Time{} + span(most / 8, most - 1);
  }
  const std::string& node() { return world_.nodes[below(world_.nodes.size())]; }
  std::optional<sim::Target> end_of_link() {
    const std::size_t nodes = world_.nodes.size();
    const std::size_t clients = static_cast<std::size_t>(world_.clients.count);
    const std::size_t which = below(2 * (nodes + clients));
    if (which >= nodes + clients) return std::nullopt;
    if (which < nodes) return sim::Target::of_node(world_.nodes[which]);
    return sim::Target::of_node("c" + std::to_string(which - nodes + 1));
  }
  sim::Target target() {
    const bool has_roles = spec_.vocabulary.roles && !spec_.vocabulary.roles->empty();
    if (!has_roles || below(2) == 0) return sim::Target::of_node(node());
    return sim::Target::of_role((*spec_.vocabulary.roles)[below(spec_.vocabulary.roles->size())]);
  }
  sim::MessageTarget message_target() {
    sim::MessageTarget message_target;
    message_target.type = messages_.empty() ? "all" : messages_[below(messages_.size())];
    message_target.from = end_of_link();
    message_target.to = end_of_link();
    message_target.nth = below(2) == 0 ? 0 : below(4);
    return message_target;
  }

  // Returns the substitute for a fault kind. Probabilistic loss, delay and reordering are replaced
  // by a `drop` or `hold` of one message type.
  std::shared_ptr<const sim::Fault> draw(const std::string& kind) {
    const sim::FaultSpec* fault = sim::find_fault(kind);  // Null for an alias, such as "split".
    switch (fault != nullptr ? fault->substitute : sim::Substitute::isolate) {
      case sim::Substitute::crash:
        return sim::crash_fault(target(), sim::UnsyncedWrites::lose);
      case sim::Substitute::pause:
        return sim::pause_fault(target());
      case sim::Substitute::clock_step: {
        const sim::Duration step = span(1, 2'000);
        const bool is_back = below(2) == 0;
        return sim::clock_fault(target(), 0, is_back ? -step : step);
      }
      case sim::Substitute::drop:
        return sim::drop_fault(message_target());
      case sim::Substitute::hold:
        return sim::hold_fault(message_target());
      case sim::Substitute::duplicate:
        return sim::duplicate_fault(sim::Probability::per_million(1'000'000), sim::Links::all());
      case sim::Substitute::none:
      case sim::Substitute::isolate:
        break;
    }
    return sim::isolate_fault(target());
  }

  const Scenario& world_;
  const protocols::ProtocolSpec& spec_;
  const std::vector<std::string> messages_;
  const std::vector<std::string> failpoints_;
  const FaultPool& pool_;
  sim::Decisions decisions_;
  std::uint64_t asked_ = 0;
};

}  // namespace

Scenario small_base_scenario(const Scenario& scenario) {
  Scenario little = scenario;
  little.run_time = std::min<sim::Duration>(scenario.run_time, std::chrono::seconds(2));
  little.network.latency = sim::Distribution::constant(scenario.network.latency.middle());
  for (sim::ZoneLatency& pair : little.network.zone_latencies) {
    pair.latency = sim::Distribution::constant(pair.latency.middle());
  }
  little.network.loss = little.network.duplicate = little.network.reorder = {};
  little.disk.sync_latency = sim::Distribution::constant(scenario.disk.sync_latency.middle());
  return little;
}

std::vector<std::string> network_fault_kinds(const Scenario& scenario) {
  const sim::NetworkOptions& network = scenario.network;
  const auto varies = [](const sim::Distribution& latency) {
    return latency.kind != sim::Distribution::Kind::constant;
  };
  std::vector<std::string> kinds;
  if (varies(network.latency) || !network.reorder.is_never() ||
      std::ranges::any_of(network.zone_latencies, varies, &sim::ZoneLatency::latency))
    kinds.emplace_back("hold");
  if (!network.loss.is_never()) kinds.emplace_back("drop");
  return kinds;
}

bool has_substitute(const std::string& kind) {
  const sim::FaultSpec* fault = sim::find_fault(kind);
  return fault == nullptr || fault->substitute != sim::Substitute::none;
}

FaultPool faults_of(const Scenario& scenario) {
  FaultPool pool;
  for (const sim::PlannedFault& planned : scenario.faults) pool.scripted.push_back(planned.fault);
  for (const sim::RandomFaults& random : scenario.random_faults) {
    if (random.repeated) {
      pool.scripted.push_back(random.repeated);
    } else {
      pool.kinds.insert(pool.kinds.end(), random.kinds.begin(), random.kinds.end());
    }
  }
  if (scenario.each_fault) {
    const std::vector<std::string>& kinds = scenario.each_fault->kinds;
    pool.kinds.insert(pool.kinds.end(), kinds.begin(), kinds.end());
  }
  std::erase_if(pool.kinds, std::not_fn(&has_substitute));
  std::ranges::move(network_fault_kinds(scenario), std::back_inserter(pool.kinds));
  return pool;
}

Scenario random_small_scenario(const Scenario& world, const protocols::ProtocolSpec& spec,
                               const FaultPool& pool, const std::vector<Step>& operations,
                               std::uint64_t number) {
  Scenario scenario = world;
  Draw draw(world, spec, pool, number);
  scenario.steps = draw.steps(operations);
  if (!scenario.steps.empty()) scenario.workload.operations_max = 0;
  scenario.random_faults.clear();
  scenario.each_fault.reset();
  scenario.faults = draw.faults(scenario.steps);
  scenario.seeds = {number, number};
  return scenario;
}

}  // namespace ordeal::tools
