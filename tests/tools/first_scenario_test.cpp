// Tests that the minimal scenario of every protocol runs without diagnostics or false violations.

#include <doctest/doctest.h>

#include <string>

#include "protocols/registry.hpp"
#include "tests/scale.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

TEST_CASE("a protocol with default settings never fails, however short the recovery time") {
  for (const protocols::ProtocolSpec& spec : protocols::registry()) {
    CAPTURE(spec.name);
    const std::string nodes = spec.name == "isolation" ? "1"  // a single-node store
                              : spec.name == "pbft"    ? "4"
                                                       : "3";
    for (const std::string recover : {"0s", "10ms", "300ms", "2s..60s"}) {
      CAPTURE(recover);
      const std::string text = "sim: 1\nnodes: {count: " + nodes + ", run: " + spec.name +
                               "}\ntime: {run: 2s, recover: " + recover + "}\n";
      const LoadedScenario loaded = load_scenario_text("test.yaml", text, protocols::registry());
      REQUIRE(loaded.scenario.has_value());
      CHECK(loaded.diagnostics.empty());
      // These two protocols are not expected to pass. Last-writer-wins by wall clock loses one of
      // two concurrent writes, so it is not a register. A gossip counter may not yet include other
      // nodes' increments.
      if (spec.name == "lww_quorum" || spec.name == "gossip") continue;
      for (std::uint64_t seed = 1; seed <= (is_quick() ? 2 : 20); ++seed) {
        CAPTURE(seed);
        RunOptions options;
        options.seed = seed;
        const RunResult result = run_scenario(*loaded.scenario, spec, options);
        const CheckResult* leading = result.leading_check();
        CAPTURE((leading == nullptr ? std::string() : leading->title));
        // A fixed recovery may be too short for the final reads or for a liveness property.
        const bool is_undecided =
            result.verdict == RunVerdict::inconclusive && recover != "2s..60s";
        CHECK((result.verdict == RunVerdict::pass || is_undecided));
      }
    }
  }
}

TEST_CASE("a script without a workload is checked according to its operations") {
  const auto kind = [](const std::string& spec, const std::string& steps) {
    const std::string text = "sim: 1\nnodes: {count: 3, run: " + spec +
                             "}\ntime: {run: 3s, recover: 0s}\nsteps:\n  - {wait: 100ms}\n" + steps;
    const LoadedScenario loaded = load_scenario_text("test.yaml", text, protocols::registry());
    REQUIRE(loaded.scenario.has_value());
    const protocols::ProtocolSpec* served = protocols::find_protocol(protocols::registry(), spec);
    CHECK(run_scenario(*loaded.scenario, *served, {}).verdict == RunVerdict::pass);
    return loaded.scenario->workload.kind;
  };
  CHECK(kind("two_phase_commit", "  - {perform: [write x = 1]}\n  - {perform: [read x]}\n") ==
        "rw-register");
  CHECK(kind("two_phase_commit", "  - {perform: [append x 1]}\n  - {perform: [read x]}\n") ==
        "list-append");
  CHECK(kind("lww_quorum", "  - {perform: add x 1}\n  - {perform: read x}\n") == "set");
  CHECK(kind("lww_quorum", "  - {perform: write x = 1}\n  - {perform: read x}\n") == "register");
}

}  // namespace
}  // namespace ordeal::tools
