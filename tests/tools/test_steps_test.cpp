// Tests which failures of compiled runners their known tests account for.
// tests/runners tests the same with the real runners.
#include "tools/backends/servers/test_steps.hpp"

#include <doctest/doctest.h>

namespace ordeal::tools {
namespace {

constexpr const char* kKnownFailure = "--- FAIL: TestBanner (0.00s)\nFAIL\n";
constexpr int kLauncher = 1, kRunner = 2;
// The positions in compiled_results().
constexpr std::size_t kRunOfGo = 0, kExitOfGo = 1, kSubtestOfGo = 2, kFailedOfGo = 3;

TestSteps steps_with_known_banner() {
  return {[](std::string_view text, const auto&) { return read_test_output(text); },
          [](const std::string&) { return std::nullopt; },
          [](const protocols::ViolationKey& key) { return key.subject.ends_with("anner"); },
          [](const std::string& name) { return name.empty() || name.ends_with("anner"); }};
}

std::size_t count_other_failures(const TestSteps& steps) {
  return steps.other_failures({1}, read_test_output(kKnownFailure)).size();
}

TEST_CASE("the result of a compiled runner is masked only if all of its failures are known") {
  TestSteps steps = steps_with_known_banner();
  CHECK_FALSE(steps.masks_result(kExitOfGo, "", "", kRunner));
  steps.on_output(kKnownFailure, kRunner);
  CHECK(steps.masks_result(kRunOfGo, "", "", kRunner));
  CHECK(steps.masks_result(kExitOfGo, "", "", kRunner));
  steps.on_output("--- FAIL: TestMoney (0.00s)\nFAIL\n", kRunner);
  CHECK_FALSE(steps.masks_result(kRunOfGo, "", "", kRunner));
  CHECK_FALSE(steps.masks_result(kExitOfGo, "", "", kRunner));
}

TEST_CASE("a test of Go sees a known subtest pass, but the package testing does not") {
  TestSteps steps = steps_with_known_banner();
  steps.on_output("=== RUN   TestShop\n=== RUN   TestShop/banner\n", kRunner);
  CHECK(steps.masks_result(kSubtestOfGo, "shop.TestShop", "", kRunner));
  CHECK_FALSE(steps.masks_result(kSubtestOfGo, "testing.runTests.func1", "", kRunner));
  steps.on_output("--- FAIL: TestShop (0.00s)\n    --- FAIL: TestShop/banner (0.00s)\n", kRunner);
  steps.on_output("=== RUN   TestCart\n=== RUN   TestCart/total\n", kRunner);
  CHECK_FALSE(steps.masks_result(kSubtestOfGo, "shop.TestCart", "", kRunner));
}

TEST_CASE("a clean-up of Go sees a known test pass, but the body of a subtest does not") {
  TestSteps steps = steps_with_known_banner();
  steps.on_output("=== RUN   TestBanner\n", kRunner);
  CHECK(steps.masks_result(kFailedOfGo, "shop.setUp.func1", "testing.(*common).Cleanup.func1",
                           kRunner));
  CHECK_FALSE(steps.masks_result(kFailedOfGo, "shop.TestBanner.func1", "testing.tRunner", kRunner));
  CHECK_FALSE(steps.masks_result(kFailedOfGo, "testing.tRunner.func1", "runtime.Goexit", kRunner));
}

TEST_CASE("a compiled runner that fails after a masked result has another failure") {
  const auto after = [](const std::string& epilogue, int code) {
    TestSteps steps = steps_with_known_banner();
    steps.on_output(kKnownFailure, kRunner);
    steps.masks_result(kRunOfGo, "", "", kRunner);
    steps.on_output(epilogue, kRunner);
    CHECK(steps.unmasked_status(kRunner, {code}).code == 1);
    return steps;
  };
  CHECK(count_other_failures(after("error: harmless\n", 0)) == 0);
  CHECK(count_other_failures(after("a leak\n", 1)) == 1);
  CHECK(after("", 1).is_undecided({1}));
  CHECK_FALSE(after("", 0).is_undecided({1}));
}

TEST_CASE("a known test does not account for another package that fails without a test") {
  const auto count_after = [](const std::string& output) {
    TestSteps steps = steps_with_known_banner();
    steps.on_redirected_output(output, kRunner);
    steps.on_exit({.id = kRunner,
                   .status = {1},
                   .program = {"cart.test"},
                   .parent = kLauncher,
                   .parent_name = "go"});
    return count_other_failures(steps);
  };
  CHECK(count_after("PASS\n") == 1);
  CHECK(count_after(kKnownFailure) == 0);
}

TEST_CASE("Cargo continues after a test program with known failures, even if it is redirected") {
  TestSteps steps = steps_with_known_banner();
  steps.on_redirected_output("running 1 test\ntest banner ... FAILED\n", kRunner);
  CHECK(steps.on_exit({.id = kRunner, .status = {101}, .parent_name = "cargo"}) == 0);
}

}  // namespace
}  // namespace ordeal::tools
