// Tests the pauses of threads, and the emulation of the processor.

#include <doctest/doctest.h>

#include <algorithm>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

using process::ThreadPause;

struct PausedRun {
  std::string output;
  std::uint64_t digest;
  std::vector<ThreadPause> pauses;
  process::PauseSummary summary;
  Time end;
};

// Draws the pauses unless they are listed.
PausedRun run_paused(const std::string& probe, std::uint64_t seed,
                     std::optional<std::vector<ThreadPause>> listed = std::nullopt,
                     const std::string& program = conformance_program()) {
  process::HostOptions options;
  options.draws_pauses = !listed;
  options.pauses = listed.value_or(std::vector<ThreadPause>());
  TracedNode traced(seed, options);
  std::vector<ThreadPause> pauses;
  traced.world.watch<ThreadPause>(
      [&](const ThreadPause& pause, Node&) { pauses.push_back(pause); });
  const std::string output = traced.run({program, probe});
  return {output, traced.world.trace().digest(), pauses, traced.host.pauses(), traced.world.now()};
}

// Returns the first seed at which an update is lost, or 0.
std::uint64_t first_losing_seed(const std::string& probe,
                                const std::string& program = conformance_program()) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    if (run_paused(probe, seed, std::nullopt, program).output == "lost\n") return seed;
  }
  return 0;
}

TEST_CASE("random pauses expose races at locks, atomic instructions and system calls") {
  if (skips_tracing()) return;
  for (const std::string probe : {"race_at_lock", "race_at_atomic", "race_at_call"}) {
    CAPTURE(probe);
    const std::uint64_t seed = first_losing_seed(probe);
    REQUIRE(seed != 0);
    CHECK(run_paused(probe, seed, std::vector<ThreadPause>()).output == "complete\n");
  }
}

TEST_CASE("random pauses expose a race in generated code") {
  if (skips_tracing()) return;
  CHECK(first_losing_seed("race_in_generated_code") != 0);
}

TEST_CASE("random pauses expose a race in a static program, whose callers share one site") {
  if (skips_tracing()) return;
  CHECK(first_losing_seed("race_at_lock", conformance_program("ordeal_conformance_static")) != 0);
}

TEST_CASE("listing the pauses that a run has drawn gives the same run") {
  if (skips_tracing()) return;
  std::size_t pauses = 0;
  for (std::uint64_t seed = 1; seed <= 24; ++seed) {
    const char* probe = seed % 2 == 0 ? "race_at_lock" : "race_in_generated_code";
    const PausedRun drawn = run_paused(probe, seed);
    const PausedRun listed = run_paused(probe, seed, drawn.pauses);
    CHECK(listed.digest == drawn.digest);
    CHECK(listed.output == drawn.output);
    CHECK(listed.summary.missed.empty());
    pauses += drawn.pauses.size();
  }
  CHECK(pauses > 24);
}

TEST_CASE("pauses do not break a correct program, and their total is bounded") {
  if (skips_tracing()) return;
  for (std::uint64_t seed = 1; seed <= 24; ++seed) {
    const PausedRun run = run_paused("no_race", seed);
    CHECK(run.output == "complete\n");
    CHECK(run.summary.total <= run.end.time_since_epoch() / 4 + 160ms);
  }
}

TEST_CASE("a listed pause is reported with its stack, and one that cannot occur as missed") {
  if (skips_tracing()) return;
  bool is_named = false;
  // A seed may need several of its pauses to lose an update.
  for (std::uint64_t seed = 1; seed <= 200 && !is_named; ++seed) {
    const PausedRun drawn = run_paused("race_at_lock", seed);
    if (drawn.output != "lost\n") continue;
    for (ThreadPause pause : drawn.pauses) {
      pause.at = {};  // Without the other pauses, the program ends earlier.
      pause.length = 10ms;
      const PausedRun run = run_paused("race_at_lock", seed, std::vector{pause});
      if (run.output != "lost\n") continue;
      REQUIRE(run.summary.listed.size() == 1);
      is_named |=
          std::ranges::any_of(run.summary.listed[0].second, [](const process::Frame& frame) {
            return frame.function == "conformance::increment_in_two_sections()";
          });
      pause.site = "ordeal_conformance+0x1";
      CHECK(run_paused("race_at_lock", seed, std::vector{pause}).summary.missed.size() == 1);
    }
  }
  CHECK(is_named);
}

TEST_CASE("breakpoints spare data among the code, copies of code and the program's own int3") {
  if (skips_tracing()) return;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    CHECK(run_paused("copy_own_code", seed).output == "1 0\n");
    CHECK(run_paused("own_breakpoint", seed).output == "complete\nsignals_seen: 2\n");
  }
}

TEST_CASE("breakpoints leave a full signal mask as it is") {
  if (skips_tracing()) return;
  for (std::uint64_t seed = 1; seed <= 4; ++seed)
    CHECK(run_paused("block_all_signals", seed).output.ends_with(": 1\n"));
}

TEST_CASE("breakpoints follow code that is unmapped or mapped again") {
  if (skips_tracing()) return;
  const std::string program = conformance_program("ordeal_conformance_static");
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    CHECK(run_paused("reuse_unmapped_code", seed, std::nullopt, program).output == "intact\n");
  }
  CHECK(run_paused("remap_own_code", 1).output.starts_with("Ordeal virtual processor"));
}

TEST_CASE("programs see a fixed processor, whose random numbers follow from the seed") {
  if (skips_tracing()) return;
  for (const char* name : {"ordeal_conformance", "ordeal_conformance_static"}) {
    const auto output = [&](std::uint64_t seed) {
      return TracedNode(seed).run({conformance_program(name), "processor"});
    };
    CHECK(output(1).starts_with("Ordeal virtual processor, 0 0\n1 0 "));
    CHECK(output(1) == output(1));
    CHECK(output(1) != output(2));
  }
}

TEST_CASE("rdpid returns 0 and leaves the flags alone") {
  if (skips_tracing()) return;
  CHECK(TracedNode().run({conformance_program(), "processor_number"}) == "0 1\n");
}

}  // namespace
}  // namespace ordeal::sim::tests
