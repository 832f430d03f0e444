// Tests the conclusions from the events of the runners' plugins.
// tests/runners tests the plugins with the real runners.
#include "tools/backends/servers/runner_events.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "tools/backends/servers/observed_tests.hpp"
#include "tools/backends/servers/passed_runners.hpp"
#include "tools/backends/servers/runner_progress.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Commas separate the events of `text`, and bars their fields.
std::vector<RunnerEvent> events_of(std::string text) {
  std::ranges::replace(text, '|', '\0');
  std::vector<RunnerEvent> events;
  for (const std::string& each : split_at(text, ',')) events.push_back(*RunnerEvent::parse(each));
  return events;
}

// The parent of each process has the next lower id.
RunnerProgress progress_after(const std::string& events) {
  RunnerProgress progress(
      [](int id) {
        return sim::process::RunningProcess{"", "ui", {}, id - 1};
      },
      [](const std::string&) { return std::nullopt; });
  progress.on_file_read("/l/unittest/__init__.py", 2);
  for (const RunnerEvent& event : events_of(events)) progress.on_event(event, 2);
  return progress;
}

std::size_t declares_nothing(const TestScope&) { return 0; }

TEST_CASE("a write of another kind is not an event") {
  CHECK_FALSE(RunnerEvent::parse(""));
  CHECK_FALSE(RunnerEvent::parse("beginning"));
}

TEST_CASE("a runner has died if it exits within a run, or succeeds after it has aborted one") {
  const auto has_died = [](const std::string& events, int code) {
    RunnerProgress progress = progress_after(events);
    progress.on_child_exit({.id = 2, .status = {code}});
    return progress.failures().has_died;
  };
  CHECK(has_died("begin,passed|a", 0));
  CHECK(has_died("begin,failed|a", 1));
  CHECK(has_died("begin,abort,end", 0));
  CHECK_FALSE(has_died("begin,failed|a,abort,end", 1));
  CHECK_FALSE(has_died("begin,passed|a,end", 0));
  CHECK_FALSE(has_died("begin,passed|a,done", 0));
  CHECK(has_died("begin,abort,done", 0));
}

TEST_CASE("the summary of node --test does not account for a file that has ended early") {
  const auto has_died = [](const std::string& events, int code) {
    RunnerProgress progress;
    const sim::process::ExecutedProgram file{"node", {"node", "a.js"}, {"NODE_TEST_CONTEXT=child"}};
    progress.on_program_start({"node", {"node", "--test"}}, 1, 0);
    progress.on_program_start(file, 2, 1);
    for (const RunnerEvent& event : events_of(events)) progress.on_event(event, 2);
    progress.on_child_exit({.id = 2, .status = {code}, .program = file, .parent = 1});
    progress.on_output(1, "# tests 1\n", 1);
    return progress.failures().has_died;
  };
  CHECK(has_died("begin", 0));
  CHECK(has_died("begin,failed|a", 1));
  CHECK_FALSE(has_died("begin,error", 1));
}

TEST_CASE("a run has failed fast if it omits a test after a failure") {
  CHECK(progress_after("begin,failed|a,unrun|b,end").has_failed_fast());
  CHECK(progress_after("begin,failed|a,abort,end").has_failed_fast());
  CHECK_FALSE(progress_after("begin,failed|a,skipped|b,end").has_failed_fast());
}

TEST_CASE("omitted tests do not explain an error outside them") {
  const auto explains = [](const std::string& events) {
    RunnerProgress progress = progress_after(events);
    progress.on_child_exit({.id = 2, .status = {1}});
    TestOutput output;
    output.add_omitted(progress.failed_step());
    return output.explains_exit(1);
  };
  CHECK(explains("begin,failed|a,end"));
  CHECK_FALSE(explains("begin,failed|a,error,end"));
}

TEST_CASE("only a complete run whose failures have names may be masked") {
  const auto count = [](const std::string& events) {
    return progress_after(events).maskable_failures(2).size();
  };
  CHECK(count("begin,failed|a,failed|b") == 2);
  CHECK(count("begin,failed|a,error") == 0);
  CHECK(count("begin,failed|a,unrun|b") == 0);
}

TEST_CASE("a masked run keeps its failures and its later output, although it succeeds") {
  RunnerProgress progress = progress_after("begin,failed|a,mask,end");
  progress.on_output(2, "leak\n", 2);
  progress.on_child_exit({.id = 2, .status = {}});
  CHECK(progress.failed_step().is_masked);
  CHECK(progress.failed_step().epilogue == "leak\n");
  CHECK(spec_names(progress.failed_step().failed) == std::vector<std::string>{"a"});

  progress = progress_after("begin,failed|a,mask,end,begin,failed|b,end");
  progress.on_child_exit({.id = 2, .status = {1}});
  CHECK_FALSE(progress.failed_step().is_masked);
}

TEST_CASE("a summary without events shows that a plugin has not worked") {
  const auto lacks_events = [](const std::string& events) {
    RunnerProgress progress;
    progress.on_program_start({"python3", {"python3", "-m", "unittest"}}, 1, 0);
    progress.on_file_read("/l/unittest/__init__.py", 1);
    if (!events.empty())
      for (const RunnerEvent& event : events_of(events)) progress.on_event(event, 1);
    progress.on_output(2, "Ran 1 test in 0.001s\n", 1);
    return progress.lacks_events();
  };
  CHECK(lacks_events(""));
  CHECK_FALSE(lacks_events("begin,passed|a,end"));
}

TEST_CASE("the events of a run that hangs name its failures, whatever its output") {
  RunnerProgress progress = progress_after("begin,passed|a,failed|b,error|b");
  progress.on_output(2, "F", 2);
  CHECK(spec_names(progress.failures().tests) == std::vector<std::string>{"b"});
  CHECK_FALSE(progress.failures().has_unnamed);
  CHECK_FALSE(progress.failures().may_withhold_failure);
  CHECK(progress_after("begin,error").failures().has_unnamed);
  CHECK(progress_after("begin,buffer").failures().may_withhold_failure);
  CHECK(progress_after("begin,failed|a,end").failures().may_withhold_failure);
}

TEST_CASE("the events of the last step name the failures that its output omits") {
  RunnerProgress progress = progress_after("begin,failed|a.py::a,failed|a.py::b,end");
  progress.on_child_exit({.id = 2, .status = {1}});
  TestOutput output = read_test_output("FAILED a.py::b - no\n");
  output.add_omitted(progress.failed_step());
  CHECK(spec_names(output.failed) == std::vector<std::string>{"a.py::b", "a.py::a"});
  progress.on_program_start({"rm"}, 3, 1);
  CHECK(progress.final_failures().empty());
}

TEST_CASE("the events of a runner that a test has started are ignored") {
  RunnerProgress progress = progress_after("begin,passed|a||./a.rb");
  CHECK_FALSE(progress.on_event(events_of("passed|b").front(), 4));
  REQUIRE(progress.test_events().size() == 1);
  CHECK(progress.test_events().front().file == "ui/a.rb");
  CHECK(progress_after("begin,end").on_event(events_of("passed|b").front(), 4));
}

TEST_CASE("a dry run counts only if no real run accompanies it") {
  RunnerProgress progress = progress_after("begin,dry,end");
  progress.on_child_exit({.id = 2, .status = {}});
  CHECK(progress.has_only_dry_runs());
  for (const RunnerEvent& event : events_of("begin,passed|a,end")) progress.on_event(event, 3);
  progress.on_child_exit({.id = 3, .status = {}});
  CHECK_FALSE(progress.has_only_dry_runs());
}

TEST_CASE("the output of a script is set aside during a run without failures") {
  const auto other_text = [](const std::string& events) {
    PassedRunners runners;
    for (const RunnerEvent& event : events_of(events)) {
      runners.on_event(event, 2);
      runners.on_output(event.kind == RunnerEvent::Kind::end ? "after" : "during", 2);
    }
    return runners.other_output().text;
  };
  CHECK(other_text("begin,end") == "after");
  CHECK(other_text("begin,failed|a").empty());
  CHECK(other_text("begin,failed|a,end").find("during") != std::string::npos);
  CHECK(other_text("begin,abort,end").find("during") != std::string::npos);
}

TEST_CASE("an event has the names that the formats of its runner print") {
  CHECK(is_printed_as({"keeps", "A B"}, {"A B keeps"}));
  CHECK(is_printed_as({"keeps", kRootSuite}, {"keeps"}));
  CHECK(is_printed_as({"A › keeps"}, {"A keeps", "A keeps"}));
  CHECK(is_printed_as({"A#test_0002_a"}, {"A#test_0001_a"}));
  CHECK(is_printed_as({"A#test_a"}, {"Minitest::Result#test_a"}));
  CHECK(is_printed_as({"t/a.py::A::test_a"}, {"A::test_a"}));
  CHECK(is_printed_as({"a.yaml::row 1"}, {"a.yaml::row"}));
  CHECK(is_printed_as({"|web| a.js > A > keeps"}, {"A > keeps", "a.js"}));
  CHECK(is_printed_as({"#keeps", "#A"}, {"\\#keeps", "\\#A"}));
  CHECK_FALSE(events_of("passed|keeps||||the root suite").front().concerns("keeps", "A"));
  CHECK_FALSE(is_printed_as({"t/a.js > keeps"}, {"keeps", "a.js"}));
  CHECK_FALSE(is_printed_as({"keeps", "A"}, {"keeps", "B"}));
  CHECK_FALSE(is_printed_as({"A › keeps"}, {"keeps"}));
  CHECK_FALSE(is_printed_as({"t/a.py::test_a"}, {"a.py::test_a"}));
  CHECK_FALSE(is_printed_as({"A::B works twice"}, {"A::B works"}));
}

TEST_CASE("a guarded test has passed if all events with its key say so") {
  const auto has_passed = [](const std::string& text, const protocols::ViolationKey& key) {
    return ObservedTests(events_of(text), key, declares_nothing).has_passed({});
  };
  CHECK(has_passed("passed|a|A,skipped|b|A,failed|c|A", {"a", "in A"}) == true);
  CHECK(has_passed("passed|a|A,skipped|a|A", {"a", "in A"}) == false);
  CHECK(has_passed("passed|a|A,error|a|A", {"a", "in A"}) == false);
  CHECK(has_passed("unrun|a|A", {"a", "in A"}) == false);
  CHECK(has_passed("passed|a|B", {"a", "in A"}) == std::nullopt);

  CHECK(has_passed("passed|a|m.A,skipped|b|m.A", {"setUpModule", "in m"}) == true);
  CHECK(has_passed("skipped|a|m.A", {"setUpClass", "in m.A"}) == false);
  CHECK(has_passed("passed|a.py::b", {"a.py::b (teardown)"}) == true);
  const protocols::ViolationKey hook{"\"before each\" hook for \"a\"", "in S"};
  CHECK(has_passed("passed|a|S T|||S", hook) == true);
  CHECK(has_passed("passed|a|S T", hook) == std::nullopt);
}

TEST_CASE("the namesakes of a guarded test are the tests with its name and its rows") {
  const auto count = [](const std::string& text, const std::string& name) {
    return ObservedTests(events_of(text), {name}, declares_nothing).count_namesakes();
  };
  CHECK(count("passed|t[0]|||a:1,failed|t[1]|||a:1,error|t[1],unrun|t[2]|||a:1", "t[1]") == 3);
  CHECK(count("passed|t1|||a:1,passed|t2|||a:2", "t1") == 1);
  CHECK(count("passed|t|||a:1,passed|t|||b:1,skipped|t|||c:1", "t") == 2);
}

}  // namespace
}  // namespace ordeal::tools
