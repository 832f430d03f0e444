#include "tests/protocols/algorithms/raft/random_faults.hpp"

#include <utility>

namespace ordeal::tests::raft {
namespace {

constexpr int kProcesses = 3;

class Nemesis {
 public:
  Nemesis(Cluster& cluster, const FaultMix& fault_mix) : cluster_(cluster), fault_mix_(fault_mix) {
    cluster_.world.watch_failpoints([this](std::string_view failpoint, sim::NodeId node) {
      if (over_ || failpoint != fault_mix_.target_failpoint ||
          draw(fault_mix_.failpoint_crash_one_in) != 0)
        return;
      if (!fault_mix_.failpoint_crashes_all) return crash(node, between(1ms, 6ms));
      for (std::size_t i = 1; i <= cluster_.size(); ++i) {
        crash(cluster_.id(i), between(1ms, 6ms), sim::UnsyncedWrites::lose);
      }
    });
  }

  void run(sim::Duration span) {
    const sim::Time end = cluster_.world.now() + span;
    while (cluster_.world.now() < end && !cluster_.world.failure()) {
      cluster_.world.run_for(between(1ms, fault_mix_.every_max));
      trouble();
    }
    over_ = true;
  }

 private:
  std::uint64_t draw(std::uint64_t count) {
    ++asked_;
    return cluster_.world.decisions().index(sim::Name("nemesis") / asked_, count,
                                            [&] { return "nemesis/" + std::to_string(asked_); });
  }
  sim::Duration between(sim::Duration least, sim::Duration greatest) {
    const auto width = static_cast<std::uint64_t>((greatest - least).count()) + 1;
    return least + sim::Duration{static_cast<std::int64_t>(draw(width))};
  }
  sim::NodeId random_server() { return cluster_.id(1 + draw(cluster_.size())); }
  std::string name_of(sim::NodeId node) { return cluster_.world.node(node).name(); }
  sim::Duration random_duration() { return between(fault_mix_.lasts_min, fault_mix_.lasts_max); }
  void later(sim::Duration span, sim::Task task) {
    cluster_.world.kernel().at(cluster_.world.now() + span, std::move(task));
  }

  void trouble() {
    const FaultMix& t = fault_mix_;
    std::uint64_t choice = draw(t.crash + t.crash_all + t.partition + t.isolate_leader + t.one_way +
                                t.pause + t.transfer + t.change_member + 1);
    const auto is = [&](std::uint64_t weight) {
      const bool chosen = choice < weight;
      choice -= weight;
      return chosen;
    };
    if (is(t.crash)) return crash(random_server(), random_duration());
    if (is(t.crash_all)) {
      for (std::size_t i = 1; i <= cluster_.size(); ++i) crash(cluster_.id(i), random_duration());
      return;
    }
    if (is(t.partition)) {
      std::vector<std::vector<sim::NodeId>> halves(2);
      for (std::size_t i = 1; i <= cluster_.size(); ++i) halves[draw(2)].push_back(cluster_.id(i));
      return cut(sim::LinkSet::between(halves));
    }
    if (is(t.isolate_leader)) {
      const std::size_t leader = cluster_.leader();
      if (leader == 0) return;
      std::vector<sim::NodeId> others;
      for (std::size_t i = 1; i <= cluster_.size(); ++i) {
        if (i != leader) others.push_back(cluster_.id(i));
      }
      return cut(sim::LinkSet::between({{cluster_.id(leader)}, others}));
    }
    if (is(t.one_way)) {
      const sim::NodeId from = random_server();
      return cut(sim::LinkSet::one_way({from}, {random_server()}));
    }
    if (is(t.pause)) return pause(random_server(), random_duration());
    if (is(t.transfer)) return cluster_.operate({"transfer", {{"to", name_of(random_server())}}});
    if (is(t.change_member)) {
      const std::string change = draw(2) == 0 ? "add" : "remove";
      cluster_.operate({change, {{"server", name_of(random_server())}}});
    }
  }

  void crash(sim::NodeId node, sim::Duration lasts,
             sim::UnsyncedWrites rule = sim::UnsyncedWrites::random) {
    cluster_.world.crash(node, rule);
    later(lasts, [this, node] { cluster_.world.start(node); });
  }
  void pause(sim::NodeId node, sim::Duration lasts) {
    cluster_.world.pause(node);
    later(lasts, [this, node] { cluster_.world.resume(node); });
  }
  void cut(const sim::LinkSet& links) {
    const std::uint32_t handle = cluster_.cut(links);
    later(random_duration(), [this, handle] { cluster_.heal(handle); });
  }

  Cluster& cluster_;
  const FaultMix& fault_mix_;
  std::uint64_t asked_ = 0;
  bool over_ = false;
};

}  // namespace

RunResult run_with_faults(Setup setup, const FaultMix& fault_mix, sim::Duration span) {
  setup.client = {60s, true};  // for the final operations, which a slow network may delay
  Cluster cluster(setup);
  Nemesis nemesis(cluster, fault_mix);
  cluster.start();
  for (int process = 0; process < kProcesses; ++process) {
    cluster.start_process(process, sim::Time{span});
  }
  nemesis.run(span);
  cluster.world.run_for(fault_mix.lasts_max + 3s);  // wait for all faults to expire
  RunResult result;
  result.is_available =
      cluster.perform(kProcesses, write("x", 1)).type == protocols::OutcomeType::ok &&
      cluster.perform(kProcesses, read("x")).value == 1;
  result.error_message = cluster.error_message();
  result.violated = cluster.violated();
  result.digest = cluster.world.trace().digest();
  result.operations = cluster.history.size();
  for (const ObservedOperation& seen : cluster.history) {
    if (seen.outcome.type == protocols::OutcomeType::ok) ++result.ok;
  }
  return result;
}

sim::NetworkOptions bad_network() {
  sim::NetworkOptions network;
  network.loss = sim::Probability::per_million(30'000);
  network.duplicate = sim::Probability::per_million(50'000);
  network.reorder = sim::Probability::per_million(50'000);
  network.reorder_by = sim::Distribution::uniform({}, 50ms);
  return network;
}

sim::NetworkOptions slow_network() {
  sim::NetworkOptions network;
  network.reorder = sim::Probability::per_million(100'000);
  network.reorder_by = sim::Distribution::uniform({}, 1s);
  return network;
}

}  // namespace ordeal::tests::raft
