#include "tools/backends/servers/test_output.hpp"

#include <doctest/doctest.h>

#include <csignal>

#include "tools/backends/containers/variables.hpp"
#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/servers/test_steps.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

TEST_CASE("the output of each test runner names its failed tests") {
  const std::pair<const char*, const char*> outputs[] = {
      {"FAILED tests/a.py::test_pay[1] - assert 1 == 2", "tests/a.py::test_pay[1]"},
      {"ERROR a.py::test_pay[a b] - OSError", "a.py::test_pay[a b]"},
      {"ERROR a.py::test_pay[a] - KeyError: [2]", "a.py::test_pay[a]"},
      {"FAILED a.py::test_pay[list[int] - a] - assert [1]", "a.py::test_pay[list[int] - a]"},
      {"FAILED a.py::test_pay[[0, 1)] - assert 0", "a.py::test_pay[[0, 1)]"},
      {"FAIL: test_pay (a.Shop.test_pay)", "test_pay"},
      {"ok 1 - a\nnot ok 2 - later # todo\n    not ok 1 - pays once", "pays once"},
      {"\x1b[31m✖ pays once (1.5ms)\x1b[39m\n✖ pays once (1.5ms)", "pays once"},
      {"  ● shop › pays once", "shop › pays once"},
      {" FAIL  a.test.ts > pays once", "a.test.ts > pays once"},
      {"  shop\n    1) pays once\n  1 failing\n  1) shop\n       pays once:\n    Error:",
       "pays once"},
      {"  .!\n  1 failing\n  1) pays once:", "pays once"},
      {"--- FAIL: TestPay (0.30s)\nFAIL", "TestPay"},
      {"--- FAIL: TestPay (0.30s)\n    --- FAIL: TestPay/twice (0.1s)", "TestPay/twice"},
      {"    not ok 1 - pays once\nnot ok 1 - shop", "pays once"},
      {"  ✖ pays once (1ms)\n✖ shop (2ms)\n✖ failing tests:\n✖ pays once (1ms)", "pays once"},
      {"1..1\nnot ok - issue #12 # time=3ms", "issue #12"},
      {"    ✕ pays once (3 ms)\n  ● shop › pays once", "shop › pays once"},
      {"rspec ./spec/a_spec.rb:1 # shop pays once", "shop pays once"},
      {"a <b\n<testsuite><testcase name='a &amp; b'><error/></testcase></testsuite>\ndone",
       "a & b"},
      {"test shop::pays ... FAILED", "shop::pays"}};
  for (const auto& output : outputs) {
    CAPTURE(output.first);
    CHECK(spec_names(read_test_output(output.first).failed) ==
          std::vector<std::string>{output.second});
  }
}

TEST_CASE("a failed assertion has a site, and another exception has none") {
  const std::pair<const char*, const char*> outputs[] = {
      {"= FAILURES =\n_ A.test_x _\nE  assert 0\nt/a.py:3: AssertionError\n_ B.test_x _\nt/a.py:9: "
       "\n_ _ _\nE  assert 0\nt/b.py:5: AssertionError\n"
       "_ test_x_io _\nt/a.py:12: OSError\nFAILED t/a.py::A::test_x\nFAILED "
       "t/a.py::B::test_x\nFAILED t/a.py::test_x_io",
       "a.py:3,b.py:5, called at a.py:9,"},
      {"= FAILURES =\n_ test_x _\na.py:3: in test_x\n    assert 0\nE   assert 0", "a.py:3"},
      {"FAIL: test_x (a.A.test_x)\n  File \"/p/a.py\", line 6, in test_x\n  File "
       "\"/usr/lib/python3.11/unittest/mock.py\", line 9, in f\nAssertionError",
       "a.py:6"},
      {"not ok 1 - pays twice\n  location: '/p/a.js:2:1'\n  code: 'ERR_ASSERTION'\n    f "
       "(/p/a.js:3:9)\nnot ok 2 - pays\n    f (/p/a.js:7:9)",
       "a.js:3,"},
      {"  ● shop › pays\n    expect(received).toBe(expected)\n      at Object.toBe "
       "(t/a.test.ts:4:5)",
       "a.test.ts:4"},
      {" FAIL  a.test.ts > pays\nAssertionError: expected 1\n ❯ a.test.ts:4:5", "a.test.ts:4"},
      {"  1 failing\n  1) shop\n       pays:\n   AssertionError: x\n  at f "
       "(node_modules/chai/c.js:1:1)\n  at g (test/a.js:8:2)",
       "a.js:8"},
      {"=== RUN   TestA\n    a_test.go:5: begin\n    a_test.go:9: lost\n--- FAIL: TestA (0s)\n=== "
       "RUN   TestB\n    a_test.go:20: begin\n--- PASS: TestB (0s)",
       "a_test.go:5 a_test.go:9"},
      {"test shop::pays ... FAILED\n---- shop::pays stdout ----\nthread 'shop::pays' panicked at "
       "src/lib.rs:5:9:",
       ""},
      {"<testsuite><testcase name='a'><failure>java.lang.AssertionError\n at "
       "org.junit.Assert.fail(Assert.java:89)\n at A.a(A.java:7)</failure></testcase></testsuite>",
       "A.java:7"},
      {"<testsuite><testcase name='a'><failure>AssertionError at A.a(A.java:7)</failure></testcase>"
       "<testcase name='a'><failure>AssertionError at A.a(A.java:9)</failure></testcase>"
       "<testcase name='a'><failure>AssertionError 2 at "
       "A.a(A.java:7)</failure></testcase></testsuite>",
       "A.java:7,A.java:9"}};
  for (const auto& output : outputs) {
    CAPTURE(output.first);
    std::string sites;
    for (const ReportedTest& test : read_test_output(output.first).failed) sites += test.site + ',';
    CHECK(sites == std::string(output.second) + ',');
  }
}

TEST_CASE("a skipped test that has failed counts, unless Node.js expects the failure") {
  const auto failures = [](const std::string& type) {
    return read_test_output("<testsuite><testcase name='a'><skipped type='" + type +
                            "'/><error/></testcase></testsuite>")
        .failed.size();
  };
  CHECK(failures("pytest.skip") == 1);
  CHECK(failures("skipped") == 1);
  CHECK(failures("todo") == 0);
}

TEST_CASE("lines of a log are not taken for failed tests") {
  CHECK(
      read_test_output("ERROR client.py:12 retrying\na failing disk\n    1) open").failed.empty());
}

TEST_CASE("a runner that ran nothing is recognized, unless another part of the output ran tests") {
  for (const char* text :
       {"# pass 0\n# fail 0",
        "1 example, 0 failures, 1 pending",
        "0 examples, 0 failures",
        "<testsuites/>",
        "<testsuite><testcase name='a'><skipped/></testcase></testsuite>",
        "--- PASS: TestPay (0s)\n    --- SKIP: TestPay/a (0s)\nok  \tshop\t0.002s",
        "    ok 1 - a # SKIP\nok 1 - parent\n# pass 1",
        "Ran 0 tests in 0.000s",
        "Ran 2 tests in 0.1s\nOK (skipped=2)",
        "Tests:       3 skipped, 3 total",
        "ok 1 # SKIP no database",
        "  0 passing (1ms)",
        "===== 2 skipped, 1 warning in 0.01s =====",
        "?   \tshop\t[no test files]",
        "ok  \tshop\t0.002s [no tests to run]",
        "ok  \tshop\t(cached)",
        "ok 1 a # skip no database",
        "ss    [100%]",
        "ss\nRan 1 test in 0.1s\nOK (skipped=2)",
        "2 tests collected in 0.01s",
        "--- SKIP: TestPay (0.00s)\nok  \tshop\t0.002s",
        "    ok 1 - a # SKIP\nok 1 - suite\n# pass 0"}) {
    CAPTURE(text);
    CHECK(read_test_output(text).has_run_nothing);
  }
  for (const char* text :
       {"", "done", "ok", "2 examples, 0 failures, 1 pending", "<testsuite><testc",
        "--- PASS: TestPay (0s)\n    --- SKIP: TestPay/a (0s)\n    --- PASS: TestPay/b (0s)",
        "Ran 2 tests in 0.1s\nOK (skipped=1)", "Tests: 1 skipped, 2 passed, 3 total",
        "ok 1 # SKIP\nok 2 - pays", "# pass 10", "1..0 # SKIP\n1..1\nok 1 - pays",
        "--- SKIP: TestPay (0.00s)\n5 passed in 0.1s", "s.s [ 50%]\nsss [100%]",
        "ok 1 - issue #12\nok 2 # SKIP", ".s\nRan 1 test in 0.1s\nOK (skipped=1)",
        "=== 1 passed, 2 skipped in 0.01s ===",
        "?   \tshop/cmd\t[no test files]\nok  \tshop\t0.002s",
        "test result: ok. 3 passed;\ntest result: ok. 0 passed;"}) {
    CAPTURE(text);
    CHECK_FALSE(read_test_output(text).has_run_nothing);
  }
}

TEST_CASE("the excerpt of a long output has the first failure and the summary") {
  std::string text;
  for (int i = 0; i < 1000; ++i) text += i == 300 ? "not ok 300 - middle\n" : "ok\n";
  const std::vector<std::string> excerpt = read_test_output(text + "# fail 1").excerpt();
  CHECK(excerpt.size() == 62);
  CHECK(excerpt[4] == "not ok 300 - middle");
  CHECK(excerpt.back() == "# fail 1");
}

TEST_CASE("a file that `node --test` runs is a test only if it makes its own checks") {
  const auto runs_nothing = [](const char* source) {
    const TestFiles files{{}, [=](const std::string&) { return source; }};
    return read_test_output("ok 1 - /project/a.test.js\n1..1\n# pass 1", files).has_run_nothing;
  };
  CHECK(runs_nothing(""));
  CHECK(runs_nothing("'use strict';\n/* later */\n// test('a');"));
  CHECK(runs_nothing("const test = require('node:test');"));
  CHECK_FALSE(runs_nothing("require('assert').ok(pay());"));
}

TEST_CASE("a TAP stream is incomplete if it bails out or misses its plan") {
  CHECK(read_test_output("ok 1\nBail out!").is_incomplete);
  CHECK(read_test_output("1..2\nok 1").is_incomplete);
  CHECK(read_test_output("TAP version 13\nok 1").is_incomplete);
  CHECK_FALSE(read_test_output("1..1\n    ok 1\n    1..1\nok 1\nok\n1..1").is_incomplete);
}

TEST_CASE("a failure counts outside a test case, and in a truncated report") {
  CHECK(read_test_output("<testsuite><testcase name='a'/><error/></testsuite>").failed.size() == 1);
  CHECK(read_test_output("<testsuite><testcase name='a'><failure>x").is_incomplete);
}

TEST_CASE("the subtests of unittest fail at different sites, unless only their data differ") {
  std::string text;
  for (const std::string subtest : {"(size=1)", "(size=20)", "[banner]"}) {
    text += "FAIL: test_api (a.T) " + subtest + "\n  File \"a.py\", line " +
            (subtest == "[banner]" ? "9" : "6") + "\nAssertionError\n";
  }
  const TestOutput output = read_test_output(text);
  REQUIRE(output.failed.size() == 2);
  CHECK(output.failed[0].site == "a.py:6 (size=N)");
  CHECK(output.failed[1].site == "a.py:9 [banner]");
}

TEST_CASE("the text shows that a test has passed only if it lists the test") {
  CHECK_FALSE(read_test_output("  Tests  2 passed (2)").has_passed({"a.js > pays"}));
  CHECK(read_test_output("test_pay (a.T) ... ok\nRan 1 test in 0.1s\nOK (skipped=1)")
            .has_passed({"test_pay"}));
  const TestOutput two = read_test_output(
      "test_pay (a.T) ... ok\ntest_pay (a.U) ... skipped 'no'\nRan 2 tests in 0.1s\nOK "
      "(skipped=1)");
  CHECK_FALSE(two.has_passed(key_of_test({"setUpClass", "a.U"})));
  CHECK_FALSE(read_test_output("test_pay (a.TT) ... ok\nRan 1 test in 0.1s\nOK")
                  .has_passed(key_of_test({"test_pay", "a.T"})));
  CHECK(two.has_passed(key_of_test({"test_pay", "a.T"})));
  CHECK_FALSE(two.has_passed(key_of_test({"test_pay", "a.U"})));
  CHECK_FALSE(read_test_output(" ✓ pay.test.ts (3 tests) 5ms").has_passed({"pay.test.ts > pays"}));
  CHECK_FALSE(read_test_output(".F\nFAIL: test_banner (a.T)\nRan 2 tests in 0.1s")
                  .has_passed({"test_pay"}));
  for (const char* summary : {"FAILED (unexpected successes=1)", "1 xpassed in 0.1s"})
    CHECK_FALSE(read_test_output(summary).has_passed({"test_pay"}));
  CHECK_FALSE(read_test_output("not ok 1 pays").has_passed({"pays"}));
  CHECK_FALSE(read_test_output("test_payroll (a.T) ... ok\nRan 1 test in 0.1s\nOK")
                  .has_passed({"test_pay"}));
}

TEST_CASE("one failed test does not account for the other failures of a runner") {
  const std::string subtest = "    not ok 1 - a\nnot ok 1 - shop\n  ---\n  failureType: ";
  CHECK(read_test_output(subtest + "'subtestsFailed'").failed.size() == 1);
  CHECK(read_test_output(subtest + "'hookFailed'").failed.size() == 2);
  const std::string failed = "FAILED a.py::test_a\n";
  CHECK(read_test_output("= FAILURES =\n__ test_a __\n" + failed).failed.size() == 1);
  CHECK(read_test_output("= ERRORS =\n__ ERROR at setup of test_b __\n" + failed).failed.size() ==
        2);
  CHECK(read_test_output("= ERRORS =\n__ ERROR at teardown of test_a __\n" + failed +
                         "ERROR a.py::test_a")
            .failed.back()
            .name == "a.py::test_a (teardown)");
  CHECK(read_test_output("= FAILURES =\n__ A.test_a __\n__ B.test_a __").failed.size() == 2);
  CHECK(read_test_output("= FAILURES =\n__ A.test_a __\nFAILED a.py::A::test_a").failed.size() ==
        1);
  CHECK(read_test_output("= FAILURES =\n__ B.test_a __\n__ test_a __\nFAILED a.py::A::test_a")
            .failed.size() == 3);
  CHECK(read_test_output("= PASSES =\n__ test_a __").failed.empty());
  for (const char* rest : {"1 failed, 1 passed, 1 error in 0.2s", "!! _pytest.outcomes.Exit: x !!",
                           "FAILED (failures=1, unexpected successes=1)"})
    CHECK_FALSE(read_test_output(failed + rest).explains_exit(1));
}

TEST_CASE("a known test does not hide the death of a process of node --test") {
  const auto cause_after = [](sim::process::ExitStatus status, const char* events) {
    TestSteps steps([](std::string_view text, auto&) { return read_test_output(text); }, {},
                    [](const protocols::ViolationKey&) { return true; });
    steps.on_redirected_output(events, 3);
    CHECK_FALSE(steps.on_exit(
        {.id = 3, .status = status, .program = {"node"}, .parent = 2, .parent_name = "node"}));
    const auto causes = steps.other_failures({1}, read_test_output("not ok 1 - banner"));
    return causes.empty() ? "" : causes.front().cause;
  };
  CHECK(cause_after({0, SIGKILL}, "test:fail") == "SIGKILL of a test process");
  CHECK(cause_after({1}, "test:fail") == "exit 1 of a test process");
  CHECK(cause_after({1}, "test:fail duration_ms 4").empty());
  CHECK(cause_after({0, SIGKILL}, "a server that a test has started").empty());
}

TEST_CASE("fail-fast is recognized in a runner's configuration") {
  const auto is_set = [](const char* path, const char* text, const char* option = "") {
    return is_fail_fast({"", {"runner", option}}, {path}, [&](auto&) { return text; });
  };
  CHECK(is_set("/p/.rspec", "--color\n--fail-fast\n"));
  CHECK(is_set("/p/spec/spec_helper.rb", "config.fail_fast = true"));
  CHECK(is_set("/p/package.json", R"({"jest": {"bail": 1}})"));
  CHECK_FALSE(is_set("/p/package.json", R"({"scripts": {"quick": "jest --bail=1 "}})"));
  CHECK_FALSE(is_set("/p/jest.config.js", "  // bail: 1,"));
  CHECK_FALSE(is_set("/p/.mocharc.yml", "bail: true", "--no-bail"));
  CHECK_FALSE(is_set("/p/pool.js", "connect({failFast: true})"));
  CHECK(is_set("/p/test/a.js", "this.bail(true)", "mocha"));
  CHECK_FALSE(is_set("/p/ci.py", "connect(fail_fast=True)\nexit(pytest.main())\n", "ci.py"));
  for (const std::string name : {"CI", "QUICK"}) {
    const auto read = [&](auto&) { return "c.fail_fast = !!ENV['" + name + "']"; };
    CHECK(is_fail_fast({"ruby", {}, {"CI=1"}}, {"/spec_helper.rb"}, read) == (name == "CI"));
  }
}

TEST_CASE("a failed test does not explain the early end of a runner, or an error after its tests") {
  const std::string failed = "--- FAIL: TestA (0.00s)\n";
  CHECK(read_test_output(failed + "panic: x\nFAIL\tshop\t0.1s\nFAIL").has_failed_fast);
  CHECK_FALSE(read_test_output(failed + "FAIL\nFAIL\tshop\t0.1s\nFAIL").has_failed_fast);
  CHECK(read_test_output("error: retrying\n" + failed + "FAIL").explains_exit(1));
  CHECK(read_test_output("FAIL\nERROR: retrying\nFAIL: test_a (t.T)").explains_exit(1));
  CHECK_FALSE(read_test_output(failed + "FAIL\n" + failed).has_failed_fast);
  for (const char* rest : {"1 failure, 1 error occurred outside of examples",
                           "Jest: Coverage for lines (50%) does not meet threshold"})
    CHECK_FALSE(read_test_output(failed + rest).explains_exit(1));
}

TEST_CASE("the logs of untraced programs count as coverage") {
  RunResult result;
  result.protocol.logs.emplace_back().text = "elected in term 3\nelected in term 4\n";
  Coverage coverage;
  add_log_patterns(result, coverage);
  CHECK(coverage[kLogPatternsCategory].size() == 1);
}

TEST_CASE("a session of pytest that breaks off is incomplete") {
  const std::string start = "== test session starts ==\ncollected 3 items\nt.py ..";
  CHECK(read_test_output(start).is_incomplete);
  CHECK_FALSE(read_test_output(start + ". [100%]").is_incomplete);
  CHECK_FALSE(read_test_output(start + ".\n== 3 passed in 0.01s ==").is_incomplete);
  CHECK(read_test_output(start + start + ". [100%]\n== 3 passed in 0.01s ==").is_incomplete);
  CHECK(ends_within_progress("F.", "sh suite.sh"));
  CHECK(ends_within_progress("..", "pytest -q"));
  CHECK_FALSE(ends_within_progress("..", "sh wait.sh"));
}

TEST_CASE("the cause of an exit has the innermost own frame of the final traceback") {
  const std::pair<const char*, const char*> outputs[] = {
      {"  File \"/a.py\", line 9, in <module>\n  File \"/a.py\", line 3, in load\n    x\n"
       "  File \"/usr/lib/python3.11/json/decoder.py\", line 3, in decode\n"
       "json.decoder.JSONDecodeError: at 17",
       "exit 1 in load (JSONDecodeError)"},
      {"  File \"/a.py\", line 3, in push\nKeyError: 1\n\n"
       "The above exception was the direct cause of the following exception:\n\n"
       "Traceback (most recent call last):\n  File \"/a.py\", line 9, in serve\nOSError: x",
       "exit 1 in serve (OSError from KeyError in push)"},
      {"TypeError: x\n    at read (node:fs:1:2)\n    at async Log.load (/a.js:3:4)\n\nNode.js v20",
       "exit 1 in Log.load (TypeError)"},
      {"Exception in thread \"main\" java.io.IOException: x\n"
       "\tat java.base/java.io.File.open(File.java:1)\n\tat db.Log.load(Log.java:3)",
       "exit 1 in db.Log.load (IOException)"},
      {"panic: x\n\ngoroutine 1 [running]:\nlog.Panicf({0x1})\n\t/usr/local/go/src/log/log.go:1 "
       "+0x1\n"
       "main.(*Log).load(0x2)\n\t/app/log.go:3 +0x2",
       "exit 1 in main.(*Log).load"},
      {"a.py:9 in serve\n    load()\na.py:3 in load\n    x\nKeyError: 1\nwhile handling {} from c1",
       "exit 1 in load (KeyError)"},
      {"a.py:9 in vote\n    lookup(state, \"term\")\na.py:3 in lookup\n    d[k]\nKeyError: 'term'",
       "exit 1 in lookup from vote (KeyError)"},
      {"a.py:9 in vote\n    load('term')\na.py:3 in load\n    d['term']\nKeyError: 'term'",
       "exit 1 in load (KeyError)"},
      {"a.rb:3:in `load': x (KeyError)\n\tfrom a.rb:9:in `<main>'", "exit 1 in load"},
      {"thread 'main' panicked at src/log.rs:3:4:\nx", "exit 1 in log.rs"},
      {"  File \"/a.py\", line 3, in handled\nKeyError: 1\na\nb\nc\nd\ne\nf", "exit 1"}};
  for (const auto& output : outputs) CHECK(exit_cause({1}, output.first).cause == output.second);
}

TEST_CASE("an escaped text expands to itself") {
  for (const char* text : {"{name}", "{{name}}", "${name}", "{a}{b}", "{\"a\": {x}}", "{{.Id}}",
                           "{a.each:{name}}", "{a.lines:", "{", "{a"}) {
    CAPTURE(text);
    CHECK(expand_placeholders(escape_placeholders(text), {}, {"node"}) == text);
  }
}

}  // namespace ordeal::tools
