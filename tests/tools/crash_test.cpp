// Tests broken runs and the parts of crash reporting. See also tests/foreign_code/crashes.md.

#include <doctest/doctest.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <memory>
#include <nlohmann/json.hpp>

#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/crash/fatal_error.hpp"
#include "tools/core/crash/output_capture.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/record_encoding.hpp"

namespace ordeal::tools {
namespace {

sim::Failure aborted_after(const std::string& output) {
  FatalError error;
  error.signal = SIGABRT;
  sim::Failure failure;
  describe(error, output, failure);
  return failure;
}

TEST_CASE("the message of a failed assertion gives its expression and location") {
  CHECK(failure_title(
            aborted_after("log\nserver: src/log.c:12: logAppend: Assertion `n > 0' failed.\n")) ==
        "assertion failed: n > 0, at log.c:12");
  CHECK(failure_title(
            aborted_after("a.cpp:7: int A::f(B::C): Assertion `x ? y : \"a: b\"' failed.")) ==
        "assertion failed: x ? y : \"a: b\", at a.cpp:7");
  CHECK(
      failure_title(aborted_after("/usr/include/c++/12/bits/stl_vector.h:1123: T& at(): Assertion "
                                  "'__n < size()' failed.")) == "assertion failed: __n < size()");
  CHECK(failure_title(aborted_after("the write' failed.\n")) == "killed by a signal: 6 (Aborted)");
}

TEST_CASE("exceptions that differ only in numbers and node names have one cause") {
  const auto cause = [](const std::string& message, const std::string& location) {
    sim::Failure failure;
    failure.kind = sim::FailureKind::exception;
    failure.message = message;
    failure.location = location;
    return failure_key(failure);
  };
  CHECK(cause("n1 lacks entry 17", "a.cpp:1") == cause("n3 lacks entry 0x2f", "a.cpp:1"));
  CHECK(cause("n1 lacks entry 17", "a.cpp:1") != cause("n1 lacks entry 17", "a.cpp:2"));
  CHECK(cause("n1 lacks entry 17", "a.cpp:1") != cause("n1 lacks term 17", "a.cpp:1"));
}

TEST_CASE("buffered and unbuffered output is captured once") {
  OutputCapture capture;
  capture.start();
  const bool is_empty_at_first = !capture.has_output();
  std::printf("buffered");
  const bool has_buffered = capture.has_output();
  const std::string first = capture.take();
  const bool is_written = ::write(STDERR_FILENO, "raw", 3) == 3;
  const bool has_raw = capture.has_output();
  const std::string second = capture.take();
  const bool is_empty_at_last = !capture.has_output();
  capture.stop();
  CHECK((is_empty_at_first && has_buffered && is_written && has_raw && is_empty_at_last));
  CHECK(first == "buffered");
  CHECK(second == "raw");
}

TEST_CASE("a record survives its encoding, and a truncated encoding is rejected") {
  RunRecord record;
  record.scenario = "s";
  record.seed = UINT64_MAX;
  record.verdict = RunVerdict::broken;
  record.crash = {"n1", 7, 9, "a.c:1", {"f  a.c:1", "g"}, "output", true};
  record.faults.push_back({"1/2", "crash", "crash n1", 5, -1, false});
  record.checks.emplace_back().witness.push_back({"c1", "read x", "nil", "n1", 1, -1});
  const std::string bytes = encode_record(record);
  REQUIRE(decode_record(bytes));
  CHECK(to_json(*decode_record(bytes)) == to_json(record));
  CHECK(!decode_record(bytes.substr(0, bytes.size() - 1)));
}

}  // namespace
}  // namespace ordeal::tools

namespace cli_test {
namespace {

TEST_CASE("broken runs name node, fiber, event and seed") {
  TestDirectory directory;
  const Result result =
      directory.sim({"run", directory.scenario("throws", "throws"), "--seed", "9"});
  CHECK(result.exit == 3);
  CHECK(contains(result.out, "the shelf fell down"));
  CHECK(contains(result.out, "node   n1"));
  CHECK(contains(result.out, "fiber  "));
  CHECK(contains(result.out, "event  "));
  CHECK(contains(result.out, "seed   9"));
}

TEST_CASE("an infinite loop is detected in single runs, sweeps and workers") {
  TestDirectory directory;
  const std::string file = directory.scenario("spins", "spins");
  const Result single = directory.sim_in_subprocess({"run", file, "--stall", "1"});
  CHECK(single.exit == 3);
  CHECK(contains(single.out, "error[CRS007]: livelock: the code under test ran for 1 s"));
  CHECK(contains(single.out, "node   n1"));
  CHECK(contains(single.out, "seed   1"));
  CHECK(last_line(single.out) == "0 passed, 1 failed");
  const Result many = directory.sim_in_subprocess({"run", file, "--stall", "1", "--seeds", "1..3"});
  CHECK(many.exit == 3);
  CHECK(last_line(many.out) == "0 passed, 3 failed");
  const Result apart =
      directory.sim_in_subprocess({"run", file, "--stall", "1", "--seeds", "1..3", "-j", "3"});
  CHECK(apart.exit == 3);
  CHECK(last_line(apart.out) == "0 passed, 3 failed");
}

TEST_CASE("a client that never waits is stopped") {
  struct HastyClient : ordeal::protocols::Client {
    ordeal::protocols::Outcome perform(const ordeal::protocols::Operation&) override {
      return ordeal::protocols::Outcome::failed("no connection");
    }
  };
  auto hasty = specs();
  hasty[0].client = [](auto&&...) { return std::make_unique<HastyClient>(); };
  TestDirectory directory(hasty);
  directory.write("hasty.yaml",
                  "sim: 1\nnodes: {count: 1, run: shelf}\nworkload: {kind: register}\n");
  const Result result = directory.sim({"run", "hasty.yaml", "--keep", "none", "--json"});
  CHECK(result.exit == 3);
  CHECK(contains(result.out, "operations without time advancing"));
}

TEST_CASE("code that would crash the process is reported as a broken run") {
  const std::pair<const char*, const char*> kWays[] = {
      {"segfaults", "killed by a signal: 11 (Segmentation fault)"},
      {"aborts", "killed by a signal: 6 (Aborted)"},
      {"exits", "exit called: the code under test exited the process"},
      {"overflows", "fiber stack overflow: raise limits.stack"}};
  TestDirectory directory;
  for (const auto& way : kWays) {
    const char* const variant = way.first;
    const char* const words = way.second;
    CAPTURE(variant);
    const std::string file = directory.scenario(variant, variant);
    const Result single = directory.sim_in_subprocess({"run", file, "--seed", "4"});
    CAPTURE(single.out + single.err);
    CHECK(single.exit == 3);
    CHECK(contains(single.out, words));
    CHECK(contains(single.out, "node   n1"));
    CHECK(contains(single.out, "seed   4"));
    CHECK(last_line(single.out) == "0 passed, 1 failed");
    CHECK(contains(directory.read("runs/latest/scenario.yaml"), "\nseeds: 4..4\n"));
    CHECK(contains(directory.read("runs/latest/report.txt"), words));
    for (const char* jobs : {"1", "3"}) {
      const Result many = directory.sim_in_subprocess({"run", file, "--seeds", "1..3", "-j", jobs});
      CAPTURE(many.out);
      CHECK(many.exit == 3);
      CHECK(contains(many.out, words));
      CHECK(last_line(many.out) == "0 passed, 3 failed");
    }
  }
}

}  // namespace
}  // namespace cli_test
