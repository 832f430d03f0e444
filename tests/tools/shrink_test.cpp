// Tests shrinking a failure to an ordinary scenario that fails with the same cause and in which
// every element is necessary.

#include "tools/analysis/shrink/shrink.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "protocols/registry.hpp"
#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tests/tools/shrink_fixtures.hpp"
#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/message_faults.hpp"
#include "tools/analysis/shrink/small_cluster_search.hpp"
#include "tools/core/scenario/brief.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools::shrink_test {
namespace {

Scenario loaded(const std::string& text) {
  const LoadedScenario read = load_scenario_text("test.yaml", text, protocols::registry());
  for (const Diagnostic& diagnostic : read.diagnostics) MESSAGE(render(diagnostic, false));
  REQUIRE(read.scenario.has_value());
  return *read.scenario;
}

template <class List>
List without(List list, std::size_t which) {
  list.erase(std::next(list.begin(), static_cast<std::ptrdiff_t>(which)));
  return list;
}

// Returns every scenario obtained by removing one element.
std::vector<Scenario> each_without_one(const Scenario& scenario) {
  std::vector<Scenario> found;
  const auto add = [&](auto member) {
    for (std::size_t i = 0; i < (scenario.*member).size(); ++i) {
      found.push_back(scenario);
      found.back().*member = without(scenario.*member, i);
    }
  };
  add(&Scenario::faults);
  add(&Scenario::steps);
  add(&Scenario::overrides);
  return found;
}

}  // namespace

TEST_CASE("a shrunk failure is small, needs no randomness and is minimal") {
  for (const char* file :
       {"scenarios/abd/older_replaces_newer.yaml", "scenarios/raft/vote_without_log_check.yaml",
        "scenarios/two_phase_commit/commit_ack_without_sync.yaml",
        "scenarios/two_phase_commit/read_without_lock.yaml",
        "scenarios/lww_quorum/failed_write_becomes_visible.yaml",
        "scenarios/chandy_lamport/crash_in_a_snapshot.yaml",
        "scenarios/isolation/stale_client_snapshot.yaml",
        "scenarios/calvin/lock_in_arrival_order.yaml"}) {
    CAPTURE(file);
    const Failing failing = first_failure(file);
    const FailureKey property = failing.record.key;
    const ShrinkResult small = shrunk(failing);
    CHECK(small.is_minimal);
    CHECK(small.scenario.faults.size() <= 2);
    CHECK(small.scenario.steps.size() <= 8);
    const Scenario read = loaded(brief_text(small.scenario, protocol_of(small.scenario)));
    CHECK(read.resolved == resolved_text(small.scenario));
    for (const std::uint64_t seed : {1U, 2U, 99U}) {
      const RunRecord record = record_of_seed(read, seed);
      CHECK(record.has(property));
      CHECK(record.expected);
    }
    for (const Scenario& less : each_without_one(small.scenario)) {
      CHECK_FALSE(record_of_seed(less, 1).has(property));
    }
  }
}

// Without randomness, servers become candidates simultaneously forever and no request succeeds. The
// shrinker must not settle for that outage.
TEST_CASE("a shrunk outage depends on its one remaining fault") {
  const ShrinkResult small =
      shrunk(first_failure("scenarios/raft/one_way_partition_keeps_leader.yaml"));
  REQUIRE(small.scenario.steps.size() == 2);  // make n1 the leader, then cut the links to it
  CHECK(small.scenario.steps.back().kind == StepKind::fault);
  Scenario calm = small.scenario;
  calm.steps.pop_back();
  CHECK(record_of_seed(calm, 1).verdict == RunVerdict::pass);
}

TEST_CASE("the message type in a violation survives shrinking") {
  const ShrinkResult small =
      shrunk(first_failure("scenarios/chandy_lamport/figure_47_two_tokens.yaml"));
  CHECK(small.record.title.find("Token") != std::string::npos);
}

TEST_CASE("shrinking gives the same result with one process or two") {
  const Failing failing = first_failure("scenarios/raft/vote_without_log_check.yaml");
  const ShrinkResult serial = shrunk(failing, 1);
  const ShrinkResult two = shrunk(failing, 2);
  CHECK(resolved_text(serial.scenario) == resolved_text(two.scenario));
  CHECK(serial.runs == two.runs);
}

TEST_CASE("a known counterexample is reused and confirmed quickly") {
  const Failing failing = first_failure("scenarios/abd/write_without_read.yaml");
  ShrinkOptions options;
  options.limits = {1, 20'000'000};
  options.known = shrunk(failing).scenario;
  const auto again =
      shrink(failing.scenario, protocol_of(failing.scenario), failing.record, options);
  REQUIRE(again.has_value());
  CHECK(resolved_text(again->scenario) == resolved_text(*options.known));
  CHECK(again->runs < 50);
}

TEST_CASE("shrinking with an event budget of zero finds nothing") {
  const Failing failing = first_failure("scenarios/abd/write_without_read.yaml");
  ShrinkOptions options;
  options.limits = {1, 0};
  CHECK_FALSE(shrink(failing.scenario, protocol_of(failing.scenario), failing.record, options));
}

TEST_CASE("a run saved as a script makes the same requests at the same times") {
  const Scenario scenario = loaded(
      "sim: 1\nnodes: {count: 3, run: abd}\nclients: {count: 2}\n"
      "workload: {kind: register, rate: 5/s}\ntime: {run: 2s, recover: 0s}\n"
      "faults:\n  - {at: 1s, crash: any, for: 200ms}\n");
  RunOptions options;
  options.seed = 5;
  options.list_decisions = true;
  const RunResult result = run_scenario(scenario, protocol_of(scenario), options);
  const Scenario written = explicit_run(scenario, result, Recovery::as_steps);
  CHECK(written.randomness == sim::Randomness::none);
  options.seed = 6;
  const RunResult again = run_scenario(written, protocol_of(scenario), options);
  REQUIRE(again.history.operations().size() == result.history.operations().size());
  for (std::size_t i = 0; i < result.history.operations().size(); ++i) {
    const checkers::Operation& operation = result.history.operations()[i];
    const checkers::Operation& other = again.history.operations()[i];
    CHECK(operation.invoked_ns == other.invoked_ns);
    CHECK(operation.completed_ns == other.completed_ns);
  }
  REQUIRE(again.faults.size() == 1);
  CHECK(again.faults[0].text == result.faults.at(0).text);
}

TEST_CASE("a message delay or loss by override can be expressed as a fault") {
  const Scenario scenario = loaded(
      "sim: 1\nnodes: {count: 3, run: abd}\nclients: {count: 1}\nrandomness: none\n"
      "time: {run: 2s, recover: 0s}\nnetwork: {latency: 1ms}\n"
      "steps:\n  - {at: 1s, begin: write x = 1}\n"
      "override: {net/c1>n1/Update/1/delay: 9ms, net/c1>n2/Update/1/lost: \"true\","
      " net/c1>n3/Query/1/delay: 500us}\n");
  const std::vector<MessageFault> late = overrides_as_faults(scenario, protocol_of(scenario));
  REQUIRE(late.size() == 2);
  Scenario with_faults = scenario;
  for (const MessageFault& message : late) {
    for (const std::string& name : message.overrides) with_faults.overrides.erase(name);
    with_faults.faults.push_back(message.fault);
  }
  CHECK(with_faults.overrides.size() == 1);  // no fault makes a message arrive early
  const auto arrivals = [](const Scenario& each) {
    std::vector<std::string> found;
    RunOptions options;
    options.on_event = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames names) {
      if (event.kind != sim::EventKind::deliver) return;
      found.push_back(sim::Trace::text(event, names));
    };
    run_scenario(each, protocol_of(each), options);
    return found;
  };
  CHECK(arrivals(with_faults) == arrivals(scenario));
}

// Compilers differ in the evaluation order of two random draws within one expression.
TEST_CASE("generated small scenarios are the same with every compiler") {
  const Scenario scenario = loaded(R"(
sim: 1
scenario: few
nodes: {count: 3, run: raft}
faults: [{every: 1s, random: [crash, pause, clock, slow, duplicate, loss, isolate], for: 1s}]
)");
  Step read;
  read.kind = StepKind::begin;
  read.client = "c1";
  std::uint64_t hash = 0;
  for (std::uint64_t number = 1; number <= 300; ++number) {
    const Scenario few = random_small_scenario(small_base_scenario(scenario), protocol_of(scenario),
                                               faults_of(scenario), {read, read, read}, number);
    hash = sim::fold(hash, sim::hash_bytes(resolved_text(few)));
  }
  CHECK(sim::digest_text(hash) == "f6a267dc74d9d8e0");
}

}  // namespace ordeal::tools::shrink_test
