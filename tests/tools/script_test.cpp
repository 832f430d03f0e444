// Tests scripts. Steps execute exactly in order for every seed, and a run that deviates ends as
// broken, naming the step.

#include "tools/core/run/script.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "tests/tools/store_protocol.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

// Returns the "store" protocol with operator commands that report the command they received.
protocols::ProtocolSpec spec() {
  protocols::ProtocolSpec spec = store_test::spec();
  spec.admin.commands = {{"say", "", ""}, {"refuse", "", ""}};
  spec.vocabulary.messages = {"Do", "Done"};
  spec.vocabulary.failpoints = {"store: asked"};
  spec.admin.run_command = [](const protocols::Cluster&, sim::Node& admin,
                              const protocols::Command& command) -> protocols::CommandStatus {
    admin.sleep(std::chrono::milliseconds(10));
    if (command.name == "refuse") return "refused: " + command.args.at("what");
    return {};
  };
  return spec;
}

RunResult run(const std::string& steps, std::uint64_t seed = 1, const std::string& more = "") {
  const std::string text =
      "sim: 1\nnodes: {count: 2, run: store}\nclients: {count: 3, timeout: 5s}\n"
      "time: {run: 10s, recover: 1s}\n" +
      more + "steps:\n" + steps;
  const LoadedScenario loaded = load_scenario_text("test.yaml", text, {spec()});
  for (const Diagnostic& diagnostic : loaded.diagnostics) MESSAGE(render(diagnostic, false));
  REQUIRE(loaded.scenario.has_value());
  RunOptions options;
  options.seed = seed;
  options.keep_events = true;
  return run_scenario(*loaded.scenario, spec(), options);
}

// Returns the relevant trace events as text, such as "deliver Do n1", "crash n1" or "step 3".
std::vector<std::string> story(const RunResult& result) {
  std::vector<std::string> lines;
  for (const sim::TraceEvent& event : result.trace.events) {
    const std::string kind(sim::kind_text(event.kind));
    if (event.kind == sim::EventKind::step) lines.push_back(event.label.substr(0, 6));
    if (event.kind == sim::EventKind::crash || event.kind == sim::EventKind::failpoint) {
      lines.push_back(kind + " " + result.node_names[event.node.value]);
    }
    if (event.kind != sim::EventKind::deliver && event.kind != sim::EventKind::hold) continue;
    lines.push_back(kind + " " + std::string(event.payload.type().name) + " " +
                    result.node_names[event.node.value]);
  }
  return lines;
}
using Lines = std::vector<std::string>;

TEST_CASE("an empty string is not the status of a command") {
  CHECK(protocols::CommandStatus().ok());
  CHECK_FALSE(protocols::CommandStatus("refused").ok());
  CHECK_THROWS_AS(protocols::CommandStatus(""), sim::ContractFailed);
}

TEST_CASE("operations run in order, with the client and node that the step specifies") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    const RunResult result =
        run("  - {perform: write x = 1, client: c2, through: n1}\n"
            "  - {perform: read x, client: c3, through: n1, result: 1}\n"
            "  - {perform: read x, client: c3, through: n2, result: nil}\n"
            "  - {perform: cas x 5 -> 6, result: {fail: it does not fit}}\n"
            "  - {perform: [read x, append x 7, read x, read y], result: [1, [1, 7], nil]}\n"
            "  - {begin: read x, client: c2}\n"
            "  - {await: c2, result: any}\n",
            seed);
    CHECK(result.failure.has_value() == false);
    CHECK(result.clients.operations == 6);  // no operations beyond the script
    CHECK(result.history.operations().size() == 6);
  }
}

TEST_CASE("a message is held until a step delivers it, and the next step runs afterwards") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    const RunResult result =
        run("  - {hold: Do, to: n1}\n"
            "  - {begin: write x = 1, client: c1}\n"
            "  - {begin: write x = 2, client: c2}\n"
            "  - {deliver: Do, from: c2}\n"
            "  - {deliver: Do, from: c1}\n"
            "  - {crash: n1}\n"
            "  - {await: c1}\n",
            seed);
    CHECK_MESSAGE(!result.failure, result.failure->text());
    const Lines lines = story(result);
    // Both messages arrive in the order of the steps, and the crash precedes the delivery of a
    // response.
    const Lines end = {"step 4",        "deliver Do n1", "failpoint n1", "step 5",
                       "deliver Do n1", "failpoint n1",  "step 6",       "crash n1"};
    Lines printed;
    for (const std::string& line : lines) {
      if (!line.starts_with("hold") && !line.starts_with("deliver Done")) printed.push_back(line);
    }
    const auto from = std::find(printed.begin(), printed.end(), "step 4");
    REQUIRE(printed.end() - from >= 8);
    CHECK(Lines(from, from + 8) == end);
  }
}

TEST_CASE("at a failpoint, the step acts before the code that follows") {
  const RunResult result =
      run("  - {begin: write x = 1}\n"
          "  - {until: {failpoint: \"store: asked\", node: n1}}\n"
          "  - {crash: n1}\n"
          "  - {await: c1, result: {info: timeout}}\n"
          "  - {end: s3}\n"
          "  - {perform: read x, result: nil}\n");
  CHECK_MESSAGE(!result.failure, result.failure->text());
  const Lines lines = story(result);
  const auto failpoint = std::find(lines.begin(), lines.end(), "failpoint n1");
  REQUIRE(lines.end() - failpoint > 2);
  CHECK(*(failpoint + 1) == "step 3");
  CHECK(*(failpoint + 2) == "crash n1");
  REQUIRE(result.faults.size() == 1);
  CHECK(result.faults[0].id == "s3");
  CHECK(result.faults[0].ended.has_value());
}

TEST_CASE("until waits for the specified number of sent, held or delivered messages") {
  const RunResult result =
      run("  - {begin: write x = 1}\n"
          "  - {until: {sent: Do, from: c1, to: n1}}\n"
          "  - {until: {delivered: Done, from: n1}}\n"
          "  - {await: c1}\n"
          "  - {hold: Done, from: n1, to: c2, id: answers}\n"
          "  - {begin: read x, client: c2}\n"
          "  - {until: {held: Done}}\n"
          "  - {end: answers}\n"
          "  - {await: c2, result: 1}\n"
          "  - {begin: read x, client: c2}\n"
          "  - {begin: read x, client: c3}\n"
          "  - {until: {delivered: Do, nth: 2}}\n"
          "  - {drop: Done, to: c3}\n"
          "  - {await: c3, result: info}\n");
  CHECK_MESSAGE(!result.failure, result.failure->text());
}

TEST_CASE("nth counts messages from the current step") {
  const RunResult result =
      run("  - {perform: read x}\n"
          "  - {begin: read x, client: c1}\n"
          "  - {begin: read x, client: c2}\n"
          "  - {begin: read x, client: c3}\n"
          "  - {until: {delivered: Do, nth: 2}}\n"
          "  - {wait: 1s}\n");
  CHECK_MESSAGE(!result.failure, result.failure->text());
  const Lines lines = story(result);
  const auto step = std::find(lines.begin(), lines.end(), "step 6");
  REQUIRE(step != lines.end());
  CHECK(std::count(lines.begin(), step, "deliver Do n1") == 3);
}

TEST_CASE("an operator command runs immediately or when awaited") {
  const RunResult result =
      run("  - {operator: say, what: a}\n"
          "  - {operator: say, what: b, await: false}\n"
          "  - {perform: write x = 1}\n"
          "  - {perform: read x, client: c1}\n"
          "  - {await: operator}\n"
          "  - {wait: 1s}\n");
  CHECK_MESSAGE(!result.failure, result.failure->text());
  CHECK(result.verdict == RunVerdict::pass);
}

std::string first_line_of_failure(const RunResult& result) { return result.failure->message; }

TEST_CASE("a script may expect an operator command to be rejected") {
  const auto why = [](const std::string& steps) {
    const RunResult result = run(steps);
    return result.failure ? first_line_of_failure(result) : "";
  };
  CHECK(why("  - {operator: refuse, what: it, result: fail}\n") == "");
  CHECK(why("  - {operator: refuse, what: it, result: {fail: \"refused: it\"}}\n") == "");
  CHECK(why("  - {operator: refuse, what: it, await: false}\n  - {await: operator, result: "
            "fail}\n") == "");
  CHECK(why("  - {operator: say, what: it, result: any}\n") == "");
  CHECK(why("  - {operator: say, result: fail}\n") ==
        "test.yaml:6:5: step 1, {operator: say, await: true, result: fail}: the command was "
        "expected to fail, but it succeeded");
  CHECK(why("  - {operator: refuse, what: it, result: {fail: no}}\n") ==
        "test.yaml:6:5: step 1, {operator: refuse, what: \"it\", await: true, result: {fail: "
        "\"no\"}}: the command was expected to fail (\"no\"), but it failed (\"refused: it\")");
  CHECK(why("  - {operator: refuse, what: it, await: false}\n  - {wait: 1s}\n") ==
        "test.yaml:6:5: step 1, {operator: refuse, what: \"it\", await: false}: refused: it");
}

TEST_CASE("clients pause, have wrong clocks, are cut off and crash, as nodes do") {
  const RunResult result =
      run("  - {pause: c1, clocks: freeze, id: nap}\n"
          "  - {clock: c1, step: 5s, drift: 100ppm}\n"
          "  - {begin: write x = 1, client: c1}\n"
          "  - {perform: read x, client: c2, result: nil}\n"
          "  - {wait: 1s}\n"
          "  - {end: nap}\n"
          "  - {await: c1}\n"
          "  - {isolate: c2, id: cut}\n"
          "  - {perform: read x, client: c2, result: info}\n"
          "  - {end: cut}\n"
          "  - {perform: read x, client: c2, result: 1}\n"
          "  - {begin: write x = 2, client: c3}\n"
          "  - {crash: c3, id: died}\n"
          "  - {wait: 10ms}\n"
          "  - {end: died}\n"
          "  - {perform: write x = 3, client: c3}\n",
          1, "clocks: [{node: c2, offset: -1h}]\n");
  CHECK_MESSAGE(!result.failure, result.failure->text());
  CHECK(result.verdict == RunVerdict::pass);
  const Lines printed = [&] {
    Lines texts;
    for (const sim::FaultRecord& fault : result.faults) texts.push_back(fault.text);
    return texts;
  }();
  CHECK(printed == Lines{"pause c1, clocks stopped", "clock of c1 drifts by 100 ppm jumps by 5s",
                         "isolate c2", "crash c3"});
}

TEST_CASE("a restarted client continues as a new process") {
  const LoadedScenario loaded = load_scenario_text(
      "test.yaml",
      "sim: 1\nnodes: {count: 1, run: store}\nclients: {count: 2}\ntime: {run: 9s, recover: 1s}\n"
      "workload: {kind: bank, rate: 20/s}\n"
      "faults:\n  - {at: 0s, crash: c1, for: 3s}\n  - {at: 5s, crash: c1, "
      "for: 1s}\n",
      {spec()});
  REQUIRE(loaded.scenario.has_value());
  const RunResult result = run_scenario(*loaded.scenario, spec(), {});
  CHECK(result.verdict == RunVerdict::pass);
  std::size_t late = 0;  // operations of c1 after its second crash
  for (const checkers::Operation& operation : result.history.operations()) {
    CHECK(operation.invoked_ns >= 3'000'000'000);  // no other client opens the accounts
    const std::string process = result.history.process_text(operation.process);
    if (process == "c1" || process == "c1'") CHECK(operation.invoked_ns < 5'000'000'000);
    if (process == "c1''") ++late;
  }
  CHECK(late > 20);
}

TEST_CASE("a diverging script breaks the run and reports its position and the actual event") {
  const auto why = [](const std::string& steps, const std::string& more = "") {
    const RunResult result = run(steps, 1, more);
    CHECK(result.verdict == RunVerdict::broken);
    REQUIRE(result.failure.has_value());
    CHECK(result.failure->kind == sim::FailureKind::script);
    return first_line_of_failure(result);
  };
  CHECK(why("  - {perform: read x, result: 3}\n") ==
        "test.yaml:6:5: step 1: read x by c1 was expected to return 3, but it returned nil");
  CHECK(why("  - {perform: write x = 1}\n  - {perform: cas x 2 -> 3}\n") ==
        "test.yaml:7:5: step 2: cas x 2 -> 3 by c1 was expected to succeed, but it failed (\"it "
        "does not fit\")");
  CHECK(why("  - {hold: Do}\n  - {begin: read x}\n  - {deliver: Do, from: c2}\n") ==
        "test.yaml:8:5: step 3, {deliver: Do, from: c2, nth: 1}: still waiting for 1 Do message "
        "from c2 to be held when time.run (10s) ended; held messages: Do c1>n1");
  CHECK(why("  - {until: {role: leader}}\n") ==
        "test.yaml:6:5: step 1, {until: {role: leader}}: still waiting for a node to become leader "
        "when time.run (10s) ended");
  CHECK(why("  - {operator: refuse, what: it}\n") ==
        "test.yaml:6:5: step 1, {operator: refuse, what: \"it\", await: true}: refused: it");
  CHECK(why("  - {operator: say, await: false}\n  - {operator: say}\n") ==
        "test.yaml:7:5: step 2, {operator: say, await: true}: the operator is still busy with "
        "another command");
}

TEST_CASE("a failed step reports how far the request got and the state of the nodes") {
  const auto details = [](const std::string& steps) {
    const RunResult result = run(steps + "  - {perform: write x = 1}\n");
    REQUIRE(result.failure.has_value());
    return result.failure->details;
  };
  CHECK(details("  - {crash: n1}\n").starts_with("n1 did not receive the request. At "));
  CHECK(details("  - {crash: n1}\n").find("n1 was down") != std::string::npos);
  CHECK(details("  - {one_way: {from: [n1], to: [c1]}}\n")
            .starts_with("n1 sent a reply, which had not arrived."));
}

TEST_CASE("a step waits until the workload's operation of its client is over") {
  for (const char* rate : {"unlimited", "50/s"}) {
    const RunResult result =
        run("  - {wait: 1s}\n  - {perform: read x}\n  - {perform: read x, client: c2}\n", 1,
            "workload: {kind: register, rate: " + std::string(rate) + "}\n");
    CAPTURE(rate);
    CHECK_MESSAGE(!result.failure, result.failure->text());
    CHECK(result.verdict == RunVerdict::pass);
  }
}

TEST_CASE("a hold or drop that matches no message is reported with its position") {
  using Warnings = std::vector<protocols::Warning>;
  const RunResult idle =
      run("  - {perform: write x = 1}\n"
          "  - {hold: Done, to: c2, id: ended}\n"
          "  - {hold: Do, from: c2}\n"
          "  - {drop: Done, to: c1, nth: 2}\n"
          "  - {wait: 1s}\n"
          "  - {end: ended}\n"
          "  - {wait: 1s}\n"
          "  - {begin: read x, client: c3}\n"
          "  - {hold: Done, to: c3, id: late}\n"
          "  - {until: {held: Done}}\n"
          "  - {end: late}\n"
          "  - {await: c3}\n",
          1, "faults:\n  - {at: 1500ms, drop: Do, nth: all, for: 100ms}\n");
  CHECK_MESSAGE(!idle.failure, idle.failure->text());
  CHECK(idle.verdict == RunVerdict::pass);
  const std::string idle_gate = " had no effect: no matching message arrived while it was active";
  CHECK(idle.warnings ==
        Warnings{{"EVD004", "test.yaml: fault 1 {drop: Do, nth: all}" + idle_gate},
                 {"EVD004", "test.yaml:9:5: {hold: Done, to: c2, nth: all}" + idle_gate},
                 {"EVD004", "test.yaml:10:5: {hold: Do, from: c2, nth: all}" + idle_gate},
                 {"EVD004", "test.yaml:11:5: {drop: Done, to: c1, nth: 2}" + idle_gate}});
  const RunResult busy =
      run("  - {hold: Done, to: c2}\n"
          "  - {begin: read x, client: c2}\n"
          "  - {hold: Do, from: c1, id: ended}\n"
          "  - {begin: read x, client: c1}\n"
          "  - {until: {held: Done, to: c2}}\n"
          "  - {drop: Done, to: c2}\n"  // also matches held messages
          "  - {until: {held: Do, from: c1}}\n"
          "  - {end: ended}\n"
          "  - {await: c1}\n");
  CHECK_MESSAGE(!busy.failure, busy.failure->text());
  CHECK(busy.warnings == Warnings{});
}

TEST_CASE("a violation found after a script diverged does not count") {
  const RunResult result =
      run("  - {perform: write x = 1, through: n1}\n"
          "  - {perform: read x, through: n2, result: nil}\n"
          "  - {perform: read x, through: n2, result: 1}\n",
          1, "check: [linearizable]\n");
  REQUIRE(result.leading_check() != nullptr);
  CHECK(result.leading_check()->verdict == RunVerdict::violation);
  CHECK(result.verdict == RunVerdict::broken);
}

TEST_CASE("clients run only the script unless the workload specifies an amount") {
  const std::string steps = "  - {perform: read x}\n  - {wait: 9s}\n";
  CHECK(run(steps).clients.operations == 1);
  CHECK(run(steps, 1, "workload: {kind: set}\n").clients.operations == 1);
  CHECK(run(steps, 1, "workload: {kind: set, final_reads: one}\n").clients.operations == 2);
}

TEST_CASE("a scripted run is deterministic, and the effects of each step are traced to it") {
  const std::string steps =
      "  - {hold: Do, to: n1}\n  - {begin: write x = 1, client: c1}\n  - {until: {held: Do}}\n"
      "  - {end: s1}\n  - {await: c1}\n";
  const RunResult original = run(steps, 5);
  const RunResult other = run(steps, 5);
  CHECK_MESSAGE(!original.failure, original.failure->text());
  CHECK(original.trace.digest == other.trace.digest);
  for (const sim::TraceEvent& event : original.trace.events) {
    if (event.kind != sim::EventKind::fault || event.label.find("hold") == std::string::npos)
      continue;
    const sim::TraceEvent& cause = original.trace.events.at(event.cause - 1);
    const bool by_step = cause.kind == sim::EventKind::step || cause.kind == sim::EventKind::fault;
    CHECK(by_step);
  }
  for (const sim::TraceEvent& event : original.trace.events) {
    if (event.kind != sim::EventKind::hold) continue;
    CHECK(original.trace.events.at(event.cause - 1).kind == sim::EventKind::send);
  }
}

TEST_CASE("an operation is invoked at its time, or when its client is free") {
  const RunResult result =
      run("  - {at: 1s, begin: write x = 1, client: c1}\n"
          "  - {at: 1s, begin: write x = 2, client: c1}\n"
          "  - {at: 500ms, begin: read x, client: c2}\n"
          "  - {at: 2s, perform: read x, client: c1, result: 2}\n");
  CHECK_MESSAGE(!result.failure, result.failure->text());
  REQUIRE(result.history.operations().size() == 4);
  const auto begun = [&](std::size_t i) { return result.history.operations()[i].invoked_ns; };
  const auto ended = [&](std::size_t i) { return result.history.operations()[i].completed_ns; };
  CHECK(begun(0) == 1'000'000'000);
  CHECK(begun(1) == ended(0));
  CHECK(begun(2) == begun(1));  // steps keep their order
  CHECK(begun(3) == 2'000'000'000);
}

}  // namespace
}  // namespace ordeal::tools
