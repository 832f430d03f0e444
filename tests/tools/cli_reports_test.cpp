// Tests the CI reports of `sim run`: JUnit XML, GitHub annotations and the GitHub job summary.

#include <doctest/doctest.h>

#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/report/test_case.hpp"

namespace cli_test {
namespace {

using ordeal::tools::RunVerdict;
using ordeal::tools::TestCase;
using ordeal::tools::TestCases;

const std::map<std::string, std::string> kGithub = {
    {"LC_ALL", "C.UTF-8"}, {"GITHUB_ACTIONS", "true"}, {"GITHUB_STEP_SUMMARY", "summary.md"}};

TEST_CASE("--junit: one test case per scenario, with full details of failures") {
  TestDirectory directory;
  const std::string good = directory.scenario("good");
  directory.write("kept/bad.yaml", directory.read(directory.scenario("bad", "wrong_claim")));
  const std::string broken = directory.scenario("broken", "throws");
  const Result result = directory.sim(
      {"run", good, "kept/bad.yaml", broken, "--seeds", "1..9", "--junit", "reports/out.xml"});
  CHECK(result.exit == 1);
  const std::string xml = directory.read("reports/out.xml");
  CAPTURE(xml);
  CHECK(
      xml.starts_with("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite "
                      "name=\"sim run\" tests=\"3\" failures=\"1\" errors=\"1\" skipped=\"0\""));
  CHECK(contains(xml, "<testcase classname=\"shelf\" name=\"good\" time=\""));
  CHECK(contains(xml, "<testcase classname=\"kept\" name=\"bad\" time=\""));
  CHECK(contains(xml, "<failure message=\"few-puts: n1 kept 3 values\" type=\"PRP001\">"));
  CHECK(contains(xml, "9 violation"));
  CHECK(contains(xml, "  again    sim run kept/bad.yaml --seed 1\n"));
  CHECK(contains(xml, "<error message=\"uncaught exception: the shelf fell down"));
  CHECK(!contains(xml, "\x1b"));
}

TEST_CASE("the report of a single run is included, even if it crashed its process") {
  TestDirectory directory;
  const std::string bad = directory.scenario("bad", "wrong_claim");
  CHECK(directory.sim({"run", bad, "-q", "--junit", "out.xml"}).exit == 1);
  CHECK(contains(directory.read("out.xml"), "error[PRP001]: few-puts"));
  const std::string spins = directory.scenario("spins", "spins");
  CHECK(directory.sim_in_subprocess({"run", spins, "--stall", "1", "--junit", "out.xml"}).exit ==
        3);
  CHECK(contains(directory.read("out.xml"), "without waiting for anything"));
  const std::string calm = directory.scenario("calm", "", "expect: violation\n");
  CHECK(directory.sim({"run", calm, "--junit", "out.xml"}).exit == 1);
  CHECK(
      contains(directory.read("out.xml"), "message=\"expected a violation, and the run passed\""));
}

TEST_CASE("an unwritable report is an error that hides no verdict") {
  TestDirectory directory;
  directory.write("file", "");
  const std::string good = directory.scenario("good");
  const Result lost = directory.sim({"run", good, "--junit", "file/out.xml"});
  CHECK(lost.exit == 74);
  CHECK(contains(lost.err, "file/out.xml"));
  CHECK(
      directory.sim({"run", directory.scenario("bad", "wrong_claim"), "--junit", "file/x"}).exit ==
      1);
}

TEST_CASE("GitHub has an annotation for each kind of failure, and a summary with the commands") {
  TestDirectory directory;
  const std::string bad = directory.scenario("bad", "wrong_claim",
                                             "check:\n  - linearizable\n  - invariant: few-puts\n");
  const Result result = directory.sim({"run", bad, "--seeds", "4..9", "--json"}, kGithub);
  CHECK(result.exit == 1);
  CHECK(contains(result.err, "::error file=" + (directory.path() / "bad.yaml").string() +
                                 ",line=11,title=bad%3A PRP001 few-puts::few-puts: n1 kept 3 "
                                 "values%0Ain 6 of 6 seeds%0Aagain: sim run bad.yaml --seed 4\n"));
  const std::string summary = directory.read("summary.md");
  CAPTURE(summary);
  CHECK(summary.starts_with("### 1 of 1 scenario failed\n\n| scenario | "));
  CHECK(contains(summary, "| 6 of 6 | <code>sim run bad.yaml --seed 4</code> |\n"));
  CHECK(contains(summary, "<pre>\n✗ bad  seeds 4..9 "));
  CHECK(directory.sim({"run", bad}, kGithub).exit == 1);
  CHECK(count_of(directory.read("summary.md"), "### 1 of 1") == 2);  // one file per CI step
}

TEST_CASE("passes produce no GitHub annotations, and GitHub commands appear only on GitHub") {
  TestDirectory directory;
  CHECK(directory.sim({"run", directory.scenario("good")}, kGithub).err.empty());
  CHECK(directory.sim({"run", directory.scenario("bad", "wrong_claim")}).err.empty());
  CHECK(!contains(directory.read("summary.md"), "failed"));
}

TestCase failed_case(const std::string& title) {
  TestCase test;
  test.folder = "a|b";
  test.name = "n";
  test.file = "a,b/100%.yaml";
  test.seeds = 5;
  test.status = TestCase::Status::failed;
  test.failures.push_back(
      {{RunVerdict::violation, {"LIN001", "linearizable"}, title, 2, 3, 7}, "again"});
  test.report_text = "<b>\x01\xff]]>&\n";
  return test;
}

TEST_CASE("text from scenarios and histories is escaped in every report") {
  const TestCases cases = {failed_case("a\nb | *c* <d> 5%")};
  const std::string annotation = github_annotations(cases);
  CHECK(contains(annotation, "/a%2Cb/100%25.yaml,line=7,title=n%3A LIN001 linearizable::"));
  CHECK(contains(annotation, "::a%0Ab | *c* <d> 5%25%0Ain 2 of 5 seeds"));
  CHECK(contains(junit_xml(cases), ">&lt;b&gt;��]]&gt;&amp;\n</failure>"));
  CHECK(contains(github_summary(cases),
                 "| a&#124;b/n | LIN001 linearizable<br>a b &#124; "
                 "&#42;c&#42; &lt;d&gt; 5% |"));
}

TEST_CASE("GitHub shows ten annotations of a step and a summary of 1 MiB: no more is sent") {
  TestCases cases(3000, failed_case("what"));
  for (TestCase& test : cases) test.report_text = std::string(5000, 'x');
  const std::string annotations = github_annotations(cases);
  CHECK(count_of(annotations, "::error ") == 10);
  CHECK(contains(annotations, "::error title=and 2991 more::"));
  CHECK(github_summary(cases).size() < 1024 * 1024);
  cases.resize(10);
  CHECK(count_of(github_annotations(cases), "::error file=") == 10);
}

}  // namespace
}  // namespace cli_test
