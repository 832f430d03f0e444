// Tests that a counterexample has the cause of the original failure: a correct protocol passes it.

#include <algorithm>
#include <filesystem>

#include "protocols/api/world_properties.hpp"
#include "tests/scale.hpp"
#include "tests/tools/shrink_fixtures.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools::shrink_test {
namespace {

struct TicketDrawn {
  std::uint64_t ticket = 0;
};
BOOST_DESCRIBE_STRUCT(TicketDrawn, (), (ticket))

// A node of a protocol that needs both time and randomness. It is idle for the first three seconds,
// retries until a random attempt succeeds, and then draws a unique ticket. After a restart, the
// variant `stuck` never draws one, and `constant`, which never retries, always draws the same.
class LotteryNode {
 public:
  using Handles = sim::Handles<>;
  LotteryNode(sim::Node& node, const std::string& variant) {
    const std::string bug = node.kernel().now() > sim::Time{} ? variant : "";
    node.spawn("lottery", [&node, bug, retries = variant != "constant"] {
      do {
        node.sleep(std::chrono::milliseconds(100));
      } while (bug == "stuck" || node.kernel().now() < sim::Time{} + std::chrono::seconds(3) ||
               (retries && node.draw_below("attempt", 4) == 0));
      node.emit(TicketDrawn{bug == "constant" ? 7 : node.draw_below("ticket", 1U << 30)});
    });
  }
};

class LotteryProperties : public protocols::WorldProperties {
 public:
  explicit LotteryProperties(const protocols::Cluster& cluster)
      : WorldProperties(cluster.world), nodes_(cluster.nodes.size()) {
    world_.watch_lifecycle([this](sim::NodeId id) { holders_.erase(id); });
    world_.watch<TicketDrawn>([this](const TicketDrawn& drawn, sim::Node& node) {
      holders_.insert(node.id());
      expect(differ_, tickets_.insert(drawn.ticket).second ? "" : "a ticket was drawn twice");
    });
  }
  void finish() override { expect(all_draw_, holders_.size() == nodes_ ? "" : "no ticket"); }

 private:
  const std::size_t differ_ = declare("tickets-differ", protocols::PropertyKind::always);
  const std::size_t all_draw_ = declare("all-draw", protocols::PropertyKind::eventually);
  const std::size_t nodes_;
  std::set<sim::NodeId> holders_;
  std::set<std::uint64_t> tickets_;
};

protocols::ProtocolSpec lottery() {
  protocols::ProtocolSpec spec;
  spec.name = "lottery";
  spec.variants = {{"stuck", "draws no ticket"}, {"constant", "draws the same ticket"}};
  spec.boot = [](const protocols::Cluster& cluster, sim::NodeId) {
    return sim::runs<LotteryNode>(cluster.variant);
  };
  spec.properties = [](const protocols::Cluster& cluster) {
    return std::make_unique<LotteryProperties>(cluster);
  };
  return spec;
}

RunRecord first_seed_record(const Scenario& scenario, const protocols::ProtocolSpec& spec) {
  RunOptions options;
  options.seed = scenario.seeds.first;
  return record_of(scenario, run_scenario(scenario, spec, options));
}

// Returns the title of the failure that the correct protocol has in `scenario`, or an empty string.
std::string failure_without_variant(Scenario scenario, const protocols::ProtocolSpec& spec) {
  scenario.variant.clear();
  for (Step& step : scenario.steps) step.result.is_any = true;
  const RunRecord record = first_seed_record(scenario, spec);
  return is_shrinkable(record) ? record.key.code + ' ' + record.title : "";
}

// Returns one scenario for each variant that has a scenario which expects a violation.
std::vector<std::string> variant_scenarios() {
  std::set<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("scenarios")) {
    const bool is_real = entry.path().parent_path().filename() == "real";
    if (entry.path().extension() == ".yaml" && !is_real) files.insert(entry.path().string());
  }
  std::map<std::string, std::string> by_variant;
  for (const std::string& file : files) {
    const auto scenario = load_scenario(file, protocols::registry()).scenario;
    if (!scenario || scenario->variant.empty() || !scenario->expect.violation) continue;
    by_variant.emplace(scenario->protocol + '/' + scenario->variant, file);
  }
  std::vector<std::string> chosen;
  for (const auto& [variant, file] : by_variant) chosen.push_back(file);
  return chosen;
}

}  // namespace

TEST_CASE("shrinking leaves a protocol the time and randomness that it needs, without an oracle") {
  const protocols::ProtocolSpec spec = lottery();
  const auto check_cause = [&](const std::string& variant, const std::string& rest,
                               std::size_t restarts) {
    CAPTURE(variant);
    CAPTURE(rest);
    const LoadedScenario read = load_scenario_text(
        "lottery.yaml",
        "sim: 1\nnodes: {count: 3, run: lottery, variant: " + variant +
            "}\nclients: {count: 0}\nfaults:\n  - {at: 1s, pause: n3, for: 100ms}\n"
            "  - {at: 4s, crash: n1, for: 1s}\n"
            "  - {at: 6s, crash: n2, for: 1s}\n" +
            rest,
        {spec});
    for (const Diagnostic& diagnostic : read.diagnostics) MESSAGE(render(diagnostic, false));
    REQUIRE(read.scenario.has_value());
    const RunRecord failure = first_seed_record(*read.scenario, spec);
    REQUIRE(failure.verdict == RunVerdict::violation);
    ShrinkOptions options;
    options.limits = {1, 20'000'000};
    options.compares_variant = false;
    const auto small = shrink(*read.scenario, spec, failure, options);
    REQUIRE(small.has_value());
    CHECK(small->is_minimal);
    CHECK(small->scenario.faults.size() == restarts);
    CHECK(failure_without_variant(small->scenario, spec) == "");
  };
  check_cause("stuck", "time: {run: 10s, recover: 2s}\n", 1);
  check_cause("stuck", "time: {run: 10s, recover: 0s}\n", 1);
  check_cause("constant", "time: {run: 10s, recover: 2s}\n", 2);
}

// The nightly tests cover every variant, and the others a sample. Nearly all must get by without
// the variant as an oracle, as a user's protocol has to.
TEST_CASE("the counterexample of a variant passes on the correct protocol") {
  const std::vector<std::string> files = variant_scenarios();
  REQUIRE(files.size() > 300);
  const std::size_t stride = test_scale() > 1 ? 1 : 40;
  std::size_t shrunk_count = 0;
  std::size_t oracle_count = 0;
  for (std::size_t i = 0; i < files.size(); i += stride) {
    CAPTURE(files[i]);
    const Failing failing = first_failure(files[i]);
    const protocols::ProtocolSpec& spec = protocol_of(failing.scenario);
    if (!failure_without_variant(failing.scenario, spec).empty()) continue;
    ShrinkOptions options;
    options.limits = {2, 500'000};
    options.starts_with_original = true;
    for (const bool compares_variant : {false, true}) {
      options.compares_variant = compares_variant;
      const auto small = shrink(failing.scenario, spec, failing.record, options);
      if (!small) break;
      const auto read = load_scenario_text("-", resolved_text(small->scenario), {spec}).scenario;
      CHECK(read.has_value());
      const std::string other = failure_without_variant(small->scenario, spec);
      shrunk_count += other.empty() ? 1 : 0;
      if (other.empty()) break;
      // Without the variant as an oracle, a changed setting or fault may add a second cause.
      CAPTURE(other);
      CHECK_FALSE(compares_variant);
      ++oracle_count;
    }
  }
  CHECK(shrunk_count * stride * 10 >= files.size() * 7);
  CHECK(oracle_count <= 1 + shrunk_count / 25);
}

// This fuzz draw once shrank to an endless split vote without any fault. It passes once Raft can
// elect a leader after a server restarts with its own removal in its log.
TEST_CASE("a cluster that is leaderless after a restart shrinks to a run with a restart") {
  const auto drawn =
      load_scenario("tests/tools/reported/raft_leaderless_draw.yaml", protocols::registry());
  REQUIRE(drawn.scenario.has_value());
  const RunRecord record = first_seed_record(*drawn.scenario, protocol_of(*drawn.scenario));
  if (record.verdict != RunVerdict::violation) return;
  const auto small =
      shrink(*drawn.scenario, protocol_of(*drawn.scenario), record, {{1, 2'000'000}, {}, {}});
  REQUIRE(small.has_value());
  CHECK(std::ranges::any_of(small->record.faults, [](const RunRecord::FaultSummary& fault) {
    return fault.kind == "crash" || fault.kind == "kill";
  }));
}

TEST_CASE("a search that its budget ends returns a counterexample that is not called minimal") {
  const Failing failing = first_failure("scenarios/raft/vote_without_log_check.yaml");
  ShrinkOptions options;
  options.limits = {1, 1};
  options.starts_with_original = true;
  const auto best =
      shrink(failing.scenario, protocol_of(failing.scenario), failing.record, options);
  REQUIRE(best.has_value());
  CHECK_FALSE(best->is_minimal);
  CHECK(first_seed_record(best->scenario, protocol_of(failing.scenario)).key.code ==
        failing.record.key.code);
}

}  // namespace ordeal::tools::shrink_test
