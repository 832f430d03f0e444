// Tests pausing and resuming runs: with the same seed, with a new seed and from a restored memory
// snapshot.

#include <doctest/doctest.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "protocols/registry.hpp"
#include "sim/core/sanitizer.hpp"
#include "tools/analysis/explain/memory_snapshot.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

Scenario raft_with_faults() {
  Scenario scenario;
  scenario.nodes = {"n1", "n2", "n3", "n4", "n5"};
  scenario.clients.count = 3;
  scenario.network.loss = sim::Probability::per_million(50'000);
  scenario.workload.operations_per_minute = 1200;
  scenario.run_time = 4s;
  scenario.recovery_time = 1s;
  sim::RandomFaults faults;
  faults.id = "1";
  faults.every_min = 50ms;
  faults.every_max = 300ms;
  faults.kinds = {"crash", "partition", "pause", "slow"};
  faults.lasts_min = 100ms;
  faults.lasts_max = 600ms;
  scenario.random_faults = {faults};
  Check check;
  check.kind = AllPropertiesCheck{};
  scenario.checks = {check};
  return scenario;
}

// Runs `work` in a child process and returns its result.
template <class Work>
int result_elsewhere(const Work& work) {
  const pid_t process = ::fork();
  if (process == 0) ::_exit(work());
  int status = 0;
  REQUIRE(::waitpid(process, &status, 0) == process);
  CHECK(WIFEXITED(status));
  return WEXITSTATUS(status);
}

const protocols::ProtocolSpec& raft() {
  return *protocols::find_protocol(protocols::registry(), "raft");
}

}  // namespace

TEST_CASE("a run continued without a new seed is identical to the original") {
  const Scenario scenario = raft_with_faults();
  const RunOptions options;
  const std::uint64_t digest = run_scenario(scenario, raft(), options).trace.digest;
  for (const sim::Duration since : {0ms, 1ms, 777ms, 2000ms, 4000ms, 4600ms, 9000ms}) {
    CAPTURE(since.count());
    OngoingRun same(scenario, raft(), options);
    same.advance_to(sim::Time{} + since);
    same.change_seed(options.seed);
    CHECK(same.finish().trace.digest == digest);
    OngoingRun other(scenario, raft(), options);
    other.advance_to(sim::Time{} + since);
    other.change_seed(options.seed + 1);
    CHECK((other.finish().trace.digest == digest) == (since > 5s));
  }
}

TEST_CASE("a new seed changes only the faults that have not started") {
  const Scenario scenario = raft_with_faults();
  const RunOptions options;
  const auto faults_of = [&](std::uint64_t seed) {
    OngoingRun run(scenario, raft(), options);
    run.advance_to(sim::Time{} + 2s);
    run.change_seed(seed);
    std::vector<std::string> before;
    std::vector<std::string> after;
    for (const sim::FaultRecord& fault : run.finish().faults) {
      const bool had_begun = fault.began <= sim::Time{} + 2s;
      (had_begun ? before : after)
          .push_back(sim::duration_text(fault.began.time_since_epoch()) + " " + fault.text);
    }
    return std::pair(before, after);
  };
  const auto [before, after] = faults_of(options.seed);
  const auto [same_before, other_after] = faults_of(options.seed + 1);
  CHECK(before.size() > 5);
  CHECK(before == same_before);
  CHECK(other_after.size() > 5);
  for (const std::string& fault : other_after) CHECK(std::ranges::count(after, fault) == 0);
}

TEST_CASE("restoring memory discards the continuation, and the run resumes from there") {
  const Scenario scenario = raft_with_faults();
  const RunOptions options;
  const std::uint64_t digest = run_scenario(scenario, raft(), options).trace.digest;
  const int wrong = result_elsewhere([&] {
    MemorySnapshot::prepare();
    MemorySnapshot memory;
    const auto run = std::make_unique<OngoingRun>(scenario, raft(), options);
    int others = 0;
    for (const sim::Duration since : {500ms, 1500ms, 3500ms}) {
      run->advance_to(sim::Time{} + since);
      if (!memory.save()) return sim::kAddressSanitized ? 0 : 100;
      for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        run->change_seed(seed);
        if ((run->finish().trace.digest == digest) != (seed == options.seed)) ++others;
        if (!memory.restore()) return 101;
      }
    }
    return others + (run->finish().trace.digest == digest ? 0 : 1);
  });
  CHECK(wrong == 0);
}

TEST_CASE("restoring memory resets later allocations but cannot undo other mappings") {
  const int wrong = result_elsewhere([] {
    constexpr std::size_t kMuch = 64 << 20;
    MemorySnapshot::prepare();
    MemorySnapshot memory;
    const auto number = std::make_unique<volatile int>(1);
    if (!memory.save()) return sim::kAddressSanitized ? 0 : 100;
    for (int i = 0; i < 3; ++i) {
      auto* much = static_cast<volatile char*>(std::calloc(kMuch, 1));
      for (std::size_t at = 0; at < kMuch; at += 1000) {
        if (much[at] != 0) return 1;
        much[at] = 7;
      }
      *number = 7;
      if (!memory.restore()) return 2;
      if (*number != 1) return 3;
    }
    ::mmap(nullptr, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    return memory.restore() ? 4 : 0;
  });
  CHECK(wrong == 0);
}

}  // namespace ordeal::tools
