// Tests long runs: when a violation ends them, and what they keep.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "protocols/lib/replica.hpp"
#include "protocols/registry.hpp"
#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

Scenario long_scenario(const std::string& text) {
  const LoadedScenario loaded =
      load_scenario_text("long.yaml", "sim: 1\n" + text, protocols::registry());
  REQUIRE(loaded.scenario.has_value());
  return *loaded.scenario;
}

RunResult long_run(const Scenario& scenario, const RunOptions& options = {}) {
  return run_scenario(scenario, *protocols::find_protocol(protocols::registry(), scenario.protocol),
                      options);
}

const CheckResult& check_named(const RunResult& result, const std::string& name) {
  const auto found = std::ranges::find(result.checks, name, &CheckResult::name);
  REQUIRE(found != result.checks.end());
  return *found;
}

// Violates leader-completeness within seconds.
Scenario loses_entries(const std::string& rest) {
  return long_scenario(
      "nodes: {count: 3, run: raft, variant: vote_without_log_check}\n"
      "workload: {rate: 2/s}\n"
      "time: {run: 115s, recover: 3s}\n"
      "faults: [{every: 500ms..2s, random: [isolate], for: 500ms..2s}]\n" +
      rest);
}

// Serves stale reads from 100 s on, which no property notices.
Scenario reads_stale_values() {
  return long_scenario(
      "nodes: {count: 3, run: raft, variant: read_without_heartbeat}\n"
      "clients: {count: 5, timeout: 1s}\n"
      "workload: {rate: 2/s, keys: 1, mix: {read: 70%, write: 30%, cas: 0%}}\n"
      "time: {run: 1h}\n"
      "faults: [{at: 100s, isolate: leader, for: 9s}, {at: 112s, isolate: leader, "
      "for: 9s}]\n"
      "check: [linearizable]\n");
}

}  // namespace

TEST_CASE("a violated invariant ends the run, and checks that need its end give no verdict") {
  const Scenario scenario = loses_entries("check: [invariants, {available: {at_least: 100%}}]\n");
  const RunResult result = long_run(scenario);
  CHECK(result.verdict == RunVerdict::violation);
  const sim::Time violated = check_named(result, result.ended_by).property->first_violation().at;
  CHECK(sim::Time{result.simulated} == violated + kGracePeriod);
  CHECK(check_named(result, "available").verdict == RunVerdict::inconclusive);
  CHECK(check_named(result, "replicas-catch-up").verdict == RunVerdict::inconclusive);

  SUBCASE("at the same event, however the run is advanced or observed") {
    RunOptions options;
    options.keep_events = true;
    OngoingRun run(scenario, *protocols::find_protocol(protocols::registry(), "raft"), options);
    for (sim::Time now{}; now < sim::Time{100s}; now += 7s) run.advance_to(now);
    CHECK(run.finish().trace.digest == result.trace.digest);
  }
  SUBCASE("the shrinker starts from the part that was run") {
    CHECK(explicit_run(scenario, result, Recovery::unchanged).run_time == result.simulated);
  }
}

TEST_CASE("a run continues while its scenario waits for something else") {
  CHECK(long_run(loses_entries("check: [{invariant: one-vote-per-term}]\n")).ended_by.empty());
  CHECK(long_run(loses_entries("check: [invariants]\nexpect: {violation: election-safety}\n"))
            .ended_by.empty());
  Scenario regression = loses_entries("check: [invariants]\n");
  regression.guards.emplace().breaks.name = "replicas-catch-up";
  CHECK(long_run(regression).ended_by.empty());
  regression.guards->breaks.name = "leader-completeness";
  CHECK(long_run(regression).ended_by == "leader-completeness");
  CHECK(long_run(loses_entries("check: [invariants]\nsteps: [{wait: 80s}]\n")).simulated == 90s);
}

TEST_CASE("a linearizability violation ends a long run, with or without its history") {
  const Scenario scenario = reads_stale_values();
  const RunResult kept = long_run(scenario);
  CHECK(kept.ended_by == "linearizable");
  CHECK(kept.verdict == RunVerdict::violation);
  CHECK(kept.simulated < 5min);
  CHECK(kept.history.operations().size() == kept.clients.operations);

  RunOptions options;
  options.history_max = 100;
  const RunResult streamed = long_run(scenario, options);
  REQUIRE(streamed.clients.streamed_report.has_value());
  CHECK(streamed.trace.digest == kept.trace.digest);
  CHECK(streamed.verdict == RunVerdict::violation);
  CHECK(
      streamed.history.operation(streamed.clients.streamed_report->culprit.value()).completed_ns ==
      kept.history.operation(kept.leading_check()->report->culprit.value()).completed_ns);
}

TEST_CASE("a long run passes without its history, which is kept if events are observed") {
  Scenario scenario = reads_stale_values();
  scenario.variant.clear();
  scenario.run_time = 130s;
  RunOptions options;
  options.history_max = 100;
  const RunResult streamed = long_run(scenario, options);
  CHECK(streamed.verdict == RunVerdict::pass);
  CHECK(streamed.history.operations().empty());
  CHECK(check_named(streamed, "linearizable").summary == "1 key");
  options.on_event = [](std::uint64_t, const sim::TraceEvent&, sim::NodeNames) {};
  CHECK(long_run(scenario, options).history.operations().size() == streamed.clients.operations);
}

TEST_CASE("the elements that a set workload reads grow linearly with the run") {
  const RunResult result = long_run(
      long_scenario("nodes: {count: 1, run: consumer_group, settings: {commit: with_output}}\n"
                    "clients: {count: 1}\n"
                    "workload: {kind: set, rate: 10/s, mix: {read: 50%, add: 50%}}\n"
                    "time: {run: 300s}\n"
                    "check: [set]\n"));
  CHECK(result.verdict == RunVerdict::pass);
  std::size_t elements = 0;
  for (const checkers::Operation& operation : result.history.operations()) {
    if (!operation.output.is_list()) continue;
    elements += result.history.values().elements_of(operation.output).size();
  }
  CHECK(elements < 250'000);  // over a million without the budget
}

TEST_CASE("Raft's snapshots stop growing with the number of client processes") {
  // Every third write is indeterminate and starts a new process.
  const Scenario scenario = long_scenario(
      "nodes: {count: 1, run: raft, settings: {snapshot_every: 50, sessions_max: 8}}\n"
      "clients: {count: 4, timeout: 20ms, retries: false}\n"
      "network: {latency: 1ms..2ms, loss: 20%, duplicate: 20%}\n"
      "workload: {rate: 50/s, mix: {read: 20%, write: 80%, cas: 0%}}\n"
      "time: {run: 20s}\n");
  std::size_t sessions = 0;
  sim::World* observed = nullptr;
  RunOptions options;
  options.on_world = [&](sim::World* world) {
    if (world == nullptr) {
      sessions =
          observed->find("n1")->program<protocols::rsm::AnyReplica>()->sessions().sessions.size();
    }
    observed = world;
  };
  const RunResult result = long_run(scenario, options);
  CHECK(result.verdict == RunVerdict::pass);
  CHECK(result.history.process_count() > 600);
  CHECK(sessions <= protocols::rsm::kPreassignedSessions + 8);
}

}  // namespace ordeal::tools
