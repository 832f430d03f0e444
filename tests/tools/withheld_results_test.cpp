// Tests the results that runners withhold, quote or do not list.
// tests/runners has the same cases with the real runners.
#include <doctest/doctest.h>

#include <csignal>

#include "tools/backends/servers/passed_runners.hpp"
#include "tools/backends/servers/runner_progress.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

sim::process::RunningProcess find_nothing(int) { return {"", "."}; }

struct HangingRunner {
  std::vector<std::string> arguments = {"runner"};
  std::vector<std::string> libraries = {};
  std::string output = {};
  std::string created_file = {};
  std::string contents = {};  // The contents of any file that is read.

  bool withholds() const {
    RunnerProgress progress(find_nothing, [&](const std::string&) { return contents; });
    progress.on_program_start({arguments.front(), arguments}, 2, 0);
    for (const std::string& path : libraries) progress.on_file_read(path, 2);
    if (!created_file.empty()) progress.on_file_created(created_file, 2);
    if (!output.empty()) progress.on_output(1, output, 2);
    return progress.failures().may_withhold_failure;
  }
};

}  // namespace

TEST_CASE("Jest and Vitest withhold results from their first test until their summary") {
  HangingRunner jest{.libraries = {"/m/@jest/core/build/jest.js"}};
  CHECK_FALSE(jest.withholds());
  jest.libraries.push_back("/m/jest-circus/build/run.js");
  CHECK(jest.withholds());
  jest.created_file = "/p/junit.xml";
  CHECK(jest.withholds());
  jest.contents = "<testsuites></testsuites>";
  CHECK_FALSE(jest.withholds());

  HangingRunner vitest{.libraries = {"/m/vitest/dist/cli.js", "/m/vitest/dist/worker.js"}};
  CHECK(vitest.withholds());
  vitest.output = " Test Files  1 passed (1)\n";
  CHECK_FALSE(vitest.withholds());
}

TEST_CASE("Mocha withholds results unless its reporter prints each test") {
  HangingRunner mocha{.libraries = {"/m/mocha/lib/reporters/index.js"}};
  for (const char* output : {"", "connecting\n", "\n\r\x1b[J  [..]", "\n\n\x1b[4A"}) {
    mocha.output = output;
    CHECK_MESSAGE(mocha.withholds(), output);
  }
  for (const char* output : {"[\"start\",{}]\n", "ok 1 a\n", "loaded\n\n", "\n"}) {
    mocha.output = output;
    CHECK_MESSAGE(!mocha.withholds(), output);
  }
  mocha.libraries.push_back("/m/mocha/lib/nodejs/parallel-buffered-runner.js");
  CHECK(mocha.withholds());
  CHECK_FALSE(HangingRunner{.libraries = {"/m/mocha/bin/mocha.js", "/m/mocha/lib/reporters/dot.js"}}
                  .withholds());
}

TEST_CASE("unittest without its plugin withholds results if it is quiet") {
  HangingRunner unittest{{"python3", "test_a.py"}, {"/l/unittest/__init__.py"}};
  CHECK_FALSE(unittest.withholds());
  unittest.contents = "unittest.main(verbosity=0)";
  CHECK(unittest.withholds());
  unittest.arguments = {"python3", "-m", "unittest", "-q"};
  CHECK(unittest.withholds());
  unittest.libraries.push_back("/l/_pytest/main.py");
  CHECK_FALSE(unittest.withholds());
}

TEST_CASE("Go withholds the outcomes of subtests, and Node.js those of concurrent files") {
  const std::string first = "=== RUN   TestS\n=== RUN   TestS/a\n", second = "=== RUN   TestS/b\n";
  const auto withholds = [](const std::string& output) {
    return HangingRunner{.arguments = {"shop.test"}, .output = output}.withholds();
  };
  CHECK(withholds(""));
  CHECK_FALSE(withholds(first + "=== RUN   TestS/a/inner\n"));
  CHECK(withholds(first + second));
  CHECK_FALSE(withholds(first + "--- PASS: TestS/a (0.00s)\n" + second));

  CHECK(HangingRunner{{"node", "--test", "--test-reporter=junit"}}.withholds());
  RunnerProgress progress;
  progress.on_program_start({"node", {"node", "--test"}}, 2, 0);
  progress.on_program_start({"node"}, 3, 2);
  progress.on_child_exit({.id = 3, .status = {}});
  progress.on_program_start({"node"}, 4, 2);
  CHECK_FALSE(progress.failures().may_withhold_failure);
  progress.on_program_start({"node"}, 5, 2);
  CHECK(progress.failures().may_withhold_failure);
}

TEST_CASE("a runner that exits with 0 before its summary has stopped early") {
  const auto has_died = [](const std::vector<std::string>& arguments,
                           const std::vector<std::string>& libraries,
                           const std::vector<std::string>& writes) {
    RunnerProgress progress;
    progress.on_program_start({arguments.front(), arguments}, 2, 1);
    for (const std::string& path : libraries) progress.on_file_read(path, 2);
    for (const std::string& bytes : writes) progress.on_output(1, bytes, 2);
    progress.on_child_exit({.id = 2, .status = {}});
    return progress.failures().has_died;
  };
  const std::vector<std::string> unittest = {"/l/unittest/__init__.py"}, pytest = {"/l/_pytest/a"},
                                 mocha = {"/m/mocha/lib/cli/cli.js",
                                          "/m/mocha/lib/reporters/index.js"},
                                 rspec = {"/g/rspec/core/formatters/base_text",
                                          "/g/rspec/core/formatters/progress_formatter"};
  CHECK(has_died({"python3", "-m", "unittest"}, unittest, {"."}));
  CHECK_FALSE(has_died({"python3", "-m", "unittest"}, unittest, {".", "\nRan 1 test in 0s\n"}));
  CHECK_FALSE(has_died({"python3", "load.py"}, unittest, {"."}));
  CHECK(has_died({"python3", "-m", "pytest"}, pytest, {"."}));
  CHECK_FALSE(has_died({"python3", "-m", "pytest"}, pytest, {".", "  [100%]", "\n"}));
  CHECK(has_died({"node", "mocha"}, mocha, {"\n"}));
  CHECK_FALSE(has_died({"node", "mocha", "-R", "./mine.js"}, mocha, {"\n"}));
  CHECK_FALSE(has_died({"node", "mocha", "--version"}, mocha, {"10.8.2\n"}));
  CHECK(has_died({"ruby", "rspec"}, rspec, {"loading\n"}));
  CHECK(has_died({"node", "jest"}, {"/m/@jest/core/build/a.js"}, {"connecting\n"}));
  CHECK_FALSE(has_died({"node", "jest", "--listTests"}, {"/m/@jest/core/build/a.js"}, {"a.js\n"}));
  CHECK(has_died({"shop.test"}, {}, {"=== RUN   TestA\n"}));
  CHECK_FALSE(has_died({"shop.test"}, {}, {"no database\n"}));
}

TEST_CASE("the failures of a package count until go test has ended") {
  for (const int signal : {0, SIGKILL}) {
    RunnerProgress progress;
    progress.on_program_start({"go"}, 2, 1);
    progress.on_program_start({"shop.test"}, 3, 2);
    progress.on_output(RunnerProgress::kRedirected, "--- FAIL: TestA (0.00s)\n", 3);
    progress.on_output(RunnerProgress::kRedirected, "FAIL\n", 3);
    progress.on_child_exit({.id = 3, .status = {1}, .parent = 2});
    CHECK(spec_names(progress.failures().tests) == std::vector<std::string>{"TestA"});
    progress.on_child_exit({.id = 2, .status = {1, signal}});
    CHECK(progress.failures().tests.empty() == (signal == 0));
  }
}

TEST_CASE("the output of a runner is set aside only if its summary and its status say it passed") {
  const auto is_set_aside = [](const std::vector<std::string>& arguments, const char* summary,
                               int code) {
    PassedRunners runners;
    runners.on_program_start({"python3", arguments}, 2, 1);
    runners.on_program_start({"sh"}, 3, 2);
    runners.on_output("not ok 1 - quoted\n", 3);
    runners.on_file_created("/p/quoted.xml", 3);
    runners.on_child_exit({.id = 3, .status = {}});
    runners.on_output(summary, 2);
    runners.on_child_exit({.id = 2, .status = {code}});
    const PassedRunners::Output other = runners.other_output();
    CHECK(other.reports.empty() == read_test_output(other.text).failed.empty());
    return other.reports.empty();
  };
  const std::vector<std::string> pytest = {"python3", "-m", "pytest"};
  CHECK(is_set_aside(pytest, "= 1 failed in 0.1s =\n= 2 passed, 1 xfailed in 0.2s =\n", 0));
  CHECK_FALSE(is_set_aside(pytest, "= 1 passed in 0.1s =\n= 1 failed, 1 passed in 0.2s =\n", 0));
  CHECK_FALSE(is_set_aside(pytest, "= 1 passed in 0.1s =\n", 1));
  CHECK_FALSE(is_set_aside(pytest, "", 0));
  CHECK(is_set_aside({"node", "bin/jest.js"}, "Test Suites: 1 passed, 1 total\n", 0));
  CHECK_FALSE(
      is_set_aside({"node", "jest"}, "Test Suites: 1 failed, 1 passed\nTests: 1 passed\n", 0));
  CHECK_FALSE(is_set_aside({"node", "mocha"}, "  1 passing (1ms)\n  1 failing\nOK\n", 0));
  CHECK_FALSE(is_set_aside({"python3", "driver.py"}, "= 1 passed in 0.1s =\n", 0));
}

TEST_CASE("a similar test does not stand in for the guarded one") {
  CHECK_FALSE(read_test_output("xt/a.t .. ok\n").has_passed({"test 1 of t/a.t"}));
  const auto junit = [](const std::string& suite) {
    return read_test_output("<testsuite><testcase name=\"test_a\" classname=\"" + suite +
                            "\"/></testsuite>");
  };
  CHECK(junit("tests.test_cart.A").has_passed({"tests/test_cart.py::A::test_a"}));
  CHECK(junit("tests.test_cart").has_passed({"test_cart.py::test_a"}));
  CHECK_FALSE(junit("tests.test_cart.B").has_passed({"tests/test_cart.py::A::test_a"}));
  CHECK_FALSE(read_test_output("1..1\nok 1 - keeps\n").has_passed({"keeps", "in S"}));
  CHECK_FALSE(read_test_output("  A\n    ✓ keeps\n").has_passed({"keeps"}));
}

TEST_CASE("the output of a test may separate its name from its result") {
  const auto has_passed = [](const std::string& text, const protocols::ViolationKey& key) {
    return read_test_output(text).has_passed(key);
  };
  const std::string test = "test_a (m.A) ... hello\n", totals = "Ran 1 test in 0.1s\nOK";
  CHECK(has_passed(test + "ok\n" + totals, {"test_a", "in m.A"}));
  CHECK_FALSE(has_passed(test + totals + " (skipped=1)\n" + totals, {"test_a", "in m.A"}));
  CHECK(has_passed(test + "ok\n" + totals + " (skipped=1)", {"test_a", "in m.A"}));
  CHECK_FALSE(
      has_passed(test + "ok\nskipped 'no'\n" + totals + " (skipped=1)", {"test_a", "in m.A"}));
  CHECK_FALSE(has_passed(test + "ok\n", {"test_a", "in m.A"}));
  CHECK_FALSE(has_passed(test + "ok\ntest_b (m.A) ... ok\n" + totals, {"test_a", "in m.A"}));
  CHECK(read_test_output(test + "ok\nFAIL\ntest_b (m.A) ... ").has_unnamed_failure);
  CHECK(read_test_output(test + "waiting: FAIL\ntest_b (m.A) ... ").has_unnamed_failure);
  CHECK_FALSE(read_test_output(test + "level ERROR\nok\ntest_b (m.A) ... ").has_unnamed_failure);
  CHECK(has_passed("\nA\n  test_a     PASS (0.00s)\n", {"A#test_a"}));
  CHECK(has_passed(" ✓ |node| a.js > x", {"|node| a.js > x"}));
  CHECK_FALSE(read_test_output(" ✓ |web| a.js (1 test) 1ms").has_passed({"|node| a.js > x"}));
  CHECK(has_passed("--- PASS: TestLint/a.py (0s)", {"TestLint/a.py"}));
}

TEST_CASE("the namesakes of a test include the rows of its table") {
  const auto count = [](const std::string& text, const protocols::ViolationKey& key,
                        std::size_t declared = 0) {
    return read_test_output(text).count_namesakes(key, [&](const TestScope&) { return declared; });
  };
  CHECK(count("a.py::t[row0] PASSED\na.py::u[row0] PASSED\nFAILED a.py::t[row1] - no",
              {"a.py::t[row1]"}) == 2);
  CHECK(count("--- PASS: T/a (0s)\n--- FAIL: T/a#01 (0s)\n--- PASS: T/b (0s)", {"T/a#01"}) == 2);
  CHECK(count("a.py::t[0] PASSED\na.py::t[0] ERROR\na.py::t[1] PASSED\na.py::t[2] XFAIL",
              {"a.py::t[0] (teardown)"}) == 2);

  CHECK(count("FAILED a.py::t", {"a.py::t"}, 2) == 2);
  CHECK(count("a.py::t PASSED", {"a.py::t"}, 2) == 1);
  CHECK(count("a.py::t1 PASSED\na.py::t2 PASSED", {"a.py::t1"}, 1) == 1);
}

TEST_CASE("a fixture has passed only if a test that depends on it has") {
  const auto has_passed = [](const std::string& text, const protocols::ViolationKey& key) {
    return read_test_output(text).has_passed(key);
  };
  for (const char* hook :
       {"\"before all\" hook in \"S\"", "\"after each\" hook: x for \"keeps\""}) {
    CHECK(has_passed(R"(["pass",{"title":"keeps","fullTitle":"S keeps"}])", {hook, "in S"}));
    CHECK_FALSE(
        has_passed(R"(["pass",{"title":"keeps","fullTitle":"S T keeps"}])", {hook, "in S"}));
  }
  const std::string unittest = "test_a (cart.A.test_a) ... ok\nRan 1 test in 0.1s\nOK";
  CHECK(has_passed(unittest, {"setUpClass", "in cart.A"}));
  CHECK(has_passed(unittest, {"setUpModule", "in cart"}));
  CHECK_FALSE(has_passed(unittest, {"setUpClass", "in cart.B"}));
  const std::string pytest = "a.py::test_a PASSED [100%]\n1 passed in 0.1s";
  CHECK(has_passed(pytest, {"a.py"}));
  CHECK(has_passed(pytest, {"a.py::test_a (teardown)"}));
  CHECK_FALSE(has_passed(pytest, {"b.py"}));
  CHECK_FALSE(has_passed(pytest, {"a.py::test_b (teardown)"}));
}

TEST_CASE("a failure of Mocha has the titles of all its suites") {
  CHECK(read_test_output("  1 failing\n  1) B\n       C\n         keeps:\n")
            .has_failed({"keeps", "in B C"}));
}

TEST_CASE("the errors of Minitest are failures, and its skipped tests are not") {
  const auto names = [](const std::string& text) {
    return joined(spec_names(read_test_output(text).failed), ",");
  };
  CHECK(names("  1) Failure:\nA#test_a [a.rb:3]:\n  2) Error:\nA::b#test_0001_has c:\n"
              "  3) Skipped:\nA#test_d [a.rb:9]:\n") == "A#test_a,A::b#test_0001_has c");
  CHECK(names("\nA\nConnected\n  test_a     FAIL (0.00s)\n  test_b     PASS (0.00s)\nERROR "
              "B#test_c (0.10s)\n") == "A#test_a,B#test_c");
  CHECK_FALSE(read_test_output("A#test_a [a.rb:3]:\n2 runs, 1 assertions, 1 failures, 1 errors")
                  .explains_exit(1));
}

TEST_CASE("a line that a test of Minitest prints is not the title of a suite") {
  const auto failed_name = [](const std::string& line, const std::string& declared) {
    const TestFiles files{.has_run = [&](const TestScope& test) { return test.name == declared; }};
    const std::string text =
        "\nA\n  test_a     PASS (0.00s)\n\n" + line + "\n  test_b     FAIL (0.00s)\n";
    return joined(spec_names(read_test_output(text, files).failed), ",");
  };
  CHECK(failed_name("Done", "A#test_b") == "A#test_b");
  CHECK(failed_name("all done", "") == "A#test_b");
  CHECK(failed_name("B", "B#test_b") == "B#test_b");
  CHECK(failed_name("B", "") == "B#test_b");
}

TEST_CASE("a Go test has a failure of its own if the source of its message says so") {
  const auto names = [](const std::string& text, const std::string& statement) {
    const TestFiles files{.read_sources = [&](const std::string&) {
      return std::vector{"package a\n\t" + statement};
    }};
    return joined(spec_names(read_test_output(text, files).failed), ",");
  };
  const std::string parent = "--- FAIL: T (0s)\n", subtest = "    --- FAIL: T/a (0s)\n",
                    message = "    a_test.go:2: leak\n";
  CHECK(names(parent + message + subtest, "t.Error(err)") == "T/a,T");
  CHECK(names(parent + message + subtest, "t.Log(leak)") == "T/a");
  const std::string call = "audit(t)\nfunc audit(t *testing.T) {\n\t";
  CHECK(names(parent + message + subtest, call + "t.Errorf(\"no\")\n}") == "T/a,T");
  CHECK(names(parent + message + subtest, call + "t.Logf(\"ok\")\n}") == "T/a");
  CHECK(names(parent + message + subtest, "lib.Audit(t)") == "T/a,T");
  CHECK(names(parent + message + subtest, "logger.Info(\"no leak\")") == "T/a");
  CHECK(names(parent + subtest + "    " + message, "t.Error(err)") == "T/a");
  CHECK(names("=== CONT  T\n" + message + parent + subtest, "require.NoError(t, err)") == "T/a,T");
  CHECK(names("=== RUN   T/a\n" + message + parent + subtest, "t.Error(err)") == "T/a");
  CHECK(names(R"({"Test":"T","Output":"    a_test.go:2: leak\n"})"
              "\n" +
                  parent + subtest,
              "t.Fatal()") == "T/a,T");
}

TEST_CASE("a dry run of pytest without its plugin is recognized by its options") {
  const auto is_dry = [](const char* library, const char* option, const std::string& files) {
    RunnerProgress progress(find_nothing, [&](const std::string&) { return files; });
    progress.on_program_start({"runner", {"runner", option}}, 2, 0);
    progress.on_file_read(library, 2);
    progress.on_main_exit({});
    return progress.has_only_dry_runs();
  };
  CHECK(is_dry("/l/_pytest/a.py", "-q", "[pytest]\naddopts =\n  --setup-plan"));
  CHECK_FALSE(is_dry("/l/_pytest/a.py", "-q", "[testenv]\ncommands = pytest --setup-plan"));
}

TEST_CASE("the outcome of a Go test may follow its output on one line") {
  CHECK(read_test_output(R"({"Output":"--- FAIL: T/a\u003cb (0.00s)\n"})").has_failed({"T/a<b"}));
  CHECK(read_test_output("waiting...--- FAIL: TestA (0.00s)\n").has_failed({"TestA"}));
  CHECK(read_test_output("    a_test.go:7: --- FAIL: TestA (0.00s)\n").failed.empty());
}

TEST_CASE("a test that ends the process of Jest leaves its report incomplete") {
  const std::string notice = "  ●  process.exit called with \"0\"\n";
  CHECK(read_test_output(notice).is_incomplete);
  CHECK_FALSE(read_test_output(notice + "Test Suites: 1 failed, 1 total\n").is_incomplete);
}

}  // namespace ordeal::tools
