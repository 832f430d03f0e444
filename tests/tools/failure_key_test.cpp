// Tests failure keys and patterns, and the analyses that repeat a failure.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "protocols/api/world_properties.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/sweep/failure_groups.hpp"
#include "tools/core/sweep/fault_attribution.hpp"

namespace failure_key_test {
namespace {

using namespace ordeal;
using namespace ordeal::tools;
using Present = std::set<std::string>;

const FailureKey kExit{"PRP001", "no-crash", "db", "exit 70"};

// Returns a failed run with one fault of each of `kinds`, whose id is its kind.
RunRecord failed_run(const Present& kinds) {
  RunRecord run;
  run.verdict = RunVerdict::violation;
  run.expected = false;
  run.events = 1;
  run.key = kExit;
  run.failures = {{kExit, run.verdict, "", 100}};
  for (const std::string& kind : kinds) run.faults.push_back({kind, kind, "", 1});
  return run;
}

Reproducer fake(const Present& kinds, bool (*fails)(const Present&),
                Recurrence otherwise = Recurrence::no_failure) {
  return Reproducer([=](const Variation& variation) {
    Present left = kinds;
    for (const std::string& id : variation.disabled_faults) left.erase(id);
    Reproduction outcome{fails(left) ? Recurrence::same_failure : otherwise, failed_run(left)};
    if (!fails(left)) outcome.record.failures.clear();
    return outcome;
  });
}

TEST_CASE("a pattern matches whole parts of a key, with * for any text") {
  const FailureKey test{"PRP001", "pytest", "a.py::test_x[1-2]"};
  CHECK(FailurePattern::of(test).matches(test));
  CHECK(FailurePattern{"pytest"}.matches(test));
  CHECK(FailurePattern{.subject = "*::test_x[*]"}.matches(test));
  CHECK(!FailurePattern{.subject = "test_x*"}.matches(test));
  CHECK(!FailurePattern{.cause = "exit 7"}.matches(kExit));
  CHECK(!FailurePattern{.subject = "db*b"}.matches(kExit));
  CHECK(!FailurePattern::of({.subject = "d*"}).matches(kExit));
  CHECK(FailurePattern::of({.subject = "d*"}).matches({.subject = "d*"}));
  CHECK(!FailurePattern{"broken"}.matches(kExit));
}

TEST_CASE("if A and one of B, C and D are needed, only E is not needed") {
  using enum FaultNeed;
  const Present all = {"a", "b", "c", "d", "e"};
  const auto fails = [](const Present& left) {
    return left.contains("a") && left.count("b") + left.count("c") + left.count("d") > 0;
  };
  std::vector<FaultNeed> needs;
  for (const auto& each : blame_faults(fake(all, fails), failed_run(all)))
    needs.push_back(each.need);
  CHECK(needs == std::vector{needed, alternative, alternative, alternative, not_needed});
  CHECK(blame_faults(fake(all, fails, Recurrence::undecided), failed_run(all))[0].need ==
        undecided);
}

TEST_CASE("a run that another failure ends early decides nothing") {
  RunResult result;
  result.simulated = sim::Duration(50);
  CHECK(recurrence_of(result, kExit) == Recurrence::no_failure);
  result.failure.emplace();
  CHECK(recurrence_of(result, kExit, sim::Time{sim::Duration(60)}) == Recurrence::undecided);
  CHECK(recurrence_of(result, kExit, sim::Time{sim::Duration(40)}) == Recurrence::no_failure);
}

TEST_CASE("failures with the same key are grouped by required faults, not by message") {
  const Present all = {"crash", "pause", "slow"};
  FailureClassifier classifier;
  FailureGroups groups;
  const auto add = [&](const std::string& description, bool (*fails)(const Present&)) {
    RunRecord run = failed_run(all);
    run.failures[0].description = description;
    classifier.classify(run, fake(all, fails), {});
    return groups.add(run).front();
  };
  CHECK(add("one", [](const Present& left) { return left.contains("crash"); }) == 0);
  CHECK(add("two", [](const Present& left) { return left.contains("crash"); }) == 0);
  CHECK(add("one", [](const Present& left) {
          return left.contains("crash") || left.contains("pause");
        }) == 1);
  CHECK(groups.all()[1].needs_text() == " (needs pause)");
  CHECK(groups.all()[1].without_other_faults.contains("faults/crash/happens"));
}

TEST_CASE("a first failure that needs two kinds of fault does not absorb the bugs of each") {
  const Present all = {"crash", "pause"};
  FailureClassifier classifier;
  FailureGroups groups;
  const auto add = [&](bool (*fails)(const Present&)) {
    RunRecord run = failed_run(all);
    classifier.classify(run, fake(all, fails), {});
    return groups.add(run).front();
  };
  CHECK(add([](const Present& left) { return left.size() == 2; }) == 0);
  CHECK(add([](const Present& left) { return left.contains("crash"); }) == 0);
  CHECK(add([](const Present& left) { return left.contains("pause"); }) == 1);
  CHECK(groups.all()[0].needs_text() == " (needs crash)");
}

TEST_CASE("a failure that a later fault repeats still needs a fault") {
  RunRecord run = failed_run({"pause"});  // It ended before the crash.
  const auto fails = [](const Present& left) { return !left.empty(); };
  FailureClassifier().classify(run, fake({"pause", "crash"}, fails), {});
  CHECK(run.failures[0].needs == std::vector<std::string>{"pause"});
}

// One rule is violated at every start, and the other one at a restart.
class TwoRules : public protocols::WorldProperties {
 public:
  explicit TwoRules(sim::World& world) : WorldProperties(world) {
    const std::size_t tidy = declare("tidy", protocols::PropertyKind::always);
    world.watch_roles([this, tidy](sim::Node& node) {
      if (node.role() != "keeper") return;
      expect(tidy, "it has started");
      expect(tidy, ++starts_ == 1 ? "" : "it has restarted");
    });
  }

 private:
  int starts_ = 0;
};

TEST_CASE("two rules of one property are listed, shrunk and kept apart") {
  auto catalog = cli_test::specs();
  catalog[0].properties = [](const protocols::Cluster& cluster) {
    return std::make_unique<TwoRules>(cluster.world);
  };
  cli_test::TestDirectory folder(catalog);
  const std::string file = folder.scenario("two", "", "faults: [{at: 1s, crash: n1, for: 10ms}]\n");
  const auto run = [&](std::vector<std::string> words) {
    words.insert(words.begin(), {"run", "--json"});
    return Json::parse(folder.sim(words).out);
  };
  const Json listed =
      run({file, "--seeds", "2", "--set", "check=[invariants]"})["scenarios"][0]["failures"];
  REQUIRE(listed.size() == 2);
  const Json second = listed[1]["key"];
  for (const Json& key : {listed[0]["key"], second}) {
    CHECK(run({file, "--set", "focus=" + key.dump()})["runs"][0]["key"] == key);
    CHECK(folder.sim({"shrink", "@last"}).exit == 0);
    CHECK(run({"runs/latest/minimal.yaml", "--keep", "none"})["runs"][0]["key"] == key);
  }
  CHECK(folder.sim({"keep", "@last"}).exit == 0);
  CHECK(run({"regressions"})["runs"][0]["failures"].back()["key"] == second);
}

TEST_CASE("the key of an exception has no number and no key of the workload") {
  sim::Failure failure;
  failure.kind = sim::FailureKind::exception;
  failure.message = "a box for x and k4 has 17 items";
  CHECK(failure_key(failure).cause == "a box for N and N has N items");
}

TEST_CASE("a known crash is counted, and another crash fails") {
  cli_test::TestDirectory folder;
  const std::string known =
      "known_failures: [{code: CRS003, cause: \"*fell down\", reason: open}]\n";
  const auto accepted = folder.sim({"run", folder.scenario("a", "throws", known), "--seeds", "3"});
  CHECK(accepted.exit == 0);
  CHECK(cli_test::last_line(accepted.out) == "0 passed, 0 failed, 3 known");
  CHECK(folder.sim({"run", folder.scenario("b", "aborts", known), "--seeds", "3"}).exit == 3);
}

}  // namespace
}  // namespace failure_key_test
