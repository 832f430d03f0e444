// Tests the verdicts on runs of the unmodified protocols: no false positives and no vacuous passes.

#include <doctest/doctest.h>

#include <string>

#include "protocols/registry.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

struct Evaluated {
  RunVerdict verdict = RunVerdict::broken;
  std::string why;
};

Evaluated evaluated(const std::string& text, std::uint64_t seed = 1) {
  const LoadedScenario loaded =
      load_scenario_text("test.yaml", "sim: 1\n" + text, protocols::registry());
  for (const Diagnostic& diagnostic : loaded.diagnostics) MESSAGE(render(diagnostic, false));
  REQUIRE(loaded.scenario.has_value());
  RunOptions options;
  options.seed = seed;
  const protocols::ProtocolSpec* spec =
      protocols::find_protocol(protocols::registry(), loaded.scenario->protocol);
  const RunResult result = run_scenario(*loaded.scenario, *spec, options);
  const CheckResult* leading = result.leading_check();
  std::string why = result.failure ? result.failure->full_message() : "";
  if (why.empty() && leading != nullptr) why = leading->title;
  return {result.verdict, why};
}

void check_passes(const std::string& text, std::uint64_t seeds = 5) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Evaluated found = evaluated(text, seed);
    CAPTURE(text);
    CAPTURE(seed);
    CAPTURE(found.why);
    CHECK(found.verdict == RunVerdict::pass);
  }
}

}  // namespace

TEST_CASE("a tombstone that a replica received and purged with its peers is not a lost write") {
  for (const char* order : {"wall", "lamport", "siblings", "clients"}) {
    check_passes("nodes: {count: 3, run: lww_quorum, settings: {grace: 1s, handoff: 0s, order: " +
                 std::string(order) +
                 "}}\nclients: {count: 1}\ntime: {run: 12s, recover: 4s}\nsteps:\n"
                 "  - {perform: write y = 11, through: n1}\n  - {wait: 100ms}\n"
                 "  - {drop: Keep, to: n2, id: k}\n  - {operator: delete, key: y, through: n3}\n"
                 "  - {wait: 100ms}\n  - {end: k}\n  - {wait: 5s}\n"
                 "  - {perform: read y, through: n2, result: nil}\n");
  }
}

TEST_CASE("an operator's delete is not a consistency violation") {
  const std::string steps =
      "nodes: {count: 3, run: lww_quorum}\nclients: {count: 1}\nsteps:\n"
      "  - {perform: write x = 1}\n  - {operator: delete, key: x}\n"
      "  - {perform: read x, result: nil}\n";
  check_passes(steps);
  const LoadedScenario asked = load_scenario_text(
      "test.yaml", "sim: 1\n" + steps + "check: [linearizable]\n", protocols::registry());
  REQUIRE(asked.diagnostics.size() == 1);
  CHECK(asked.diagnostics[0].message ==
        "linearizable cannot check client operations after the operator's delete: the history does "
        "not record that command");
}

TEST_CASE("a script that expects a rejection meets its coverage requirement") {
  check_passes(
      "nodes: {count: 3, run: two_phase_commit}\nworkload: {kind: rw-register}\n"
      "time: {run: 5s, recover: 2s}\nsteps:\n  - {crash: n3}\n"
      "  - {operator: decide, at: n3, outcome: abort, result: fail}\n");
  check_passes("nodes: {count: 3, run: raft}\nsteps:\n  - {perform: cas x 1 -> 2, result: fail}\n");
  check_passes("nodes: {count: 3, run: raft}\nsteps:\n  - {until: {role: leader}}\n");
}

TEST_CASE("a bank that never opened has lost no money and is inconclusive") {
  int inconclusive = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    const Evaluated found = evaluated(
        "nodes: {count: 2, run: two_phase_commit}\nworkload: {kind: bank, rate: 10/s}\n"
        "time: {run: 5s, recover: 5s}\nfaults:\n  - {at: 0s, isolate: n2}\n",
        seed);
    CAPTURE(found.why);
    CHECK(found.verdict != RunVerdict::violation);
    if (found.verdict == RunVerdict::inconclusive) ++inconclusive;
  }
  CHECK(inconclusive > 0);
}

TEST_CASE("a crashed client resumes after restart, with its pending operation indeterminate") {
  const std::string begin = "nodes: {count: 3, run: raft}\ntime: {run: 10s}\nsteps:\n";
  check_passes(begin +
               "  - {begin: write x = 1, client: c1}\n  - {crash: c1, for: 100ms}\n"
               "  - {await: c1, result: info}\n  - {perform: write x = 2, client: c1}\n"
               "  - {perform: read x, client: c2, result: 2}\n");
  check_passes(begin +
               "  - {wait: 1s}\n  - {crash: c1, for: 100ms}\n"
               "  - {perform: write x = 2, client: c1}\n");
}

TEST_CASE("a step waits its turn on a client that also runs a workload") {
  check_passes(
      "nodes: {count: 3, run: raft}\nclients: {count: 1}\nworkload: {rate: 20/s}\nsteps:\n"
      "  - {wait: 1s}\n  - {perform: write x = 1}\n",
      50);
}

TEST_CASE("a run in which no client operation completes is inconclusive") {
  const std::string begin = "nodes: {count: 3, run: raft}\nclients: {count: 1}\nsteps:\n";
  CHECK(evaluated(begin + "  - {begin: write x = 1}\n  - {crash: c1}\n").verdict ==
        RunVerdict::inconclusive);
  CHECK(
      evaluated(begin + "  - {crash: n1}\n  - {crash: n2}\ncheck: [{available: {at_least: 99%}}]\n")
          .verdict == RunVerdict::inconclusive);
}

}  // namespace ordeal::tools
