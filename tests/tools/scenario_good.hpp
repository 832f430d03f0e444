#pragma once
// Provides valid scenarios, from a minimal one to one that uses every feature, and helpers to load
// them.

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/tools/scenario_protocols.hpp"
#include "tools/core/scenario/load.hpp"

namespace scenario_test {

using namespace ordeal::tools;  // NOLINT: for the tests alone
using namespace ordeal;         // NOLINT

inline const std::string kMinimal = "sim: 1\nnodes: {count: 3, run: raft}\n";

inline const std::string kFull = R"(# The deposed leader answers reads.
sim: 1
scenario: deposed-leader
about: "Ein \"alter\" König: kept # here"
nodes:
  ids: [a, b, n3, north-1, n5]
  run: builtin:raft
  variant: read_without_heartbeat
  settings: {election_timeout: 100ms..200ms, batch_max: 8, pre_vote: true}
clients: {per_node: 2, timeout: 1500ms, retries: false}
network:
  latency: {kind: lognormal, median: 5ms, sigma: 0.75, min: 1ms}
  loss: 0.5%
  duplicate: 0.01
  reorder: 12.3456%
  reorder_by: {kind: exponential, mean: 3ms}
  fifo: true
  in_flight: arrives
disk: {sync: 1ms..4ms}
clocks:
  - {node: a, drift: 100ppm, offset: -5s}
  - {node: n3, drift: -20ppm}
workload: {kind: register, rate: 90/min, keys: 5, mix: {read: 70%, write: 0.3}, operations: 1000}
time: {run: 1m, recover: 1.5s}
faults:
  - {at: 13s, partition: [[a, b], [n3, north-1, n5, c1]], for: 8s}
  - {at: 4s, crash: n5, for: 2s, disk: lose-unsynced}
  - {at: 5s, isolate: leader, for: 1s, id: lonely}
  - {at: 6s, pause: {role: sequencer}, for: 500ms, clocks: freeze}
  - {at: 7s, slow: 20ms..40ms, touching: a, for: 5s}
  - {at: 8s, loss: 20%, link: a>c3, for: 5s}
  - {at: 9s, duplicate: 5%, links: all}
  - {at: 10s, reorder: 5%, by: 1ms..9ms, touching: minority, for: 5s}
  - {at: 11s, clock: any, drift: -200ppm, step: -5s, for: 5s}
  - {at: 12s, one_way: {from: [a, c2], to: [b]}, for: 2s}
  - {at: 14s, ring: [n5, a, b, n3, north-1], for: 2s}
  - {at: {failpoint: "vote: stored", count: 2}, crash: {node: a}}
  - {at_failpoint: appended, crash: all, for: 100ms, disk: keep-unsynced}
  - {every: 5s..15s, random: [partition, crash, pause, clock], for: 1s..5s, max_down: all}
  - {every: 2s, random: all, id: storm}
check:
  - linearizable: {budget: 5000000, model: cas-register}
  - invariant: election-safety
  - invariants
  - available: {at_least: 90%}
expect: {violation: LIN001}
seeds: 1..200
override:
  faults/2/happens: false
  "net/a>b/AppendEntries/17/delay": 30ms
limits: {events: 5000000, events_per_instant: 1000, stack: 128KiB}
)";

inline const std::string kRegression = R"(# An old leader answers.
sim: 1
nodes: {count: 3, run: raft}
faults:
  - {at: 1s, isolate: n1, for: 1s, id: cut}
steps:
  - {crash: n2, id: fall}
guards:
  breaks: linearizable
  reached:
    - {fault: cut, node: n1, role: leader}
    - {fault: fall}
    - {failpoint: "vote: stored"}
    - {property: a-leader-is-elected}
  runs: 12
)";

// Returns all diagnostics of `loaded`, rendered as text.
inline std::string diagnostics_text(const LoadedScenario& loaded) {
  std::string text;
  for (const Diagnostic& diagnostic : loaded.diagnostics) text += render(diagnostic, false);
  return text;
}

// Loads a scenario from `text`. Fails the test if the scenario is invalid.
inline Scenario loaded(const std::string& text, const std::vector<SetOption>& sets = {}) {
  const LoadedScenario result = load_scenario_text("scenarios/good.yaml", text, specs(), sets);
  INFO(diagnostics_text(result));
  REQUIRE(result.scenario.has_value());
  return *result.scenario;
}

}  // namespace scenario_test
