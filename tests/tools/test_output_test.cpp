#include "tools/backends/servers/test_output.hpp"

#include <doctest/doctest.h>

#include "tools/backends/containers/variables.hpp"
#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

TEST_CASE("the output of each test runner names its failed tests") {
  const std::pair<const char*, const char*> outputs[] = {
      {"FAILED tests/a.py::test_pay[1] - assert 1 == 2", "tests/a.py::test_pay[1]"},
      {"ERROR a.py::test_pay[a b] - OSError", "a.py::test_pay[a b]"},
      {"FAIL: test_pay (a.Shop.test_pay)", "test_pay"},
      {"ok 1 - a\n    not ok 2 - pays once\nnot ok 3 - later # todo", "pays once"},
      {"\x1b[31m✖ pays once (1.5ms)\x1b[39m\n✖ pays once (1.5ms)", "pays once"},
      {"  ● shop › pays once", "shop › pays once"},
      {" FAIL  a.test.ts > pays once", "a.test.ts > pays once"},
      {"  shop\n    1) pays once\n  1 failing", "pays once"},
      {"--- FAIL: TestPay (0.30s)\nFAIL", "TestPay"},
      {"test shop::pays ... FAILED", "shop::pays"}};
  for (const auto& output : outputs) {
    CAPTURE(output.first);
    CHECK(read_test_output(output.first).failed == std::vector<std::string>{output.second});
  }
}

TEST_CASE("lines of a log are not taken for failed tests") {
  CHECK(
      read_test_output("ERROR client.py:12 retrying\na failing disk\n    1) open").failed.empty());
}

TEST_CASE("a runner that ran nothing is recognized, unless another part of the output ran tests") {
  for (const char* text :
       {"# pass 0\n# fail 0", "Ran 0 tests in 0.000s", "Ran 2 tests in 0.1s\nOK (skipped=2)",
        "Tests:       3 skipped, 3 total", "ok 1 # SKIP no database", "  0 passing (1ms)",
        "===== 2 skipped, 1 warning in 0.01s =====", "?   \tshop\t[no test files]",
        "ok  \tshop\t0.002s [no tests to run]", "ok  \tshop\t(cached)", "ok 1 a # skip no database",
        "ss    [100%]", "ss\nRan 1 test in 0.1s\nOK (skipped=2)", "2 tests collected in 0.01s",
        "--- SKIP: TestPay (0.00s)\nok  \tshop\t0.002s",
        "    ok 1 - a # SKIP\nok 1 - suite\n# pass 0"}) {
    CAPTURE(text);
    CHECK(read_test_output(text).has_run_nothing);
  }
  for (const char* text :
       {"", "done", "Ran 2 tests in 0.1s\nOK (skipped=1)", "Tests: 1 skipped, 2 passed, 3 total",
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
  const std::vector<std::string> excerpt = read_test_output(text + "# fail 1").excerpt;
  CHECK(excerpt.size() == 62);
  CHECK(excerpt[4] == "not ok 300 - middle");
  CHECK(excerpt.back() == "# fail 1");
}

TEST_CASE("an escaped text expands to itself") {
  for (const char* text : {"{name}", "{{name}}", "${name}", "{a}{b}", "{\"a\": {x}}", "{{.Id}}",
                           "{a.each:{name}}", "{a.lines:", "{", "{a"}) {
    CAPTURE(text);
    CHECK(expand_placeholders(escape_placeholders(text), {}, {"node"}) == text);
  }
}

}  // namespace ordeal::tools
