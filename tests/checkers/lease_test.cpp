// Tests the lease checker on boundary cases, and against the verifier's reference implementation.

#include <doctest/doctest.h>

#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::lease_test {
namespace {

struct LeaseStep {
  const char* function;
  std::int64_t result;
  std::int64_t begin_ms, end_ms;
  Completion completion = Completion::ok;
};
using LeaseSteps = std::vector<LeaseStep>;

// Returns a history of one lease, with a process for each step.
History lease_history(const LeaseSteps& steps) {
  std::set<std::tuple<std::int64_t, bool, std::size_t>> events;
  for (std::size_t i = 0; i < steps.size(); ++i)
    events.insert({{steps[i].begin_ms, false, i}, {steps[i].end_ms, true, i}});
  HistoryBuilder history;
  for (const auto& [time_ms, ends, i] : events) {
    Invocation invocation;
    CompletionEvent completion;
    invocation.time_ns = completion.time_ns = time_ms * 1'000'000;
    invocation.process = completion.process = Value::integer(static_cast<std::int64_t>(i));
    invocation.function = history.function(steps[i].function);
    invocation.key = Value::integer(7);
    completion.completion = steps[i].completion;
    if (completion.completion == Completion::ok)
      completion.output = Value::integer(steps[i].result);
    const auto problem = ends ? history.complete(completion) : history.invoke(invocation);
    REQUIRE_FALSE(problem.has_value());
  }
  return history.finish();
}

// Returns the code of the violation, or else the verdict. The certificate must verify.
std::string lease_result(const LeaseSteps& steps) {
  const History history = lease_history(steps);
  const Report report = find_checker("lease")->check(history, {});
  CHECK(problem_with_workload(history, {}, report) == "");
  if (!report.refusal.empty()) return "refused";
  return report.code.empty() ? std::string(verdict_name(report.verdict)) : report.code;
}

// The steps follow a grant for one second, and the creation of the key.
std::string after_attach(LeaseSteps steps) {
  steps.insert(steps.begin(), {{"grant", 1000, 0, 10}, {"attach", 1, 20, 30}});
  return lease_result(steps);
}

constexpr LeaseStep kRevocation = {"revoke", 1, 100, 200};
constexpr LeaseStep kLastLookup = {"lookup", 0, 5000, 5010};

}  // namespace

TEST_CASE("lease: nothing finds a lease that was revoked before it began") {
  CHECK(after_attach({kRevocation, kLastLookup}) == "valid");
  CHECK(after_attach({kRevocation, {"renew", 1000, 199, 300}, kLastLookup}) == "valid");
  CHECK(after_attach({kRevocation, {"renew", 1000, 201, 300}}) == "LSE003");
  CHECK(after_attach({kRevocation, {"alive", 1, 201, 300}}) == "LSE003");
  CHECK(after_attach({kRevocation, {"lookup", 1, 201, 300}}) == "LSE002");
  CHECK(after_attach({kRevocation, {"attach", 1, 201, 300}}) == "LSE001");
  CHECK(after_attach({kRevocation, {"revoke", 1, 201, 300}}) == "LSE001");
}

TEST_CASE("lease: absence is final only once the lease or its key has been seen") {
  CHECK(after_attach({{"renew", 0, 2000, 2010}, {"lookup", 1, 2020, 2030}}) == "LSE002");
  CHECK(after_attach({{"lookup", 0, 2000, 2010}, {"attach", 1, 2020, 2030}}) == "LSE001");
  CHECK(after_attach({{"renew", 0, 5, 15}, kRevocation, kLastLookup}) == "valid");
  CHECK(after_attach({{"lookup", 0, 25, 40}, kRevocation, kLastLookup}) == "valid");
}

TEST_CASE("lease: an operation with an unknown outcome may take effect at any later time") {
  const LeaseStep unknown = {"revoke", 0, 100, 200, Completion::info};
  const LeaseStep failed = {"revoke", 0, 100, 200, Completion::fail};
  CHECK(after_attach({unknown, {"lookup", 1, 300, 310}, {"lookup", 0, 400, 410}, kLastLookup}) ==
        "valid");
  CHECK(after_attach({failed, {"lookup", 0, 400, 410}}) == "LSE004");
  CHECK(after_attach({{"lookup", 0, 50, 60}, unknown}) == "LSE004");
  CHECK(after_attach(
            {{"renew", 0, 900, 910, Completion::info}, {"lookup", 0, 1100, 1110}, kLastLookup}) ==
        "valid");
  CHECK(lease_result({{"grant", 0, 0, 10, Completion::info},
                      {"attach", 0, 20, 30},
                      {"attach", 1, 40, 50},
                      kRevocation,
                      kLastLookup}) == "valid");
}

TEST_CASE("lease: the time to live runs from the start of a request to the end of a response") {
  CHECK(after_attach({{"attach", 0, 990, 999}}) == "LSE004");
  CHECK(after_attach({{"attach", 0, 990, 1000}, kLastLookup}) == "valid");
  const LeaseStep renewal = {"renew", 1000, 500, 900};
  CHECK(after_attach({renewal, {"lookup", 0, 1400, 1499}}) == "LSE004");
  CHECK(after_attach({renewal, {"lookup", 0, 1400, 1500}, kLastLookup}) == "valid");
  CHECK(after_attach({renewal, {"lookup", -1, 1400, 1499}, kLastLookup}) == "valid");
}

TEST_CASE("lease: a refused request creates nothing") {
  const LeaseStep grant = {"grant", 1000, 20, 30}, lookup = {"lookup", 1, 40, 50};
  CHECK(lease_result({{"attach", 0, 0, 10}, grant, lookup}) == "LSE005");
  CHECK(lease_result({grant, lookup, {"attach", 1, 51, 60}}) == "LSE005");
  CHECK(lease_result({{"grant", 0, 0, 10, Completion::fail}, {"renew", 9, 20, 30}}) == "LSE005");
  CHECK(lease_result(
            {{"attach", 0, 0, 10, Completion::info}, grant, lookup, kRevocation, kLastLookup}) ==
        "valid");
}

TEST_CASE("lease: a history needs a lease that was used, and a request after an end") {
  CHECK(after_attach({{"renew", 1000, 50, 60}}) == "unknown");
  CHECK(after_attach({kRevocation}) == "unknown");
  CHECK(lease_result({{"grant", 1000, 0, 10}, {"renew", 0, 2000, 2010}, kLastLookup}) == "unknown");
  CHECK(after_attach({kRevocation, {"grant", 1000, 300, 310}}) == "refused");
}

TEST_CASE("lease: the checker agrees with the reference implementation") {
  constexpr const char* kFunctions[] = {"renew", "alive", "revoke", "attach", "lookup"};
  Splitmix rng(56);
  const auto below = [&](std::uint64_t limit) {
    return static_cast<std::int64_t>(rng.below(limit));
  };
  std::set<std::string> results;
  for (std::uint64_t i = 0; i < 2000 * test_scale(); ++i) {
    LeaseSteps steps;
    const std::int64_t end_ms = below(100);
    for (int k = 0; k < 7; ++k) {
      const std::int64_t begin_ms = below(k == 0 ? 20 : 100);
      const bool is_alive = k == 0 || (begin_ms < end_ms) != rng.chance(10);
      steps.push_back({k == 0 ? "grant" : kFunctions[rng.below(5)], is_alive ? 30 : -below(5) / 4,
                       begin_ms, begin_ms + 1 + below(20),
                       rng.chance(80)   ? Completion::ok
                       : rng.chance(50) ? Completion::info
                                        : Completion::fail});
    }
    results.insert(lease_result(steps));
  }
  CHECK(results == std::set<std::string>{"LSE001", "LSE002", "LSE003", "LSE004", "LSE005",
                                         "unknown", "valid"});
}

}  // namespace ordeal::checkers::testing::lease_test
