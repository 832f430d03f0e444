// Tests the results that runners withhold, quote or do not list.
// tests/runners has the same cases with the real runners.
#include <doctest/doctest.h>

#include <csignal>

#include "tools/backends/servers/passed_runners.hpp"
#include "tools/backends/servers/runner_progress.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/backends/servers/test_sources.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct HangingRunner {
  std::vector<std::string> arguments = {"runner"};
  std::vector<std::string> libraries = {};
  std::string output = {};
  std::string created_file = {};
  std::string contents = {};  // The contents of any file that is read.

  bool withholds() const {
    RunnerProgress progress([](int) { return "."; }, [&](const std::string&) { return contents; });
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

TEST_CASE("RSpec, Minitest and unittest withhold results in some formats") {
  HangingRunner rspec{.libraries = {"/g/rspec/core/world.rb"}};
  CHECK_FALSE(rspec.withholds());
  rspec.libraries.push_back("/g/rspec/core/formatters/base_formatter.rb");
  CHECK(rspec.withholds());
  rspec.libraries.push_back("/g/rspec/core/formatters/base_text_formatter.rb");
  CHECK_FALSE(rspec.withholds());
  rspec.created_file = "/p/out.txt";
  CHECK(rspec.withholds());
  rspec.output = "connected\n.";
  CHECK_FALSE(rspec.withholds());

  CHECK_FALSE(HangingRunner{.libraries = {"/g/lib/minitest.rb"}}.withholds());
  CHECK(HangingRunner{.libraries = {"/g/lib/minitest/reporters.rb"}}.withholds());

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

TEST_CASE("a test exists if a source file declares it in its suite") {
  const auto exists = [](const std::string& name, const std::string& source) {
    TestSources sources;
    sources.on_file_read("/p/__pycache__/cart.cpython-311-pytest-7.2.1.pyc");
    return !sources.lacks_test(
        {name}, [&](const std::string& path) { return path == "/p/cart.py" ? source : ""; });
  };
  CHECK(exists("CartTest#test_total", "  def test_total; end"));
  CHECK_FALSE(
      exists("CartTest#test_total", "def test_total_type; end\ndef total; h['total']; end"));
  CHECK(exists("CartTest#test_adds_an_item", "test \"adds an item\" do"));
  CHECK(exists("cart.py::C::test_total[ten items]", "def test_total(n):"));
  CHECK(exists("Cart › doesn't add", "it('a', f); it(\n  'doesn\\'t add', f)"));
  CHECK_FALSE(exists("Cart › adds", "it('adds twice', f); split('adds')"));
  CHECK(exists("test_total_2_ten", "def test_total(self, n):"));
  CHECK_FALSE(exists("test_total", "  # def test_total(self):"));
  CHECK(exists("Cart › adds 2 items", "it.each([1, 2])('adds %i items', f)"));
  CHECK_FALSE(exists("Cart › adds 2 items", "it(`adds ${n} coupons`, f); it(`${n}`, f)"));
  CHECK(exists("Cart adds", "it(row.title, () => {})"));
  CHECK(exists("Cart is expected to be empty", "it { is_expected.to be_empty }"));
  CHECK(exists("cart.py::cart", ">>> total()"));
  CHECK_FALSE(exists("cart.py::cart", ""));
  CHECK(exists("add › 1 + 2", "test.each(rows)('%i + %i', f)"));
  CHECK_FALSE(exists("test_get_404", "def test_get(self):"));
  CHECK_FALSE(exists("Cart adds", "it 'retries when it is down' do\nsetattr(row, key, 1)"));
  CHECK_FALSE(exists("Cart should add", "it { is_expected.to be_empty }"));
  CHECK_FALSE(exists("Cart is valid", "RSpec.describe Order do\n  it 'is valid' do"));
  const std::string guest = "describe 'Cart' do\n  context 'as a guest' do\n    it 'adds'\n";
  CHECK(exists("Cart as a guest adds", guest));
  CHECK_FALSE(exists("Cart as a user adds", guest));
  const std::string base = "class A(TestCase):\n  def test_get(self): pass\n";
  CHECK(exists("t.py::B::test_get", base + "class B(A): pass"));
  CHECK_FALSE(exists("t.py::B::test_get", base + "  super(A, self)\nclass B(TestCase): pass"));

  TestSources libraries;
  libraries.on_file_read("/usr/lib/python3.11/os.py");
  CHECK_FALSE(libraries.lacks_test({"TestTotal"}, nullptr));
  CHECK_FALSE(read_test_output("Ran 2 tests in 0.1s\nOK").has_passed({"test_a"}, false, [] {
    return false;
  }));
}

TEST_CASE("a similar test does not stand in for the guarded one") {
  CHECK_FALSE(read_test_output("xt/a.t .. ok\n").has_passed({"test 1 of t/a.t"}));
  const std::string pass = R"(["pass",{"title":"keeps","fullTitle":"S keeps"}])"
                           "\n";
  CHECK(read_test_output(pass + R"(["end",{"pending":0,}])").has_passed({"keeps", "in S"}));
  CHECK_FALSE(read_test_output(pass + R"(["end",{"pending":1,}])").has_passed({"keeps", "in S"}));
  const protocols::ViolationKey hook{"\"before all\" hook in \"S\""};
  CHECK(read_test_output("  S\n    T\n      ✔ keeps\n").has_passed(hook));
  CHECK_FALSE(read_test_output("  T\n    ✔ keeps\n").has_passed(hook));
}

TEST_CASE("the outlines of Mocha and RSpec show the suite of a test") {
  const TestOutput mocha = read_test_output(
      "\n  ✔ pays\n  A\n    - keeps\n\n  B\n{\n  id: 7\n}\n    C\n      ✔ keeps (80ms)\n\n  2 "
      "passing (1s)\n");
  CHECK(mocha.has_passed({"keeps", "in B C"}));
  CHECK(mocha.has_passed({"pays", "in the root suite"}));
  const TestOutput logs = read_test_output("  A\n  { id: 2 }\n    ✔ keeps\n  1 passing (1s)\n");
  CHECK_FALSE(
      read_test_output("  A\n  B\n    ✔ keeps\n  1 passing (1s)\n").has_passed({"keeps", "in A"}));
  CHECK(logs.has_passed({"keeps", "in A"}));
  CHECK_FALSE(logs.has_passed({"keeps", "in A"}, false, [] { return false; }));
  for (const char* cause : {"in A", "in B", "in D"})
    CHECK_FALSE(mocha.has_passed({"keeps", cause}));
  CHECK(read_test_output("    B keeps: \r  ✔ B keeps: 1ms\n  1 passing (2ms)\n")
            .has_passed({"keeps", "in B"}));
  CHECK(read_test_output("  1 failing\n  1) B\n       C\n         keeps:\n")
            .has_failed({"keeps", "in B C"}));

  const std::string totals = "\n3 examples, 0 failures\n",
                    filter = "Run options: exclude {:slow=>true}\n";
  const TestOutput rspec = read_test_output(
      filter + "\nCart\n  #add\nconnected\n    works\n  #clear\n    works (PENDING: later)\n" +
      totals);
  CHECK(rspec.has_passed({"Cart#add works"}));
  CHECK_FALSE(rspec.has_passed({"Cart#clear works"}));
  CHECK_FALSE(rspec.has_passed({"Shop#add works"}));
  CHECK(read_test_output("...\n" + totals).has_passed({"Cart works"}));
  CHECK(read_test_output("Run options: include {:focus=>true}\nAll examples were filtered out; "
                         "ignoring {:focus=>true}\n" +
                         totals)
            .has_passed({"Cart works"}));
  CHECK_FALSE(read_test_output(filter + "...\n" + totals).has_passed({"Cart works"}));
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
