// Tests the failures that the writes of a test runner show before its summary.
#include "tools/backends/servers/runner_progress.hpp"

#include <doctest/doctest.h>

#include <csignal>

#include "tools/backends/servers/test_output.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

// Returns true if a process that loads `library` and makes `writes` has an unnamed failure.
static bool has_unnamed_failure(const char* library,
                                const std::vector<std::pair<int, const char*>>& writes,
                                sim::process::ExitStatus status, const char* parent = "bash") {
  RunnerProgress progress;
  progress.on_file_read(library, 2);
  for (const auto& [stream, bytes] : writes) progress.on_output(stream, bytes, 2);
  progress.on_child_exit({.id = 2, .status = status, .parent_name = parent});
  return progress.failures().has_unnamed;
}

TEST_CASE("the marks of Mocha count only in a process that runs its text reporters") {
  const char* mocha = "/p/node_modules/mocha/lib/reporters/index.js";
  for (const char* text : {"    1) \"a\" is kept\n", "  1) (root)\n", "!"}) {
    CAPTURE(text);
    CHECK(has_unnamed_failure(mocha, {{1, "\n"}, {1, text}, {1, "connecting\n"}}, {}));
    CHECK_FALSE(has_unnamed_failure(mocha, {{1, text}}, {}));
    CHECK_FALSE(has_unnamed_failure("/p/steps.js", {{1, "\n"}, {1, text}}, {3}));
  }
  CHECK_FALSE(has_unnamed_failure(mocha, {{1, "\n"}, {2, "  1) a\n"}, {1, "  1 passing\n"}}, {}));
  CHECK_FALSE(has_unnamed_failure(mocha, {{1, "\n"}, {1, "  Steps\n    1) create\n"}}, {3}));
  CHECK_FALSE(has_unnamed_failure(
      mocha, {{1, "\n"}, {1, "  0 passing\n"}, {1, "  1) a:\n     Error: x\n\n"}}, {1}));
}

TEST_CASE("the mark of a failure is a write of its own by a runner without a summary") {
  const char* unittest = "/usr/lib/python3.11/unittest/__init__.py";
  const char* pytest = "/usr/lib/python3/dist-packages/_pytest/main.py";
  constexpr int kRedirected = RunnerProgress::kRedirected;
  CHECK(has_unnamed_failure(unittest, {{2, "."}, {2, "F"}, {2, "ERROR: connect (refused)\n"}}, {}));
  CHECK(has_unnamed_failure(pytest, {{1, "F"}, {2, "attempt 1 failed, retrying in 2s\n"}}, {3}));
  CHECK(has_unnamed_failure(pytest, {{1, "\x1b[31mF\x1b[0m  [ 50%]\n"}}, {1}));
  CHECK(has_unnamed_failure(unittest, {{kRedirected, "F"}}, {}));
  CHECK_FALSE(has_unnamed_failure(pytest, {{1, "F"}, {1, "  [100%]\n"}}, {1}));
  CHECK_FALSE(has_unnamed_failure(unittest, {{kRedirected, "F"}}, {3}, "ctest"));
  CHECK_FALSE(has_unnamed_failure(unittest, {{1, "F"}, {2, "..\nRan 2 tests in 0.1s\nOK\n"}}, {}));
  CHECK_FALSE(has_unnamed_failure(unittest, {{1, "D\nES\nF"}}, {}));
  CHECK_FALSE(has_unnamed_failure(unittest, {{1, "E"}, {1, "\n"}, {1, "F\n"}}, {0, SIGTERM}));
  CHECK_FALSE(has_unnamed_failure(unittest, {{1, "grade"}, {1, " "}, {1, "F"}, {1, "\n"}}, {}));
  CHECK_FALSE(has_unnamed_failure("/p/consumer.py", {{1, "F"}}, {0, SIGTERM}));
  CHECK(has_unnamed_failure(pytest, {{kRedirected, "F"}}, {3}, "uv"));
}

// The writes are those of pytest 7.2 with -s, RSpec 3.12 and Minitest 5.17.
TEST_CASE("a mark may share its write with buffered output") {
  const char* minitest = "/usr/lib/ruby/gems/minitest-5.17.0/lib/minitest.rb";
  CHECK(has_unnamed_failure("/lib/_pytest/main.py", {{1, "connected\nF"}}, {3}));
  CHECK(has_unnamed_failure("/lib/rspec/core/world.rb", {{1, "  pays (FAILED - 1)\n"}}, {3}));
  CHECK(has_unnamed_failure(minitest, {{1, "Run options: --seed 1\n\n# Running:\n\nF"}}, {3}));
  CHECK(has_unnamed_failure(minitest, {{1, "T#test_a = 0.00 s = "}, {1, "F"}, {1, "\n"}}, {3}));
  CHECK_FALSE(has_unnamed_failure("/lib/_pytest/main.py", {{1, "temp 72F"}, {1, " "}}, {0}));
  CHECK(has_unnamed_failure("/lib/_pytest/main.py", {{1, "connectingF"}}, {3}));
  CHECK_FALSE(has_unnamed_failure("/lib/_pytest/main.py", {{1, "grade F"}, {1, "\n"}}, {3}));
}

TEST_CASE("the marks of Vitest, prove and the dots of Node.js count until their summaries") {
  const char* vitest = "/p/node_modules/vitest/dist/cli.js";
  for (const char* mark :
       {" ❯ a.test.js  (1 test | 1 failed) 7ms\n", " × a.test.js > keeps\n", "·x"}) {
    CHECK(has_unnamed_failure(vitest, {{1, mark}}, {3}));
    CHECK_FALSE(has_unnamed_failure(vitest, {{2, mark}, {1, " Test Files  1 failed (1)\n"}}, {1}));
  }
  CHECK(has_unnamed_failure("/perl/TAP/Harness.pm", {{1, "Failed 1/2 subtests "}}, {3}));
  for (const std::string argument : {"--test", "load.js"}) {
    RunnerProgress progress;
    progress.on_program_start({"node", {"node", argument}}, 2, 0);
    progress.on_output(1, "X", 2);
    CHECK(progress.failures().has_unnamed == (argument == "--test"));
    progress.on_output(1, "\nℹ tests 2\n", 2);
    CHECK_FALSE(progress.failures().has_unnamed);
  }
}

TEST_CASE("the TAP of a file explains only as many failures of prove as it names") {
  const auto is_unnamed = [](const char* tap, const char* mark) {
    return has_unnamed_failure("/perl/TAP/Harness.pm", {{1, tap}, {1, mark}}, {3});
  };
  CHECK_FALSE(is_unnamed("a.t ..\nnot ok 1 - keeps\n", "Failed 1/2 subtests "));
  CHECK_FALSE(is_unnamed("a.t ..\nnot ok 1 - keeps\n", "Dubious, test returned 1 (wstat 256)\n"));
  CHECK(is_unnamed("a.t ..\nnot ok 1 - keeps\n", "Dubious, test returned 255 (wstat 65280)\n"));
  CHECK(is_unnamed("not ok 1 - keeps\nFailed 1/1 subtests \n",
                   "Dubious, test returned 1 (wstat 256)\n"));
  CHECK(is_unnamed("a.t ..\nnot ok 1 # todo\n", "Dubious, test returned 1 (wstat 256)\n"));
  CHECK(has_unnamed_failure("/mocha/lib/reporters/spec.js",
                            {{1, "\n"}, {1, "not ok response\n"}, {1, "  1) a\n"}}, {3}));
}

TEST_CASE("the failures of a test file of Perl count until the summary of prove") {
  RunnerProgress progress;
  progress.on_file_read("/usr/share/perl/5.36/TAP/Harness.pm", 2);
  progress.on_file_read("/usr/share/perl/5.36/Test2/API.pm", 3);
  progress.on_output(RunnerProgress::kRedirected, "ok 1\nnot ok 2 # todo\nnot ok 3 - keeps\n", 3);
  progress.on_child_exit({.id = 3, .status = {1}, .program = {"perl", {"perl", "a.t"}}});
  for (const std::string visible : {"", "not ok 3 - keeps\n"}) {
    TestOutput output = read_test_output(visible);
    output.add(progress.failures());
    CHECK(output.has_unnamed_failure == visible.empty());
  }
  progress.on_output(1, "Test Summary Report\n", 2);
  CHECK(progress.failures().tap.empty());

  TestOutput output = read_test_output("a.t .. ok\nResult: PASS\n");
  for (const ProveResult& each : progress.prove_results()) output.cases.push_back(each.test);
  CHECK(output.has_passed({"test 1 of a.t"}));
  CHECK_FALSE(output.has_passed({"test 2 of a.t"}));
  CHECK_FALSE(output.has_passed({"test 4 of a.t"}));
}

TEST_CASE("a test file that hangs names its failures only as prove -v would") {
  for (const std::string variable : {"HARNESS_IS_VERBOSE=1", "CI=1"}) {
    RunnerProgress progress;
    progress.on_file_read("/usr/share/perl/5.36/TAP/Harness.pm", 2);
    progress.on_program_start({"perl", {"perl", "a.t"}, {variable}}, 3, 2);
    progress.on_file_read("/usr/share/perl/5.36/Test2/API.pm", 3);
    progress.on_output(RunnerProgress::kRedirected, "not ok 1 - keeps\n", 3);
    progress.on_output(2, "#   Failed test 'keeps'\n", 2);
    TestOutput output;
    output.add(progress.failures());
    CHECK(output.has_unnamed_failure == (variable == "CI=1"));
    CHECK(output.has_failed({"keeps"}) != output.has_unnamed_failure);
  }
}

TEST_CASE("the diagnostics of a test file of Perl stand in for its TAP") {
  RunnerProgress progress;
  progress.on_file_read("/usr/share/perl/5.36/Test2/API.pm", 2);
  progress.on_output(2, "#   Failed test 'keeps'\n", 2);
  CHECK(spec_names(progress.failures().tap) == std::vector<std::string>{"keeps"});
}

TEST_CASE("the summary of a runner accounts for those that it has captured since its first test") {
  for (const bool has_begun : {false, true}) {
    RunnerProgress progress;
    for (const int process : {2, 3}) progress.on_file_read("/lib/unittest/__init__.py", process);
    if (has_begun) progress.on_output(2, ".", 2);
    progress.on_output(RunnerProgress::kRedirected, "F", 3);
    progress.on_child_exit({.id = 3, .status = {0, SIGKILL}, .parent = 2});
    progress.on_output(2, ".\nRan 2 tests in 0.1s\n", 2);
    CHECK(progress.failures().has_unnamed == !has_begun);
  }
}

TEST_CASE("an outcome of pytest ends a write") {
  const auto names = [](const std::vector<const char*>& writes) {
    PytestOutcomes outcomes;
    for (const char* bytes : writes) outcomes.on_write(bytes);
    return joined(spec_names(outcomes.failures()), ",");
  };
  CHECK(names({"\nt.py::a ", "\nWARNING check PASSED\n", "FAILED  [ 50%]"}) == "t.py::a");
  CHECK(names({"\nt.py::a ", "workingFAILED", " closing\nPASSED\n\nt.py::b "}) == "t.py::a");
  CHECK(names({"\nt.py::a ", "FAILED", "\nt.py::a ERROR"}) ==
        "t.py::a,t.py::a" + std::string(kTeardownSuffix));
  CHECK(names({"\nt.py::a ", "ERROR\nFAILED\nSKIPPED", "state: ERROR\n\nt.py::b "}).empty());
  // Without buffering.
  CHECK(names({"t.py::a ", "FAILED", "\n", "t.py::b[SKIPPED] "}) == "t.py::a");
  CHECK(names({"t.py::a ", "FAILED", "\n", "PASSED", "\n", "t.py::b ", "ERROR", "\n"}).empty());
  CHECK(names({"t.py::a ", "PASSED", "state: ERROR", "\n", "\n", "t.py::b "}).empty());
  CHECK(names({"t.py::a ", "\n", "[gw0]", " [ 50%] ", "FAILED", " t.py::b "}).empty());
}

TEST_CASE("a summary accounts only for the marks before it") {
  const char* unittest = "/lib/unittest/__init__.py";
  CHECK(has_unnamed_failure(unittest, {{2, ".\nRan 1 test in 0.1s\nOK\n"}, {2, "F"}}, {7}));
  CHECK_FALSE(has_unnamed_failure(unittest, {{2, "F"}, {2, "\nRan 1 "}, {2, "test in 1s\n"}}, {1}));
  CHECK(has_unnamed_failure("/lib/_pytest/main.py", {{1, "F"}, {2, "100 rows in 2s\n"}}, {7}));
}

TEST_CASE("a script may repeat a runner that has died until it succeeds") {
  const char* folder = "a";
  RunnerProgress progress(
      [&](int) {
        return sim::process::RunningProcess{"", folder};
      },
      [](const std::string&) { return std::nullopt; });
  const auto run = [&](const char* suite, const char* variable, const char* output, int code) {
    progress.on_file_read("/lib/unittest/__init__.py", 2);
    progress.on_output(2, output, 2);
    progress.on_child_exit(
        {.id = 2, .status = {code}, .program = {"python3", {suite}, {variable}}});
    return progress.failures().has_unnamed;
  };
  const char* summary = "Ran 1 test in 0.1s\n";
  CHECK(run("smoke.py", "DB=a", "E", 124));
  CHECK(run("other.py", "DB=a", summary, 0));
  CHECK(run("smoke.py", "DB=b", summary, 0));
  folder = "b";
  CHECK(run("smoke.py", "DB=a", summary, 0));
  folder = "a";
  CHECK(run("smoke.py", "DB=a", summary, 1));
  CHECK_FALSE(run("smoke.py", "DB=a", summary, 0));
}

TEST_CASE("a test may capture the output of another runner and end it") {
  for (const std::string variable : {"PYTEST_CURRENT_TEST=t.py::a (call)", "CI=1"}) {
    RunnerProgress progress;
    progress.on_file_read("/lib/_pytest/main.py", 3);
    progress.on_output(RunnerProgress::kRedirected, "F", 3);
    progress.on_child_exit(
        {.id = 3, .status = {0, SIGKILL}, .program = {"python3", {}, {variable}}});
    CHECK(progress.failures().has_unnamed == (variable == "CI=1"));
  }
}

}  // namespace ordeal::tools
