// Tests scenarios, checks and reports with a protocol that has two kinds of machine and several
// components on a node.

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "protocols/algorithms/consensus/service.hpp"
#include "protocols/lib/key_value.hpp"
#include "tools/analysis/fuzz/fuzzer.hpp"
#include "tools/analysis/shrink/message_faults.hpp"
#include "tools/analysis/shrink/simplify.hpp"
#include "tools/core/run/healthy_nodes.hpp"
#include "tools/core/run/node_states.hpp"
#include "tools/core/run/regression_conditions.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools::components_test {
namespace {

using protocols::Cluster;
using protocols::consensus::Group;
using StoreReplica = protocols::rsm::Replica<protocols::key_value::Store>;

// Every store node is in two consensus groups. The directory nodes form a third.
std::vector<Group> groups_of(const Cluster& cluster) {
  const protocols::consensus::Options options = protocols::consensus::group_of(cluster).options;
  return {{"left", cluster.nodes, options},
          {"right", cluster.nodes, options},
          {"map", cluster.group("directory"), options}};
}

class Server {
 public:
  using Handles = sim::Handles<>;

  Server(sim::Node& node, const std::vector<Group>& groups) {
    for (const Group& group : groups) {
      if (!group.has(node.id())) continue;
      replicas_.push_back(
          std::make_unique<StoreReplica>(node.component(group.component), group.replica_options()));
    }
  }
  void start() {
    for (const auto& replica : replicas_) replica->start();
  }

 private:
  std::vector<std::unique_ptr<StoreReplica>> replicas_;
};

// Reads the directory before each operation. The key x is in `left`, and the others in `right`.
class RoutingClient final : public protocols::Client {
 public:
  RoutingClient(const Cluster& cluster, sim::Node& machine, protocols::ProcessNumber process,
                const protocols::ClientOptions& options) {
    for (const Group& group : groups_of(cluster)) {
      stores_.push_back(std::make_unique<protocols::key_value::StoreClient>(
          group.client(machine, process, options), "term"));
    }
  }
  protocols::Outcome perform(const protocols::Operation& operation) override {
    const protocols::Outcome lookup = stores_[2]->perform({protocols::Function::read, "map"});
    if (lookup.type != protocols::OutcomeType::ok) return lookup;
    return stores_[operation.key == "x" ? 0 : 1]->perform(operation);
  }

 private:
  std::vector<std::unique_ptr<protocols::Client>> stores_;
};

protocols::ProtocolSpec make_duo() {
  auto spec = protocols::consensus::service_spec("duo", "", {"register"}, nullptr, {"Read"});
  spec.groups = {{"store", ""}, {"directory", "", 3, 5, protocols::majority_of}};
  spec.vocabulary.components = [](const protocols::Settings&) {
    return std::vector<std::string>{"left", "right", "map"};
  };
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Server>(groups_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, protocols::ProcessNumber process,
                   const protocols::ClientOptions& options) {
    return std::make_unique<RoutingClient>(cluster, machine, process, options);
  };
  spec.properties = [](const Cluster& cluster) {
    auto properties = std::make_unique<protocols::CombinedProperties>();
    for (const Group& group : groups_of(cluster)) group.add_properties(*properties, cluster.world);
    return properties;
  };
  return spec;
}

const protocols::ProtocolSpec& duo() {
  static const protocols::ProtocolSpec spec = make_duo();
  return spec;
}

LoadedScenario load_duo(const std::string& more,
                        const std::string& nodes = "{count: 3, run: duo}") {
  return load_scenario_text(
      "-",
      "sim: 1\nnodes: " + nodes + "\nworkload: {rate: 5/s}\ntime: {run: 5s, recover: 1s}\n" + more,
      {duo()});
}

// Returns the result of printing `scenario` and loading that text.
Scenario reloaded(const Scenario& scenario) {
  const std::string text = resolved_text(scenario);
  const LoadedScenario loaded = load_scenario_text("-", text, {duo()});
  REQUIRE_MESSAGE(loaded.scenario.has_value(), text);
  CHECK(loaded.scenario->resolved == text);
  return *loaded.scenario;
}

Scenario duo_scenario(const std::string& more, const std::string& nodes = "{count: 3, run: duo}") {
  return reloaded(load_duo(more, nodes).scenario.value());
}

CheckResult liveness_under(const std::string& faults) {
  const std::string check = "check: [{available: {served_within: 2s}}]\n";
  return run_scenario(duo_scenario(check + "faults: [" + faults + "]"), duo(), {}).checks.front();
}

TEST_CASE("liveness needs enough healthy nodes of each kind") {
  // Four of the six nodes are healthy.
  const CheckResult excused =
      liveness_under("{at: 1s, crash: directory1}, {at: 1s, crash: directory2}");
  CHECK(excused.verdict == RunVerdict::pass);
  CHECK(excused.summary.find("2 of 3 store nodes and 2 of 3 directory nodes") != std::string::npos);
  CHECK(excused.summary.ends_with("outside the guarantee"));
  CHECK(liveness_under("{at: 1s, crash: minority}").summary.ends_with("were healthy"));
}

TEST_CASE("a gray failure of the leader of any component excuses an outage") {
  for (const std::string role : {"left.leader", "right.leader", "map.leader", "map.follower"}) {
    const RunResult result =
        run_scenario(duo_scenario("faults: [{at: 1s, stall: " + role + "}]"), duo(), {});
    const sim::Time begin = result.faults.at(0).began;
    const bool is_excused =
        gray_failure_of_leader(result, begin, begin + std::chrono::milliseconds(1)) != nullptr;
    CHECK(is_excused == role.ends_with("leader"));
  }
}

TEST_CASE("random faults leave a majority of each kind") {
  const Scenario scenario =
      duo_scenario("faults: [{every: 100ms, random: [crash], for: 1m}]", "{count: 5, run: duo}");
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    RunOptions options;
    options.seed = seed;
    const RunResult result = run_scenario(scenario, duo(), options);
    CHECK(result.faults.size() == 3);
    CHECK(std::ranges::count_if(result.faults, [](const sim::FaultRecord& fault) {
            return fault.victims.nodes.front().value >= 5;
          }) == 1);
  }
}

TEST_CASE("a node has a role and a state in each component") {
  const Scenario scenario = duo_scenario("faults: [{id: f, at: 2s, pause: store.right.leader}]");
  const std::string line =
      node_statuses_at(sim::Time{} + std::chrono::seconds(1), scenario, duo(), {}).front();
  for (const char* part : {"n1  left.", ", right.", "  left.log", "  right.log"}) {
    CHECK_MESSAGE(line.find(part) != std::string::npos, line);
  }
  const RunResult result = run_scenario(scenario, duo(), {});
  using Kind = FailureCondition::Kind;
  for (const char* role : {"leader", "left.leader", "right.leader", "map.leader"}) {
    CHECK(describe_unmet({Kind::fault, "f", role, ""}, result) == "");
  }
  CHECK(describe_unmet({Kind::fault, "f", "map.leader", "n1"}, result) != "");
  CHECK(describe_unmet({Kind::failpoint, "vote_granted", "", ""}, result) == "");
}

TEST_CASE("the error for an unknown qualified name lists the components") {
  for (const char* fault : {"crash: lefty.leader", "drop: top.Vote", "crash: {role: up.leader}"}) {
    const LoadedScenario loaded = load_duo("faults: [{at: 1s, " + std::string(fault) + "}]");
    CHECK(loaded.diagnostics.at(0).help.ends_with("its components: left, right, map"));
  }
}

TEST_CASE("a lost message of a component becomes a fault that names the component") {
  Scenario scenario = duo_scenario("override: {net/c1>directory1/map.Read/1/lost: true}");
  const std::vector<MessageFault> faults = overrides_as_faults(scenario, duo());
  REQUIRE(faults.size() == 1);
  scenario.faults = {faults.front().fault};
  CHECK(reloaded(scenario).resolved.find("drop: map.Read") != std::string::npos);
}

TEST_CASE("shrinking removes nodes from each group, and faults in zones that disappear") {
  const Scenario scenario = duo_scenario(
      "network: {between_zones: 5ms}\nfaults: [{at: 1s, crash: {zone: d}}]",
      "[{name: dir, count: 5, run: duo.directory}, {count: 4, run: duo, zones: [a, b, c, d]}]");
  std::set<std::pair<std::size_t, std::size_t>> sizes;
  for (const Scenario& simpler : simplifications(scenario, duo())) {
    const Scenario valid = reloaded(simpler);
    sizes.emplace(valid.groups[0].nodes.size(), valid.groups[1].nodes.size());
  }
  CHECK(sizes == decltype(sizes){{3, 5}, {4, 4}, {4, 5}});
  const Scenario small = reloaded(with_at_most_nodes(scenario, duo(), 3));
  CHECK(small.nodes.size() == 6);
  CHECK(small.faults.empty());
}

TEST_CASE("fuzzing varies the size of each group and targets the leaders of components") {
  FuzzTemplate base{duo_scenario(""), &duo()};
  prepare_for_fuzzing(base, {});
  const Fuzzer fuzzer(base);
  std::set<std::size_t> stores, directories;
  std::string all;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const Scenario drawn = reloaded(fuzzer.draw(seed).scenario);
    stores.insert(drawn.groups[0].nodes.size());
    directories.insert(drawn.groups[1].nodes.size());
    all += drawn.resolved;
  }
  CHECK(stores.size() == 3);
  CHECK(directories.size() == 3);
  CHECK(all.find(".leader") != std::string::npos);
}

}  // namespace
}  // namespace ordeal::tools::components_test
