// Tests which repetitions of a failed step count as retries.
#include "tools/backends/servers/retried_steps.hpp"

#include <doctest/doctest.h>

#include "tools/backends/servers/fail_fast.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct ScriptStep {
  std::vector<std::string> arguments;
  int exit_code = 0;
  std::vector<std::string> environment = {};
};

// Each step prints its exit code. Returns the output without that of the retried steps.
std::string output_without_retried(const std::string& script,
                                   const std::vector<ScriptStep>& steps) {
  const FileReader read = [&](const std::string&) { return script; };
  RetriedSteps retried(read);
  retried.on_program_start({"sh", {"sh", "run.sh"}}, 1, 0);
  retried.on_file_read("/project/run.sh", 1);
  std::string output;
  int id = 1;
  for (const ScriptStep& step : steps) {
    retried.on_program_start({step.arguments[0], step.arguments, step.environment}, ++id, 1);
    output += std::to_string(step.exit_code);
    retried.on_output("?", id);
    if (step.arguments[0] == "cp") retried.on_file_created("/project/settings", id);
    retried.on_child_exit({.id = id,
                           .status = {step.exit_code},
                           .parent = 1,
                           .started = sim::Duration(id),
                           .ended = sim::Duration(id)});
  }
  return joined(visible_lines(retried.other_output(output).text), "");
}

TEST_CASE("a step with an option for the failed tests is a retry") {
  CHECK(output_without_retried("", {{{"pytest"}, 1}, {{"rm"}}, {{"pytest", "--lf"}}}) == "00");
  CHECK(output_without_retried("", {{{"pytest"}, 1}, {{"pytest", "--lf"}, 0, {"DB=b"}}}) == "10");
}

TEST_CASE("a repeated step is a retry only if its script has reacted to the failure") {
  const ScriptStep failed{{"pytest"}, 1}, passed{{"pytest"}};
  const std::string loop = "until pytest; do sleep 1; done";
  CHECK(output_without_retried(loop, {failed, {{"sleep"}}, failed, passed}) == "00");
  CHECK(output_without_retried("pytest || true; pytest", {failed, passed}) == "10");
  CHECK(output_without_retried(loop, {failed, {{"cp"}}, passed}) == "100");
  CHECK(output_without_retried(loop, {failed, {{"mkdir"}}, passed}) == "00");
  CHECK(output_without_retried(loop, {failed, {{"pytest", "--db=b"}}}) == "10");
  CHECK(output_without_retried(loop, {failed, passed, passed}) == "100");
  CHECK(output_without_retried(loop, {passed, failed, passed}) == "010");
}

TEST_CASE("the fail-fast settings of compiled runners are turned off") {
  const auto omitted = [](const std::vector<std::string>& arguments) {
    return turn_off_fail_fast({arguments[0], arguments}).omitted_arguments;
  };
  CHECK(omitted({"go", "test", "-failfast"}) == std::set<std::size_t>{2});
  CHECK(omitted({"a.test", "-test.failfast=true", "-test.v"}) == std::set<std::size_t>{1});
  CHECK(omitted({"ctest", "--stop-on-failure"}) == std::set<std::size_t>{1});
  CHECK(omitted({"phpunit", "--stop-on-failure"}).empty());
  CHECK(omitted({"grep", "--", "--gtest_fail_fast"}).empty());
  CHECK(turn_off_fail_fast({"go", {"go", "test"}, {"GOFLAGS=-v -failfast"}}).variables.at(0) ==
        "GOFLAGS=-v ");
}

}  // namespace
}  // namespace ordeal::tools
