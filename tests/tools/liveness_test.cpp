// Tests a protocol's liveness guarantee: some request succeeds while enough nodes are healthy.
// Unavailability outside that guarantee is not a violation.

#include <doctest/doctest.h>

#include "protocols/registry.hpp"
#include "tools/analysis/failure/wait_graph.hpp"
#include "tools/core/run/healthy_nodes.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::seconds;

constexpr sim::NodeId kN1{0}, kN2{1}, kN3{2}, kN4{3}, kN5{4}, kClient{5};
constexpr ClusterSize kMachines{5, 6};
using Nodes = std::vector<sim::NodeId>;

sim::Time at_second(std::int64_t s) { return sim::Time{} + seconds(s); }

sim::FaultRecord fault(std::int64_t began, std::optional<std::int64_t> ended,
                       sim::Victims victims) {
  sim::FaultRecord record;
  record.began = at_second(began);
  if (ended) record.ended = at_second(*ended);
  record.victims = std::move(victims);
  return record;
}

Nodes healthy(const std::vector<sim::FaultRecord>& faults) {
  return healthy_nodes(faults, kMachines, at_second(10), at_second(12));
}

TEST_CASE("a node is healthy while no fault affects it") {
  CHECK(healthy({}) == Nodes{kN1, kN2, kN3, kN4, kN5});
  CHECK(healthy({fault(5, 10, {{kN1}, {}}), fault(12, 20, {{kN2}, {}})}).size() == 5);
  CHECK(healthy({fault(5, 11, {{kN1}, {}})}) == Nodes{kN2, kN3, kN4, kN5});
  CHECK(healthy({fault(11, 20, {{kN5}, {}})}) == Nodes{kN1, kN2, kN3, kN4});
  CHECK(healthy({fault(1, std::nullopt, {{kN3}, {}})}) == Nodes{kN1, kN2, kN4, kN5});
  CHECK(healthy({fault(11, 20, {})}).empty());
  CHECK(healthy({fault(11, 20, {{kClient}, {}})}).empty());
}

TEST_CASE("nodes are healthy as a group while no fault affects the links between them") {
  const auto cut = [](const Nodes& some, const Nodes& others) {
    return fault(5, 20, {{}, {sim::LinkSet::between({some, others})}});
  };
  CHECK(healthy({cut({kN1, kN2}, {kN3, kN4, kN5})}) == Nodes{kN3, kN4, kN5});
  CHECK(healthy({cut({kN1}, {kN2})}).size() == 4);
  CHECK(healthy({cut({kN1}, {kN2}), cut({kN3}, {kN4})}).size() == 3);
  CHECK(healthy({cut({kN1}, {kClient})}) == Nodes{kN2, kN3, kN4, kN5});
  CHECK(healthy({fault(5, 20, {{}, {sim::LinkSet::one_way({kN1}, {kN2, kN3, kN4, kN5})}})}) ==
        Nodes{kN2, kN3, kN4, kN5});
  CHECK(healthy({fault(5, 20, {{}, {sim::LinkSet::all()}})}).empty());
}

// Simulated runs

const std::string kHalfCut =
    "steps:\n"
    "  - {wait: 2s}\n"
    "  - {operator: transfer, to: n1}\n"
    "  - {one_way: {from: [n2, n3], to: [n1]}}\n";

RunResult run(const std::string& cluster, const std::string& more) {
  const std::string text = "sim: 1\nnodes: {count: 3, " + cluster +
                           "}\ntime: {run: 8s, recover: 1s}\nworkload: {rate: 20/s}\n" + more +
                           "check: [{available: {served_within: 1500ms}}]\n";
  const LoadedScenario loaded = load_scenario_text("test.yaml", text, protocols::registry());
  for (const Diagnostic& diagnostic : loaded.diagnostics) MESSAGE(render(diagnostic, false));
  REQUIRE(loaded.scenario.has_value());
  RunOptions options;
  options.keep_events = true;
  const protocols::ProtocolSpec* spec =
      protocols::find_protocol(protocols::registry(), loaded.scenario->protocol);
  RunResult result = run_scenario(*loaded.scenario, *spec, options);
  REQUIRE(result.checks.size() == 1);
  return result;
}

TEST_CASE("a healthy majority that serves no request violates liveness") {
  const std::string steady = "run: raft, settings: {pre_vote: on, check_quorum: on}";
  const RunResult good = run(steady, kHalfCut);
  CHECK(good.checks.front().verdict == RunVerdict::pass);
  CHECK(good.checks.front().summary == "served within 1500ms while 2 of 3 nodes were healthy");
  const RunResult bad = run(steady + ", variant: leader_without_majority", kHalfCut);
  const CheckResult& check = bad.checks.front();
  CHECK(check.verdict == RunVerdict::violation);
  CHECK(check.code == "AVL002");
  CHECK(
      check.title.find("though n2 and n3 were healthy: raft promises to serve with 2 of 3 nodes") !=
      std::string::npos);
  REQUIRE(check.outage.has_value());
  const sim::Time began = check.outage->began;
  WaitGraph waits(bad, 3, {began, began + seconds(1)});
  for (const sim::TraceEvent& event : bad.trace.events) waits.add(event);
  const std::vector<std::string> lines = waits.diagnostic().lines;
  REQUIRE(!lines.empty());
  CHECK(lines.back().ends_with(
      " waits for n2 and n3: AppendEntries arrives, but the reply is lost (cut)"));
}

TEST_CASE("an outage is not a violation without a liveness guarantee") {
  const std::string faults =
      "faults:\n  - {at: 2s, crash: n1, for: 4s}\n"
      "  - {at: 2s, crash: n2, for: 4s}\n";
  const RunResult both = run("run: raft", faults);
  CHECK(both.checks.front().verdict == RunVerdict::pass);
  CHECK(both.checks.front().summary.ends_with(" was outside the guarantee"));
  const RunResult crashed =
      run("run: primary_backup", "faults:\n  - {at: 2s, crash: n1, for: 4s}\n");
  CHECK(crashed.cluster.nodes_needed.front().count == 3);
  CHECK(crashed.checks.front().verdict == RunVerdict::pass);
}

}  // namespace
}  // namespace ordeal::tools
