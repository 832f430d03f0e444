#pragma once
// Finds and shrinks failures of the bundled protocols, for the tests of shrinking.

#include <doctest/doctest.h>

#include "protocols/registry.hpp"
#include "tools/analysis/shrink/shrink.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools::shrink_test {

inline const protocols::ProtocolSpec& protocol_of(const Scenario& scenario) {
  return *protocols::find_protocol(protocols::registry(), scenario.protocol);
}

inline RunRecord record_of_seed(const Scenario& scenario, std::uint64_t seed) {
  RunOptions options;
  options.seed = seed;
  return record_of(scenario, run_scenario(scenario, protocol_of(scenario), options));
}

struct Failing {
  Scenario scenario;  // with its first failing seed
  RunRecord record;
};

inline Failing first_failure(const std::string& file) {
  const LoadedScenario read = load_scenario(file, protocols::registry());
  REQUIRE(read.scenario.has_value());
  Failing failing{*read.scenario, {}};
  for (std::uint64_t seed = 1; seed <= read.scenario->seeds.last; ++seed) {
    failing.record = record_of_seed(*read.scenario, seed);
    if (failing.record.verdict != RunVerdict::violation) continue;
    failing.scenario.seeds = {seed, seed};
    return failing;
  }
  FAIL("no seed of " << file << " fails");
  return failing;
}

inline ShrinkResult shrunk(const Failing& failing, int processes = 2) {
  ShrinkOptions options;
  options.limits = {processes, 20'000'000};
  const auto small =
      shrink(failing.scenario, protocol_of(failing.scenario), failing.record, options);
  REQUIRE(small.has_value());
  return *small;
}

}  // namespace ordeal::tools::shrink_test
