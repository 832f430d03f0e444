// Benchmarks Raft under three loads, with property checks and the trace digest enabled and every
// entry synced to disk. Also measures complete checked runs, in seeds per second.

#include <memory>
#include <optional>
#include <string>

#include "protocols/registry.hpp"
#include "sim/world.hpp"
#include "tests/bench/bench.hpp"
#include "tests/bench/checked_raft.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::bench {
namespace {

using namespace std::chrono_literals;

/// A five-node cluster that has already elected a leader, with clients that keep `in_flight` writes
/// in progress.
class RaftWorld {
 public:
  explicit RaftWorld(int in_flight, const protocols::Settings& settings = {})
      : spec_(*protocols::find_protocol(protocols::registry(), "raft")),
        cluster_{world_, {}, "", settings} {
    for (std::uint32_t i = 0; i < 5; ++i) cluster_.nodes.push_back({i});
    for (std::uint32_t i = 0; i < 5; ++i) {
      world_.add_node("n" + std::to_string(i + 1), spec_.boot(cluster_, {i}));
    }
    properties_ = spec_.properties(cluster_);
    for (int i = 0; i < in_flight; ++i) {
      sim::Node& machine = world_.add_node("c" + std::to_string(i + 1));
      clients_.push_back(spec_.client(cluster_, machine, i + 1, {1s, true}));
    }
    for (const sim::NodeId node : cluster_.nodes) world_.start(node);
    world_.run_for(2s);
    for (std::size_t i = 0; i < clients_.size(); ++i) {
      sim::Node& machine = world_.node({static_cast<std::uint32_t>(5 + i)});
      world_.start(machine.id());
      machine.spawn("client", [this, i] { write_for_ever(*clients_[i]); });
    }
  }
  RaftWorld(const RaftWorld&) = delete;
  RaftWorld& operator=(const RaftWorld&) = delete;
  ~RaftWorld() { world_.end(); }

  /// Runs for `span` and returns the number of operations committed in that time.
  double run_for(sim::Duration span) {
    const std::uint64_t before = committed_;
    sim::require(world_.run_for(span), "the run does not break");
    for (const protocols::Property& property : properties_->all()) {
      sim::require(!property.is_violated(), "Raft keeps its properties");
    }
    return static_cast<double>(committed_ - before);
  }

 private:
  void write_for_ever(protocols::Client& client) {
    for (std::int64_t value = 1;; ++value) {
      const protocols::Outcome outcome =
          client.perform({protocols::Function::write, "x", value, 0});
      if (outcome.type == protocols::OutcomeType::ok) ++committed_;
    }
  }

  const protocols::ProtocolSpec& spec_;
  sim::World world_{{}};
  protocols::Cluster cluster_;
  std::unique_ptr<protocols::Properties> properties_;
  std::vector<std::unique_ptr<protocols::Client>> clients_;
  std::uint64_t committed_ = 0;
};

double simulated_seconds(sim::Duration span) { return std::chrono::duration<double>(span).count(); }

double seeds() {
  const protocols::ProtocolSpec& spec = *protocols::find_protocol(protocols::registry(), "raft");
  const tools::Scenario scenario = checked_raft(3, 10s);
  sim::StackPool stacks;
  constexpr std::uint64_t count = 200;
  for (std::uint64_t seed = 1; seed <= count; ++seed) {
    tools::RunOptions options;
    options.seed = seed;
    options.stacks = &stacks;
    const tools::RunResult result = tools::run_scenario(scenario, spec, options);
    sim::require(result.verdict == tools::RunVerdict::pass, "every seed of Raft passes");
  }
  return static_cast<double>(count);
}

// Measures memory per log entry over a million entries. With snapshots it should be near zero.
void weigh_entries(Table& table) {
  for (const std::string every : {"1000", "1000000000"}) {
    RaftWorld world(16, {{"snapshot_every", every}});
    double committed = world.run_for(20s);
    const double before = resident_bytes();
    const double first = committed;
    while (committed < first + 1'000'000) committed += world.run_for(20s);
    table.add(every == "1000" ? "raft_entry_with_snapshots" : "raft_entry_without_snapshots",
              (resident_bytes() - before) / (committed - first), "bytes/entry of 5 nodes", "");
  }
}

}  // namespace

void bench_raft(Table& table) {
  // Compare with the bare ring baseline, because the ratio is insensitive to changes in host speed.
  table.rate(
      "raft_idle", "simulated s/s", "target 15 k; etcd 11.4 k, canonical/raft 9 k",
      [] {
        RaftWorld world(0);
        world.run_for(20'000s);
        return simulated_seconds(20'000s);
      },
      limit_of_ring("target 15 k of 21 M hops: 0.0007"));
  table.rate(
      "raft_closed", "committed ops/s",
      "target 150 k; etcd 78 k, canonical/raft 238 k (80-entry log)",
      [] {
        RaftWorld world(1);
        return world.run_for(200s);
      },
      limit_of_ring("target 150 k of 21 M hops: 0.0071"));
  table.rate("raft_closed_short_log", "committed ops/s",
             "target 1.3 of canonical/raft, both with 80 entries", [] {
               RaftWorld world(1, {{"snapshot_every", "80"}});
               double committed = 0;
               while (committed < 50'000) committed += world.run_for(1s);
               return committed;
             });
  table.rate(
      "raft_16_in_flight", "committed ops/s", "target 300 k; etcd 128 k, canonical/raft 167 k",
      [] {
        RaftWorld world(16);
        return world.run_for(40s);
      },
      limit_of_ring("target 0.02"));
  weigh_entries(table);
  table.rate("raft_3_nodes_10_s_checked", "seeds/s", "target 400", seeds);
}

}  // namespace ordeal::bench
