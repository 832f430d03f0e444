#include <doctest/doctest.h>

#include "sim/faults/operate.hpp"
#include "tests/tools/fake_deployment.hpp"

namespace ordeal::tools::phase_tests {
namespace {

using namespace std::chrono_literals;
using Response = FakeDeployment::Response;

constexpr sim::NodeId kDb2{1};

// Takes the given steps, and logs its start as "(NAME)" and each step as its name.
struct ScriptedPhase final : DeploymentPhase {
  ScriptedPhase(char letter, std::string& events, std::vector<PhaseStep> script)
      : name(letter), log(events), steps(std::move(script)) {}
  void start() override { log += {'(', name, ')'}; }
  PhaseStep advance() override {
    log += name;
    return steps.at(next++);
  }
  bool has_new_work() const override { return next < steps.size(); }

  char name;
  std::string& log;
  std::vector<PhaseStep> steps;
  std::size_t next = 0;
};

ReplicaOptions& compare_replicas(NodeGroup& group) {
  ReplicaOptions& options = group.replicas.emplace();
  options.state = {"dump"};
  options.within = 5s;
  return options;
}

void allow_replacement(NodeGroup& group) {
  RejoinOptions rejoin{{"add"}, {}, {"promote"}, {}};
  rejoin.environment.set("CLUSTER", "existing");
  group.commands.set("replace", {{"remove"}, false, rejoin});
}

void request_replacement(FakeDeployment& fake, sim::NodeId node) {
  fake.world.node(node).emit(sim::CommandRequested{"replace"});
}

void fail_program(FakeDeployment& fake, const std::string& name) {
  fake.respond = [name](auto&, auto& program) {
    return Response{"x=1\n", program == name ? 1 : 0};
  };
}

TEST_CASE("phases take their turns in order") {
  FakeDeployment fake;
  std::string log;
  const auto add = [&](char name, std::vector<PhaseStep> steps) {
    fake.phases.add(std::make_unique<ScriptedPhase>(name, log, std::move(steps)));
  };
  SUBCASE("the next one starts in the same instant, with one check of readiness") {
    add('a', {PhaseStep::wait(1s), PhaseStep::finished()});
    fake.phases.add(nullptr);
    add('b', {PhaseStep::wait(2s), PhaseStep::finished()});
    CHECK((fake.end() == 3s));
    CHECK(log == "(a)aa(b)bb");
    CHECK(fake.recheck_count == 3);
  }
  SUBCASE("none starts after the end of the run") {
    add('a', {PhaseStep::end_run()});
    add('b', {PhaseStep::finished()});
    fake.end();
    fake.phases.advance();
    CHECK(log == "(a)a");
  }
  SUBCASE("one with new work interrupts a later one") {
    add('a', {PhaseStep::finished(), PhaseStep::wait(1s), PhaseStep::finished()});
    add('b', {PhaseStep::wait(1s), PhaseStep::finished()});
    fake.end();
    CHECK(log == "(a)a(b)baab");
  }
}

TEST_CASE("the test phase runs the commands of each stage") {
  FakeDeployment fake;
  TestPlan& plan = fake.config.tests.emplace();
  plan.first = {Arguments{"seed"}};
  plan.once = {Arguments{"pay"}};
  plan.finally = {Arguments{"audit"}};
  SUBCASE("a failed test does not hide a later one") {
    fail_program(fake, "pay");
    REQUIRE(fake.begin({make_test_phase}));
    fake.end();
    CHECK(fake.commands == Arguments{"test-runner seed", "test-runner pay", "test-runner audit"});
    CHECK(fake.result("pay").starts_with("exit 1"));
    CHECK(fake.result("audit") == "held");
  }
  SUBCASE("a failure in the set-up ends the run") {
    fail_program(fake, "seed");
    CHECK_FALSE(fake.begin({make_test_phase}));
    CHECK(fake.commands.size() == 1);
  }
}

TEST_CASE("the operator phase lasts until a member has been replaced") {
  FakeDeployment fake;
  allow_replacement(fake.db());
  REQUIRE(fake.begin({make_operator_phase}));
  request_replacement(fake, kDb2);
  SUBCASE("each step runs once") {
    fake.end();
    CHECK(fake.commands == Arguments{"db2 remove", "db2 add", "db2 promote"});
    CHECK(fake.variables[kDb2]["CLUSTER"] == "existing");
    CHECK_FALSE(fake.phases.any(&DeploymentPhase::is_changing_cluster));
  }
  SUBCASE("a step that keeps failing is a violation, and blocks other replacements") {
    fail_program(fake, "remove");
    fake.world.run_for(1s);
    request_replacement(fake, {0});
    CHECK((fake.end() == SupervisionCheck::kReadyTimeout));
    CHECK(fake.result("servers-ready") == "not replaced");
    CHECK(fake.phases.any(&DeploymentPhase::excuses_exit, kDb2));
    CHECK_FALSE(fake.phases.any(&DeploymentPhase::excuses_exit, sim::NodeId{0}));
    CHECK(std::ranges::count(fake.commands, "db1 remove") == 0);
  }
}

TEST_CASE("the readiness phase waits for a restarted server") {
  FakeDeployment fake;
  compare_replicas(fake.db());
  REQUIRE(fake.begin());
  fake.hanging = {"db2"};
  fake.world.kill(kDb2);
  fake.world.start(kDb2);
  SUBCASE("that is slow") {
    fake.world.kernel().at(sim::Time{20s}, [&] { fake.hanging.clear(); });
    fake.end();
    CHECK(fake.result("servers-ready") == "held");
    CHECK(fake.result("replicas-agree") == "held");
  }
  SUBCASE("and ends the run if it hangs") {
    fake.end();
    CHECK(fake.result("servers-ready") == "never ready");
    CHECK(fake.commands == Arguments{"db1 dump"});  // The initial state.
  }
}

TEST_CASE("only a regression waits for a server's first start") {
  for (const bool is_regression : {false, true}) {
    FakeDeployment fake;
    if (is_regression) fake.expected.guarded.name = "no-crash";
    fake.hanging = {"db2"};
    REQUIRE(fake.begin({make_readiness_phase}));
    fake.world.kernel().at(sim::Time{20s}, [&] { fake.hanging.clear(); });
    fake.end();
    CHECK(fake.world.failure().has_value() != is_regression);
  }
}

TEST_CASE("both kinds of comparison reach the same verdicts") {
  struct Case {
    Response of_db2;
    sim::Duration lasts;  // From its first reading.
    std::string result;
  };
  for (const Case& each : {Case{{"x=2\n"}, 1s, "held"}, Case{{"x=2\n"}, 1h, "different state"},
                           Case{{"x=1\n", 1}, 1h, "unreadable state"}}) {
    for (const bool pauses : {false, true}) {
      FakeDeployment fake;
      compare_replicas(fake.db());
      if (pauses) fake.db().replicas->after = 3h;
      std::optional<sim::Time> until;
      fake.respond = [&](auto& node, auto&) {
        if (!until && node == "db2") until = fake.world.now() + each.lasts;
        return node == "db2" && fake.world.now() < *until ? each.of_db2 : Response{"x=1\n"};
      };
      REQUIRE(fake.begin());
      CHECK((fake.end() > 3h) == pauses);
      CHECK(fake.result("replicas-agree") == each.result);
      CHECK(fake.result("survives-restart") == (pauses ? "held" : "undeclared"));
    }
  }
}

TEST_CASE("a state that never changes is no evidence") {
  for (const bool changes : {false, true}) {
    FakeDeployment fake;
    fake.evidence = {};
    compare_replicas(fake.db());
    fake.respond = [&](auto&, auto&) {
      return Response{changes && fake.commands.size() > 1 ? "x=2\n" : "x=1\n"};
    };
    REQUIRE(fake.begin());
    fake.end();
    CHECK(fake.result("replicas-agree") == (changes ? "held" : "unchecked"));
  }
}

TEST_CASE("a state command that fails on every replica fails the run") {
  FakeDeployment fake;
  compare_replicas(fake.db());
  SUBCASE("in the last comparison") {}
  SUBCASE("in the recovery check") { fake.db().replicas->after = 3h; }
  fail_program(fake, "dump");
  REQUIRE(fake.begin());
  fake.end();
  CHECK(fake.world.failure().has_value());
}

TEST_CASE("the recovery phase finds a state that a restart loses") {
  FakeDeployment fake;
  compare_replicas(fake.db()).after = 3h;
  fake.respond = [&](auto&, auto&) {
    return Response{fake.world.kernel().machine(kDb2).incarnation == 1 ? "x=1\n" : "x=0\n"};
  };
  REQUIRE(fake.begin({make_recovery_phase}));
  fake.end();
  CHECK(fake.result("replicas-agree") == "held");
  CHECK(fake.result("survives-restart") == "different state");
}

TEST_CASE("comparisons during the run hold the clients, and precede the recovery check") {
  FakeDeployment fake;
  ReplicaOptions& options = compare_replicas(fake.db());
  options.every = 1s;
  options.after = 3h;
  REQUIRE(fake.begin());
  fake.world.run_for(1010ms);
  CHECK(fake.phases.any(&DeploymentPhase::holds_clients));
  fake.world.run_for(100ms);
  CHECK_FALSE(fake.phases.any(&DeploymentPhase::holds_clients));
  CHECK(fake.commands.size() == 1 + 3);  // The first has read the initial state.
  fake.end();
  CHECK(std::ranges::count(fake.commands, "db2 dump") == 5);
  CHECK(fake.result("replicas-agree") == "held");
  CHECK(fake.result("survives-restart") == "held");
}

TEST_CASE("the recovery check of one group is no evidence about another") {
  for (const bool is_empty : {false, true}) {
    FakeDeployment fake;
    compare_replicas(fake.db()).after = 3h;
    compare_replicas(fake.add_group("cache"));
    fake.respond = [&](auto& node, auto&) {
      return Response{is_empty && node.starts_with("cache") ? "" : "x=1\n"};
    };
    REQUIRE(fake.begin());
    fake.end();
    CHECK(fake.result("replicas-agree") == (is_empty ? "unchecked" : "held"));
    CHECK(fake.properties.all().size() == 4);
  }
}

}  // namespace
}  // namespace ordeal::tools::phase_tests
