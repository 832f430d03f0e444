// Benchmarks continuations: a five-node Raft run is stopped after one or ten seconds and then
// repeatedly continued for one more second with a new seed. Two naive implementations serve as
// baselines.

#include "tools/analysis/explain/continuations.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <memory>
#include <string>

#include "protocols/registry.hpp"
#include "tests/bench/bench.hpp"
#include "tests/bench/checked_raft.hpp"

namespace ordeal::bench {
namespace {

using namespace std::chrono_literals;

const protocols::ProtocolSpec& raft() {
  return *protocols::find_protocol(protocols::registry(), "raft");
}

double in_place(sim::Duration before) {
  constexpr int kTries = 5'000;
  const tools::FailurePattern any_violation;
  const auto shares = tools::measure_failure_rates(
      checked_raft(5, before + 1s), raft(), {}, any_violation, {sim::Time{} + before}, {kTries, 1});
  sim::require(shares[0].continued == kTries && shares[0].failed + shares[0].broken == 0,
               "every continuation of Raft passes");
  return kTries;
}

constexpr int kFewTries = 500;

// Baseline: forks one process per continuation.
double forked(sim::Duration before) {
  const tools::Scenario scenario = checked_raft(5, before + 1s);
  const tools::RunOptions options;
  tools::OngoingRun run(scenario, raft(), options);
  run.advance_to(sim::Time{} + before);
  for (std::uint64_t seed = 1; seed <= kFewTries; ++seed) {
    const pid_t process = ::fork();
    if (process == 0) {
      run.change_seed(seed);
      ::_exit(run.finish().verdict == tools::RunVerdict::pass ? 0 : 1);
    }
    int status = 0;
    sim::require(::waitpid(process, &status, 0) == process && status == 0, "it passes");
  }
  return kFewTries;
}

// Baseline: replays the run from the start for each continuation, as FoundationDB does.
double run_again(sim::Duration before) {
  const tools::Scenario scenario = checked_raft(5, before + 1s);
  sim::StackPool stacks;
  tools::RunOptions options;
  options.stacks = &stacks;
  for (std::uint64_t seed = 1; seed <= kFewTries; ++seed) {
    tools::OngoingRun run(scenario, raft(), options);
    run.advance_to(sim::Time{} + before);
    run.change_seed(seed);
    sim::require(run.finish().verdict == tools::RunVerdict::pass, "it passes");
  }
  return kFewTries;
}

}  // namespace

void bench_continuations(Table& table) {
  for (const sim::Duration before : {1s, 10s}) {
    const std::string name = "continue_raft_after_" + sim::duration_text(before);
    table.rate(
        name, "a second", "one core; target 5 k; moonpool 7.6 k toys on two",
        [&] { return in_place(before); }, limit_of_ring("target 5 k of 21 M hops: 0.00024"));
    table.rate(name + "_forked", "a second", "a process for each", [&] { return forked(before); });
    table.rate(name + "_run_again", "a second", "from the beginning each time",
               [&] { return run_again(before); });
  }
}

}  // namespace ordeal::bench
