// Tests the availability metric, which is computed from the time that clients spend waiting.

#include "tools/core/run/availability.hpp"

#include <doctest/doctest.h>

#include "protocols/registry.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

sim::Time at(std::int64_t ms) { return sim::Time{} + milliseconds(ms); }
ClientWait served(std::int64_t from, std::int64_t to) { return {at(from), at(to), true}; }
ClientWait in_vain(std::int64_t from, std::int64_t to) { return {at(from), at(to), false}; }

// Adds a successful request every 10 ms, each taking 5 ms.
void serve(std::vector<ClientWait>& waits, std::int64_t from, std::int64_t to) {
  for (std::int64_t now = from; now + 5 <= to; now += 10) waits.push_back(served(now, now + 5));
}

void check(const std::vector<ClientWait>& waits, std::int64_t down_ms, std::int64_t longest_from) {
  const Availability found = availability_of(waits, at(10'000));
  CHECK(found.down == milliseconds(down_ms));
  REQUIRE(found.longest().has_value() == (down_ms > 0));
  if (found.longest()) CHECK(found.longest()->began == at(longest_from));
}

TEST_CASE("an outage lasts while a client waits and no request succeeds") {
  std::vector<ClientWait> waits;
  serve(waits, 0, 4'000);
  serve(waits, 7'000, 10'000);
  SUBCASE("no requests means no outage") { check(waits, 0, 0); }
  SUBCASE("one request never succeeds") {
    waits.push_back(in_vain(4'000, 5'000));
    check(waits, 1'000, 4'000);
  }
  SUBCASE("an outage includes the gap between two failed requests but not the gap after") {
    waits.push_back(in_vain(4'000, 4'500));
    waits.push_back(in_vain(6'000, 6'500));
    check(waits, 2'500, 4'000);
  }
  SUBCASE("a request succeeds after a long wait") {
    waits.push_back(served(4'000, 7'000));
    check(waits, 3'000, 4'000);
  }
  SUBCASE("requests are repeatedly rejected at once") {
    for (std::int64_t now = 4'000; now < 6'000; now += 20) waits.push_back(in_vain(now, now + 10));
    check(waits, 1'990, 4'000);
  }
  SUBCASE("one request hangs while others succeed") {
    waits.push_back(in_vain(1'000, 3'000));
    check(waits, 0, 0);
  }
}

TEST_CASE("a slow response is no outage when all responses are slow") {
  std::vector<ClientWait> waits;
  for (std::int64_t now = 0; now + 900 <= 10'000; now += 900)
    waits.push_back(served(now, now + 900));
  check(waits, 0, 0);
  waits.push_back(in_vain(9'900, 10'000));
  check(waits, 0, 0);
}

TEST_CASE("a cluster has a startup grace period of one second") {
  std::vector<ClientWait> waits = {served(0, 800)};
  serve(waits, 800, 10'000);
  CHECK(availability_of(waits, at(10'000)).measured == milliseconds(9'200));
  check(waits, 0, 0);
  waits = {in_vain(0, 5'000)};
  serve(waits, 5'000, 10'000);
  CHECK(availability_of(waits, at(10'000)).measured == seconds(9));
  check(waits, 4'005, 1'000);
  CHECK(availability_of({in_vain(0, 500)}, at(500)).measured == sim::Duration{});
  CHECK(availability_of({}, at(10'000)).down == sim::Duration{});
}

// Simulated runs

CheckResult available(const std::string& more, const std::string& wanted) {
  const std::string text = "sim: 1\nnodes: {count: 3, run: raft}\ntime: {run: 20s, recover: 0s}\n" +
                           more + "check: [{available: {" + wanted + "}}]\n";
  const LoadedScenario loaded = load_scenario_text("test.yaml", text, protocols::registry());
  for (const Diagnostic& diagnostic : loaded.diagnostics) MESSAGE(render(diagnostic, false));
  REQUIRE(loaded.scenario.has_value());
  const RunResult result = run_scenario(*loaded.scenario, protocols::registry().front(), {});
  REQUIRE(result.checks.size() == 1);
  return result.checks.front();
}

const std::string kHalfDown = "faults:\n  - {at: 10s, isolate: n1}\n  - {at: 10s, isolate: n2}\n";

TEST_CASE("a cluster that is down for half of the run is available for half of the time") {
  for (const char* clients : {"clients: {count: 2, timeout: 1s}\n", "clients: {timeout: 30s}\n",
                              "clients: {timeout: 1s}\nworkload: {rate: 1/s}\n"}) {
    CAPTURE(clients);
    const CheckResult check = available(clients + kHalfDown, "at_least: 99%, outage_at_most: 2s");
    CHECK(check.verdict == RunVerdict::violation);
    CHECK(check.code == "AVL001");
    CHECK(check.title.starts_with("not available: clients were served "));
    REQUIRE(check.outage.has_value());
    CHECK(check.outage->began < at(12'000));
    CHECK(check.outage->length() > seconds(7));
    CHECK(available(clients + kHalfDown, "at_least: 45%").verdict == RunVerdict::pass);
    CHECK(available(clients + kHalfDown, "outage_at_most: 11s").verdict == RunVerdict::pass);
    CHECK(available(clients + kHalfDown, "outage_at_most: 7s").verdict == RunVerdict::violation);
  }
}

TEST_CASE("a quiet cluster is available, however rare its requests") {
  for (const char* more : {"", "workload: {rate: 10/s}\n", "workload: {rate: 20/min}\n",
                           "workload: {operations: 5}\n"}) {
    CAPTURE(more);
    const CheckResult check = available(more, "at_least: 100%, outage_at_most: 100ms");
    CHECK(check.verdict == RunVerdict::pass);
    CHECK(check.summary == "100.0% >= 100%, longest outage 0.000 s <= 100ms");
  }
}

TEST_CASE("availability ignores the time before real clients have started") {
  const std::vector<ClientWait> waits = {served(0, 100), in_vain(100, 5'000)};
  const Availability found = availability_of(waits, at(10'000), std::nullopt, at(4'000));
  CHECK(found.measured == seconds(6));
  CHECK(found.down == seconds(1));
}

}  // namespace
}  // namespace ordeal::tools
