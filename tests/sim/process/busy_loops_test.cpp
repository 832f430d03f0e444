// Tests threads that run without system calls.

#include <doctest/doctest.h>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

std::string output_of_probe(const std::string& probe) {
  return TracedNode().run({conformance_program(), probe});
}

process::HostOptions with_short_spin_limit() {
  process::HostOptions options;
  options.spin_limit = 100ms;
  return options;
}

TEST_CASE("a thread that spins on memory sleeps until that changes, whenever it is interrupted") {
  if (skips_tracing()) return;
  const std::string first = output_of_probe("spin_on_flag");
  CHECK(first.starts_with("released"));
  for (int i = 0; i < 5; ++i) CHECK(output_of_probe("spin_on_flag") == first);
  CHECK(output_of_probe("spin_until_signal") == "signaled\n");
}

TEST_CASE("a thread that spins forever is named") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("spin");
  traced.finish();
  CHECK(!traced.world.failure());
  REQUIRE(traced.host.busy_loops().size() == 1);
  CHECK(traced.host.busy_loops()[0].find("::case_spin() (ordeal_conformance+0x") !=
        std::string::npos);
}

TEST_CASE("a computation whose registers repeat is not taken for a spin") {
  if (skips_tracing()) return;
  CHECK(output_of_probe("count_in_memory") == "counted\n");
}

TEST_CASE("the watchdog neither shortens a long call nor resets an ignored SIGTRAP") {
  if (skips_tracing()) return;
  CHECK(output_of_probe("read_many_zeros") == "all\n");
  CHECK(output_of_probe("spin_and_ignore_trap") == "ignored\n");
}

TEST_CASE("a loop that doubles a computation until the clock measures it ends") {
  if (skips_tracing()) return;
  CHECK(output_of_probe("calibrate") == "calibrated\n");
}

// Runs the probe up to the spin limit, and returns the override that the tracer offers.
Overrides override_for_loop_of(const std::string& probe) {
  TracedNode traced(1, with_short_spin_limit());
  Overrides offered;
  traced.world.watch<process::BusyLoopFound>(
      [&](const process::BusyLoopFound& loop, Node&) { offered[loop.decision] = loop.value; });
  traced.run({conformance_program(), probe});
  REQUIRE(traced.world.failure());
  CHECK(traced.world.failure()->kind == FailureKind::spin);
  CHECK(traced.world.failure()->text().find("ordeal_conformance on n1") != std::string::npos);
  return offered;
}

TEST_CASE("a spin that counts ends the run, with an override under which it ends") {
  if (skips_tracing()) return;
  const Overrides offered = override_for_loop_of("spin_and_count");
  REQUIRE(offered.size() == 1);
  CHECK(override_for_loop_of("spin_and_count") == offered);
  const auto output = [&] {
    return TracedNode(1, with_short_spin_limit(), {}, offered)
        .run({conformance_program(), "spin_and_count"});
  };
  CHECK(output().starts_with("released"));
  CHECK(output() == output());
}

}  // namespace
}  // namespace ordeal::sim::tests
