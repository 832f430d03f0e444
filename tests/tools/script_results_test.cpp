// Tests the results of scripts, and of runners that do not name their tests.
#include <doctest/doctest.h>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

TEST_CASE("assertions of tape with one description belong to different tests") {
  const auto assertion = [](int line) {
    return "not ok equal\n  ---\n    operator: equal\n    at: f (/p/t.js:" + std::to_string(line) +
           ":9)\n  ...\n";
  };
  const std::string tests = "TAP version 13\n# banner\n" + assertion(3) + "# pay 90\n" +
                            assertion(4) + assertion(9) + "1..3\n";
  std::string keys;
  for (const ReportedTest& test : read_test_output(tests + "# tests 3").failed)
    keys += test.suite + ' ' + test.site + ',';
  CHECK(keys == "banner t.js:3,pay N t.js:4,pay N t.js:9,");
  CHECK(read_test_output(tests).failed.front().suite.empty());  // Another producer's comments.
}

TEST_CASE("the summary of prove lists the failed tests of each file") {
  const std::string summary =
      "Test Summary Report\n-------------------\na.t (Wstat: 0 Tests: 9 Failed: 3)\n"
      "  Failed tests:  1-2,\n                7\nb.t (Wstat: 256 Tests: 2 Failed: 1)\n  Failed "
      "test:  2\n"
      "  Non-zero exit status: 1\n";
  CHECK(joined(spec_names(read_test_output(summary).failed), ",") ==
        "test 1 of a.t,test 2 of a.t,test 7 of a.t,test 2 of b.t");
  CHECK(read_test_output(summary).explains_exit(1));
  CHECK(
      !read_test_output(summary + "c.t (Wstat: 256 Tests: 2 Failed: 0)\n  Non-zero exit status: 1")
           .explains_exit(1));
  CHECK(!read_test_output(summary + "  Parse errors: Bad plan.").explains_exit(1));
}

TEST_CASE("a file of prove that dies after its plan has another failure") {
  const auto explains = [](const std::string& status) {
    return read_test_output("Test Summary Report\na.t (Wstat: " + status +
                            " Tests: 3 Failed: 2)\n  Failed tests:  1-2\n")
        .explains_exit(1);
  };
  CHECK(explains("512 (exited 2)"));
  CHECK(explains("256"));
  CHECK_FALSE(explains("65280 (exited 255)"));
}

TEST_CASE("a test of prove is named by its description if that is unique") {
  const std::vector<ProveResult> results =
      read_prove_file({"perl", "a.t"}, "not ok 1 - total\nnot ok 2 - row\nok 3 - row\n");
  const TestFiles files{.prove_results = results};
  const TestOutput output = read_test_output(
      "Test Summary Report\na.t (Wstat: 512 Tests: 3 Failed: 2)\n  Failed tests:  1-2\n", files);
  CHECK(joined(spec_names(output.failed), ",") == "total,test 2 of a.t");
  CHECK(output.failed.front().suite == "a.t");
}

TEST_CASE("a test has a failure for each of its sites") {
  const auto section = [](const std::string& subtest, int line) {
    return "____ test_page " + subtest + " ____\nE   assert 0\na.py:" + std::to_string(line) +
           ": AssertionError\n";
  };
  const TestOutput output = read_test_output(
      section("[banner]", 4) + section("(row=1)", 6) + section("(row=2)", 6) +
      "____ test_page ____\ncontains 3 failed subtests\nFAILED a.py::test_page - contains 3\n");
  CHECK(joined(output.failed, ",", [](const ReportedTest& test) { return test.site; }) ==
        "a.py:4 [banner],a.py:6 (row=N)");
  CHECK(read_test_output(section("[banner]", 4) + "SUBFAILED[banner] a.py::test_page - no\n")
            .failed.at(0)
            .site == "a.py:4 [banner]");
}

TEST_CASE("a test of CTest whose fixture has failed is skipped") {
  const TestOutput output = read_test_output(
      "Failed test dependencies: db\n2/3 Test #2: total ......***Not Run   0.00 sec\n"
      "3/3 Test #3: absent ......***Not Run   0.00 sec\n0% tests passed\n"
      "The following tests FAILED:\n\t 1 - db (Failed)\n\t 2 - total (Not Run)\n"
      "\t 3 - absent (Not Run)\n");
  CHECK(joined(spec_names(output.failed), ",") == "db,absent");
}

TEST_CASE("a test that GoogleTest has only listed has not passed") {
  const auto has_passed = [](const std::string& attributes) {
    return read_test_output(
               R"(<testsuites><testsuite name="Shop"><testcase name="Money" line="3")" +
               attributes + "/></testsuite></testsuites>")
        .has_passed({"Money"});
  };
  CHECK(has_passed(R"( status="run" time="0" classname="Shop")"));
  CHECK_FALSE(has_passed(""));
}

TEST_CASE("each failed assertion of GoogleTest has its site, unless CTest has named the test") {
  const std::string report =
      "<testsuite name='Shop'><testcase name='Money' classname='Shop'><failure>a/shop.cc:3\nFailed"
      "</failure><failure>a/shop.cc:4\nFailed</failure></testcase></testsuite>\n";
  CHECK(joined(read_test_output(report).failed, ",", &ReportedTest::site) == "shop.cc:3,shop.cc:4");
  const TestOutput both =
      read_test_output(report + "The following tests FAILED:\n\t  1 - Shop.Money (Failed)\n");
  CHECK(joined(spec_names(both.failed), ",") == "Shop.Money");
}

TEST_CASE("the text of GoogleTest has the failures outside tests, and those before an exit") {
  const std::string start =
      "[==========] Running 3 tests from 1 test suite.\n[----------] 3 tests from I/Shop\n"
      "[ RUN      ] I/Shop.Banner/0\na/shop.cc:3: Failure\nFailed\n"
      "[  FAILED  ] I/Shop.Banner/0, where GetParam() = 1 (0 ms)\n"
      "[ RUN      ] I/Shop.Pay/0\n[       OK ] I/Shop.Pay/0 (0 ms)\n";
  const auto keys = [](const TestOutput& output) {
    return joined(output.failed, ",",
                  [](auto& test) { return test.suite + ' ' + test.name + ' ' + test.site; });
  };
  const TestOutput exited =
      read_test_output(start + "[ RUN      ] I/Shop.Exit/0\nshop.cc:9: Failure\n");
  CHECK(keys(exited) == "I/Shop Banner/0 shop.cc:3,I/Shop Exit/0 shop.cc:9");
  CHECK(exited.is_incomplete);
  CHECK(read_test_output("shop.cc:3: Failure\n[  FAILED  ] Shop.Banner (0 ms)\n").is_incomplete);
  CHECK(read_test_output("Test project /p\n" + start).failed.empty());
  const TestOutput ended =
      read_test_output(start +
                       "shop.cc:20: Failure\n[----------] 3 tests from I/Shop (0 ms total)\n"
                       "[----------] Global test environment tear-down\nmain.cc:5: Failure\n"
                       "[==========] 3 tests from 1 test suite ran. (0 ms total)\n[  FAILED  ] 1 "
                       "test, listed below:\n"
                       "[  FAILED  ] I/Shop.Banner/0, where GetParam() = 1\n"
                       "[  FAILED  ] I/Shop: SetUpTestSuite or TearDownTestSuite\n");
  CHECK(keys(ended) ==
        "I/Shop Banner/0 shop.cc:3,I/Shop the suite shop.cc:20, the suite main.cc:5");
  CHECK(ended.explains_exit(1));
  CHECK(ended.has_passed({"Pay/0"}));
}

static std::string failed_test_names(const std::string& text) {
  return joined(spec_names(read_test_output(text).failed), ",");
}

TEST_CASE("the progress lines show the failures of a runner that has died") {
  CHECK(failed_test_names(
            "test_a (t.T.test_a) ... FAIL\ntest_b (t.T.test_b) ... ok\ntest_c (t.T.test_c) ... ") ==
        "test_a");
  CHECK(failed_test_names("t.py::test_a[1 2] FAILED  [ 50%]\nt.py::test_b ") ==
        "t.py::test_a[1 2]");
  CHECK(read_test_output("t.py .F.Fatal Python error: Aborted").has_unnamed_failure);
  CHECK_FALSE(read_test_output("test_a (t.T.test_a) ... FAIL\nno database").explains_exit(1));
  CHECK(failed_test_names("t.py::test_a ERROR refused, retrying\nPASSED\n= 1 passed in 0.1s =")
            .empty());
  for (const char* line : {"1/3 Test #1: money ....***Failed    0.01 sec", ".FSegmentation fault"})
    CHECK_MESSAGE(read_test_output(line).has_unnamed_failure, line);
  CHECK(failed_test_names("[gw0] [ 50%] FAILED t.py::test_a[a b] \nt.py::test_b ") ==
        "t.py::test_a[a b]");
  CHECK_FALSE(read_test_output("t.py ..Fatal Python error: Aborted").has_unnamed_failure);
  CHECK_FALSE(read_test_output("F.\nRan 2 tests in 0.1s").has_unnamed_failure);
}

TEST_CASE("the summary of a later runner does not account for the failures of a dead one") {
  const std::string pytest = "== test session starts ==\nu.py .  [100%]\n= 1 passed in 0.1s =\n";
  for (const char* end : {"", "  [1/2]", "  12.5ms", "Fatal Python error: Aborted"})
    CHECK_MESSAGE(
        failed_test_names("t.py::test_a FAILED" + (end + ('\n' + pytest))) == "t.py::test_a", end);
  CHECK(failed_test_names("t.py::test_a FAILED\n.\n1 passed in 0.1s") == "t.py::test_a");
  for (const char* marks : {"t.py .F", "t.py .F  [2/5]\n"})
    CHECK_MESSAGE(read_test_output(marks + pytest).has_unnamed_failure, marks);
  CHECK_FALSE(read_test_output("1/1 Test #1: a ..***Failed  0.1 sec\n" + pytest + "0% tests passed")
                  .has_unnamed_failure);
  const std::string dead = "test_a (t.T.test_a) ... FAIL\ntest_b (t.T.test_b) ... \n";
  CHECK(failed_test_names(dead + pytest) == "test_a");
  CHECK(failed_test_names(dead + "test_c (u.U.test_c) ... ok\nRan 1 test in 0.1s\nOK") == "test_a");
  CHECK(failed_test_names(dead + ".....\nRan 5 tests in 0.1s\nOK") == "test_a");
  CHECK(read_test_output("FAIL: test_a (t.T.test_a)\nRan 2 tests in 0.1s\n" + dead).is_incomplete);
  CHECK(failed_test_names("test_a (t.T.test_a) ... ok\nsetUpClass (t.U) ... ERROR\n").empty());
}

TEST_CASE("tests of Jest and Mocha with the same name fail separately") {
  const auto sites = [](const std::string& text) {
    std::string all;
    for (const ReportedTest& test : read_test_output(text).failed) all += test.site + ',';
    return all;
  };
  for (const std::string name : {"keeps", "S › keeps"}) {
    const auto file = [&](const std::string& path, const std::string& line = "3") {
      return "FAIL " + path + "\n  ● " + name + "\n    expect(a).toBe(b)\n      at f (" + path +
             ':' + line + ":9)\n";
    };
    CHECK(sites(file("a.js") + file("b.js") + file("a.js")) == "a.js:3,b.js:3,");
    CHECK(sites(file("a.js") + file("a.js", "7")) == "a.js:3,a.js:7,");
  }
  CHECK(sites("  2 failing\n  1) A\n       keeps:\n      AssertionError\n      at f (t.js:3:9)\n"
              "  2) B\n       keeps:\n      AssertionError\n      at f (t.js:7:9)\n") ==
        "t.js:3,t.js:7,");
}

TEST_CASE("the outcome of a pytest test is distinguished from its tear-down and its output") {
  CHECK(failed_test_names(
            "[gw0] [ 50%] PASSED t.py::a <- b.py \n[gw0] [ 50%] ERROR t.py::a <- b.py ") ==
        std::string("t.py::a") + kTeardownSuffix);
  CHECK(failed_test_names("t.py::a \nslow\nFAILED  [ 33%]\nt.py::a ERROR  [ 33%]\n") ==
        std::string("t.py::a") + kTeardownSuffix);
  CHECK(failed_test_names("t.py::a \n[gw0] [ 50%] ERROR t.py::a ") == "t.py::a");
  CHECK(failed_test_names("[gw0] [100%] FAILED my docs/a.txt::a.txt ") == "my docs/a.txt::a.txt");
  CHECK(failed_test_names("t.py::a ERROR\nFAILED\nPASSED\nt.py::b ").empty());
}

TEST_CASE("Go and CTest may show a failure before a hang without naming it") {
  const auto is_unnamed = [](const std::string& text) {
    return read_test_output(text).has_unnamed_failure;
  };
  const std::string go = "=== RUN   TestS\n=== RUN   TestS/a\n    s_test.go:7: lost\n";
  CHECK(is_unnamed(go + "=== RUN   TestS/b\n"));
  CHECK_FALSE(is_unnamed(go));
  CHECK_FALSE(is_unnamed(go + "=== RUN   TestS/b\n--- PASS: TestS (0.00s)\n=== RUN   TestT\n"));
  CHECK_FALSE(is_unnamed(go + "--- PASS: TestS (0.00s)\n=== RUN   TestT\n"));
  const std::string ctest = "1/2 Test #1: a ....***Failed    0.01 sec\n";
  CHECK_FALSE(is_unnamed(ctest + "    Test #1: a ....   Passed    0.00 sec\n"));
  CHECK(is_unnamed(ctest + "2/2 Test #2: b ....   Passed    0.00 sec\n"));
}

TEST_CASE("failures outside suites, and those in the JSON of Mocha, are named") {
  CHECK(failed_test_names("FAIL ./a.test.js\n  ✕ keeps\n  ● Console\n  ● keeps\n  ● S › pays\n"
                          "FAIL b.test.js (5.1 s)\n  ● Test suite failed to run\n"
                          "  ●  process.exit called\nPASS c.test.js\n  ● ready\n") ==
        "S › pays,keeps,b.test.js");
  CHECK(failed_test_names(" FAIL  a.test.js [ a.test.js ]\n") == "a.test.js");
  CHECK(failed_test_names(R"(["fail",{"title":"keeps","fullTitle":"S keeps"}])") == "keeps");
  CHECK(failed_test_names(" FAIL  |unit| a.test.js [ a.test.js ]\n") == "|unit| a.test.js");
  CHECK(failed_test_names("FAIL a.test.js\n  ●  › keeps\n") == " › keeps");
  const auto list = [](const std::string& name, const std::string& suite) {
    return "  \"" + name + "\": [\n    {\n      \"title\": \"keeps\",\n      \"fullTitle\": \"" +
           suite + " keeps\",\n    }\n  ],\n";
  };
  const TestOutput json = read_test_output("  \"stats\": {\n  },\n" + list("pending", "A") +
                                           list("failures", "B") + list("passes", "C"));
  CHECK_FALSE(json.has_passed({"keeps", "in A"}));
  CHECK(json.has_failed({"keeps", "in B"}));
  CHECK(json.has_passed({"keeps", "in C"}));
  CHECK(read_test_output("a.t .. ok\n").has_passed({"test 2 of a.t"}));
  CHECK_FALSE(read_test_output("b.t .. ok\n").has_passed({"test 2 of a.t"}));
  CHECK_FALSE(read_test_output(R"(["pass",{"title":"keeps","fullTitle":"keeps"}])")
                  .has_passed({"keeps", "in A"}));
  CHECK(read_test_output(R"(["end",{"suites":1,"tests":1,"passes":0,"pending":1,}])")
            .has_run_nothing);
  CHECK_FALSE(read_test_output("X.\nFailed tests:\n✖ later (1ms) # todo\n").has_run_nothing);
  CHECK(read_test_output(" ✓ a.test.js > keeps\n").has_passed({"a.test.js"}));
  const TestOutput files =
      read_test_output("PASS a.test.js (45 MB heap size)\n  ✓ pays\n ✓ b.test.js (2 tests) 3ms\n");
  CHECK(files.has_passed({"a.test.js"}));
  CHECK(files.has_passed({"b.test.js"}));
  CHECK_FALSE(files.has_passed({"c.test.js"}));
  CHECK(failed_test_names("test connection ... FAILED\n").empty());
  CHECK(failed_test_names("running 1 test\ntest pays ... FAILED\n") == "pays");
}

TEST_CASE("the output of a test of unittest is not its outcome") {
  for (const std::string end : {"skipped \"doesn't work\"", "connectingok"}) {
    const std::string text = "test_a (t.T.test_a) ... ERROR\nok\ntest_b (t.T.test_b) ... " + end;
    CHECK_MESSAGE(read_test_output(text + "\nRan 2 tests in 0.1s\nOK").failed.empty(), end);
  }
  CHECK(read_test_output("test_a (t.T.test_a) ... xok\nsetUpClass (t.U) ... ERROR").failed.empty());
}

TEST_CASE("a runner whose report lists the failures of its progress lines has not died") {
  const TestFiles files{{"r.xml"}, [](const std::string&) {
                          return R"(<testsuite><testcase classname="t.T" name="test_a">)"
                                 "<failure/></testcase></testsuite>";
                        }};
  CHECK(read_test_output("test_a (t.T.test_a) ... FAIL\n", files).explains_exit(1));
}

TEST_CASE("CTest lists its passed, skipped and failed tests") {
  const std::string skipped = "1/4 Test #1: slow .........***Skipped   0.00 sec\n";
  const TestOutput output = read_test_output(
      skipped +
      "2/4 Test #2: flaky ........***Failed    0.01 sec\n"
      "    Test #2: flaky ........   Passed    0.01 sec\n"
      "The following tests did not run:\n\t  1 - slow (Skipped)\n\nThe following tests FAILED:\n"
      "\t  3 - pay (twice) (BAD_COMMAND)\n\t  4 - gone (Not Run)      label\nErrors while running "
      "CTest\n");
  CHECK(joined(spec_names(output.failed), ",") == "pay (twice),gone");
  CHECK(output.explains_exit(8));
  CHECK(output.has_passed({"flaky"}));
  CHECK_FALSE(output.has_passed({"slow"}));
  CHECK_FALSE(output.has_passed({"removed"}));
  CHECK(read_test_output(skipped).has_run_nothing);
}

TEST_CASE("doctest counts the tests that it has run") {
  CHECK(read_test_output("[doctest] test cases: 0 | 0 passed | 0 failed | 3 skipped")
            .has_run_nothing);
  CHECK_FALSE(read_test_output("[doctest] test cases: 1 | 1 passed | 0 failed | 2 skipped")
                  .has_run_nothing);
}

TEST_CASE("a script has a failure for each failed check or target") {
  const std::pair<const char*, const char*> outputs[] = {
      {"FAIL: money lost\nFAIL: bad banner\n2 checks failed\n", "FAIL money lost,FAIL bad banner,"},
      {"FAIL: money lost\nFailed to open the index\n",
       "FAIL money lost,exit 2 (Failed to open the),"},
      {"money was lost: 90\n", "exit 2 (money was lost),"},
      {"make[1]: *** [Makefile:3: banner] Error 1\nmake: *** [Makefile:1: test] Error 2\n"
       "make: *** [money] Error 1\n",
       "target banner,target money,"},
      {"FAIL: bad banner\nmake: *** [banner] Error 1\nmake: *** [money] Error 1\n",
       "FAIL bad banner,target money,"},
      {"FAIL: the total balance is not conserved\nFAIL: the total balance is not printed\n",
       "FAIL the total balance is not conserved,FAIL the total balance is not printed,"},
      {"FAIL: tests/a.sh\nFAIL: ./test_ipv4 (exit 1)\nFAIL: test 'money is kept': got 'x'\nFAIL: "
       "case 3\n",
       "FAIL tests/a.sh,FAIL ./test_ipv4 exit,FAIL test money is kept got,FAIL case 3,"},
      {"FAIL: GET /users/17 HTTP/1.1 gave 500 for k3 in /tmp/x1\n",
       "FAIL /users/N HTTP/N.N GET gave for in,"},
      {"\x1b[31mFAIL\x1b[0m: money\nledger... FAIL: sum\n# FAIL: 0\nXFAIL: a\n[12:00] [FAIL] "
       "stock\n",
       "FAIL money,ledger FAIL sum,FAIL stock,"},
      {"FAIL: step 37: key test_key_17 lost\nFAIL: 'alice' != 'bob'\nFAIL: GET /orders/a3f9\n  "
       "FAILED: 3\n",
       "FAIL step key lost,FAIL,FAIL /orders/N GET,"},
      {"FAIL: golden/01-banner.txt\nFAIL: test 'utf8 is kept'\nFAIL: 'key17' not found\n"
       "FAIL: GET /ord_a3f9c2/aB3xyz/user17\n",
       "FAIL golden/N-banner.txt,FAIL test utf8 is kept,FAIL keyN not found,"
       "FAIL /ord_N/N/userN GET,"},
      {"FAIL: transfers FAILED: 3\nMon 12:00 [INFO] FAILED: 1\n", "FAIL transfers FAILED,"},
      {"", "exit 2,"}};
  for (const auto& output : outputs) {
    CAPTURE(output.first);
    std::string causes;
    for (const ExitCause& exit : script_failures({2}, output.first, true))
      causes += exit.cause + ',';
    CHECK(causes == output.second);
  }
}

}  // namespace ordeal::tools
