// Tests that the scenarios which `sim fuzz` draws are valid, ordinary and independent of the
// variant.

#include "tools/analysis/fuzz/fuzzer.hpp"

#include <doctest/doctest.h>

#include "protocols/registry.hpp"
#include "sim/faults/registry.hpp"
#include "tests/tools/fuzz_fixtures.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {
namespace {

void check_drawn_scenarios_load(const protocols::ProtocolSpec& spec, std::uint64_t seeds) {
  const Fuzzer fuzzer(fuzz_template_for(spec));
  CHECK(!find_mismatch(fuzzer.fuzz_spec(), spec));
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Scenario drawn = fuzzer.draw(seed).scenario;
    INFO(resolved_text(drawn));
    const LoadedScenario loaded = load_scenario_text("drawn.yaml", resolved_text(drawn), {spec});
    for (const Diagnostic& diagnostic : loaded.diagnostics) FAIL_CHECK(diagnostic.message);
    if (!loaded.scenario || seed > 2) continue;
    RunOptions options;
    options.seed = seed;
    options.part = RunPart::trace;
    CHECK(run_scenario(drawn, spec, options).trace.digest ==
          run_scenario(*loaded.scenario, spec, options).trace.digest);
  }
}

TEST_CASE("every drawn scenario passes lint and runs as its text does") {
  for (const protocols::ProtocolSpec& spec : protocols::registry()) {
    CHECK((spec.fuzz != nullptr));
    check_drawn_scenarios_load(spec, 10);
    protocols::ProtocolSpec undeclared = spec;
    undeclared.fuzz = nullptr;
    check_drawn_scenarios_load(undeclared, 2);
  }
}

TEST_CASE("every draw checks progress, and the history if its responses carry data") {
  for (const protocols::ProtocolSpec& spec : protocols::registry()) {
    const Fuzzer fuzzer(fuzz_template_for(spec));
    for (std::uint64_t seed = 1; seed <= 60 && spec.client; ++seed) {
      const Scenario drawn = fuzzer.draw(seed).scenario;
      INFO(resolved_text(drawn));
      const bool fills_disk = drawn.settings.contains("log_max") &&
                              drawn.settings.at("log_max") == "61" &&
                              (!drawn.settings.contains("checkpoint_interval") ||
                               drawn.settings.at("checkpoint_interval") == "0s");
      CHECK(has_check<ProgressCheck>(drawn) != fills_disk);
      CHECK(longest_recovery(drawn) == kRecoveryTimeMax);
      const bool has_data = !find_workload(drawn.workload.kind)->checkers.empty();
      CHECK(has_check<HistoryCheck>(drawn) == has_data);
    }
  }
}

TEST_CASE("a damaged node restarts, and clients that never resend are not timed under loss") {
  const Fuzzer fuzzer(fuzz_template_for(*protocols::find_protocol(protocols::registry(), "raft")));
  int damaged = 0;
  int lossy = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const Scenario drawn = fuzzer.draw(seed).scenario;
    INFO(resolved_text(drawn));
    for (const sim::PlannedFault& fault : drawn.faults) {
      if (fault.fault->kind() != "bit_flip") continue;
      ++damaged;
      CHECK(std::ranges::count(drawn.faults, fault.id + "/restart1", &sim::PlannedFault::id) == 1);
    }
    if (drawn.clients.retries || drawn.network.loss.is_never()) continue;
    ++lossy;
    CHECK_FALSE(has_check<AvailabilityCheck>(drawn));
  }
  CHECK(damaged > 0);
  CHECK(lossy > 0);
}

TEST_CASE("the draw does not depend on the variant") {
  for (const protocols::ProtocolSpec& spec : protocols::registry()) {
    const std::string correct = resolved_text(Fuzzer(fuzz_template_for(spec)).draw(7).scenario);
    for (const protocols::VariantSpec& variant : spec.variants) {
      std::string text =
          resolved_text(Fuzzer(fuzz_template_for(spec, variant.name)).draw(7).scenario);
      const std::size_t begin = text.rfind('\n', text.find("variant: " + variant.name + '\n'));
      CHECK(text.erase(begin, text.find('\n', begin + 1) - begin) == correct);
    }
  }
}

TEST_CASE("a FuzzSpec that does not fit its protocol is rejected") {
  const protocols::ProtocolSpec& raft = *protocols::find_protocol(protocols::registry(), "raft");
  protocols::FuzzSpec fuzz = raft.fuzz();
  SUBCASE("unknown setting") { fuzz.settings.push_back({"lease", {"on"}}); }
  SUBCASE("invalid value") { fuzz.settings.push_back({"leases", {"3"}}); }
  SUBCASE("unknown condition") { fuzz.restrict_faults({"crash"}, {"lease", "on"}); }
  SUBCASE("unknown checker") { fuzz.workloads.push_back({"register", "linear"}); }
  SUBCASE("unknown command") { fuzz.commands.push_back({"promote"}); }
  SUBCASE("unknown fault") { fuzz.faults.push_back({"fire", "fire"}); }
  CHECK(find_mismatch(fuzz, raft).has_value());
}

TEST_CASE("every kind of fault can be drawn") {
  for (const sim::FaultSpec& kind : sim::fault_table()) CHECK((kind.draw != nullptr));
}

}  // namespace
}  // namespace ordeal::tools
