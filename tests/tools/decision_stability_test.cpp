// Tests the core guarantee on whole runs: a decision keeps its value when anything else changes,
// and two runs are identical up to the first event that the change affects.

#include <doctest/doctest.h>

#include <map>
#include <memory>
#include <string>

#include "protocols/registry.hpp"
#include "sim/faults/kinds.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

sim::PlannedFault fault(const std::string& id, sim::Duration at, sim::Duration lasts,
                        std::shared_ptr<const sim::Fault> injected) {
  sim::PlannedFault planned;
  planned.id = id;
  planned.at = sim::Time{} + at;
  planned.lasts = lasts;
  planned.fault = std::move(injected);
  return planned;
}

sim::Target any_node() { return {sim::Target::Kind::any, ""}; }

Scenario small_raft() {
  Scenario scenario;
  scenario.name = "small_raft";
  scenario.protocol = "raft";
  scenario.nodes = {"n1", "n2", "n3"};
  scenario.clients.count = 2;
  scenario.network.loss = sim::Probability::per_million(20'000);
  scenario.workload.operations_per_minute = 600;
  scenario.run_time = 4s;
  scenario.recovery_time = 1s;
  scenario.faults.push_back(fault("1", 1500ms, 500ms, sim::isolate_fault(any_node())));
  scenario.faults.push_back(
      fault("2", 2500ms, 300ms, sim::crash_fault(any_node(), sim::UnsyncedWrites::random)));
  return scenario;
}

RunResult run(const Scenario& scenario, std::uint64_t seed, const sim::Overrides& overrides = {}) {
  RunOptions options;
  options.seed = seed;
  options.overrides = overrides;
  options.keep_events = true;
  options.list_decisions = true;
  return run_scenario(scenario, *protocols::find_protocol(protocols::registry(), "raft"), options);
}

std::map<std::string, std::string> values(const RunResult& result) {
  std::map<std::string, std::string> values;
  for (const sim::DecisionRecord& decision : result.choices.decisions) {
    const auto [place, fresh] = values.emplace(decision.name, decision.value);
    CHECK_MESSAGE((fresh || place->second == decision.value), decision.name);
  }
  return values;
}

/// Checks that every decision made in both runs, except `but`, has the same value.
void check_same_values(const RunResult& original, const RunResult& other, const std::string& but) {
  const std::map<std::string, std::string> ours = values(original);
  std::size_t shared = 0;
  for (const auto& decision : values(other)) {
    const auto found = ours.find(decision.first);
    if (found == ours.end() || decision.first == but) continue;
    ++shared;
    CHECK_MESSAGE(found->second == decision.second, decision.first);
  }
  CHECK(shared > 500);
}

/// Checks that the traces are identical before `instant` and that this prefix is not trivially
/// short.
void check_same_prefix(const RunResult& original, const RunResult& other, sim::Time instant) {
  std::size_t i = 0;
  while (i < original.trace.events.size() && original.trace.events[i].time < instant) ++i;
  REQUIRE(i > 100);
  REQUIRE(other.trace.events.size() > i);
  CHECK(original.trace.events[i - 1].chain == other.trace.events[i - 1].chain);
  CHECK(other.trace.events[i].time >= instant);
}

TEST_CASE("disabling a fault by override preserves all other decisions and earlier events") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    CAPTURE(seed);
    const RunResult with = run(small_raft(), seed);
    const RunResult without = run(small_raft(), seed, {{"faults/1/happens", "false"}});
    CHECK(with.trace.digest != without.trace.digest);
    CHECK(without.faults.size() == with.faults.size() - 1);
    check_same_values(with, without, "faults/1/happens");
    check_same_prefix(with, without, sim::Time{} + 1500ms);
  }
}

TEST_CASE("adding a fault preserves all decisions and earlier events") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    CAPTURE(seed);
    Scenario more = small_raft();
    more.faults.insert(more.faults.begin(),
                       fault("extra", 2s, 100ms, sim::isolate_fault(any_node())));
    const RunResult before = run(small_raft(), seed);
    const RunResult after = run(more, seed);
    CHECK(after.faults.size() == before.faults.size() + 1);
    check_same_values(before, after, "");
    check_same_prefix(before, after, sim::Time{} + 2s);
  }
}

TEST_CASE("adding a client preserves all decisions") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    CAPTURE(seed);
    Scenario more = small_raft();
    more.clients.count = 3;
    check_same_values(run(small_raft(), seed), run(more, seed), "");
  }
}

TEST_CASE("overriding one message's delay preserves all earlier events") {
  const RunResult before = run(small_raft(), 1);
  // Choose a message that is sent around the middle of the run.
  const sim::DecisionRecord* chosen = nullptr;
  for (const sim::DecisionRecord& decision : before.choices.decisions) {
    const bool is_delay = decision.name.rfind("net/n1>n2/", 0) == 0 &&
                          decision.name.find("/40/delay") != std::string::npos;
    if (is_delay) chosen = &decision;
  }
  REQUIRE(chosen != nullptr);
  const RunResult after = run(small_raft(), 1, {{chosen->name, "77ms"}});
  CHECK(after.trace.digest != before.trace.digest);
  CHECK(after.choices.unused_overrides.empty());
  check_same_values(before, after, chosen->name);
  std::size_t same = 0;
  while (before.trace.events[same].chain == after.trace.events[same].chain) ++same;
  CHECK(same > 100);
}

TEST_CASE("the same three arguments give the same trace") {
  CHECK(run(small_raft(), 7).trace.digest == run(small_raft(), 7).trace.digest);
  CHECK(run(small_raft(), 7).trace.digest != run(small_raft(), 8).trace.digest);
  RunOptions bare;
  bare.seed = 7;
  const RunResult quick =
      run_scenario(small_raft(), *protocols::find_protocol(protocols::registry(), "raft"), bare);
  CHECK(quick.trace.digest == run(small_raft(), 7).trace.digest);
}

}  // namespace
}  // namespace ordeal::tools
