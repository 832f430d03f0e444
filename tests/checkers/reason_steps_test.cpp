// Tests the ordering edges (`ReasonStep`) that accompany the textual reasons in reports of the
// session and log checkers.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_sessions.hpp"

namespace ordeal::checkers::testing::reason_steps_test {
namespace {

struct ReportedEdge {
  OperationId from;
  OperationId to;
  Dependency kind;
  std::string key;
  std::size_t reason;
  friend bool operator==(const ReportedEdge&, const ReportedEdge&) = default;
};

std::vector<ReportedEdge> edges_reported_by(const Report& report) {
  std::vector<ReportedEdge> all;
  for (const ReasonStep& reason_step : report.steps) {
    all.push_back({reason_step.step.from, reason_step.step.to, reason_step.step.kind,
                   reason_step.key, reason_step.reason});
  }
  return all;
}

bool writes(const Operation& operation) { return operation.function != Function::read; }
bool reads(const Operation& operation) { return operation.function != Function::write; }

Value seen_by(const Operation& operation) {
  return operation.function == Function::cas ? operation.expected : operation.output;
}

// Checks that the edge `reported` really exists in the history.
void check_step(const History& history, const Report& report, const ReasonStep& reported) {
  const Operation& from = history.operation(reported.step.from);
  const Operation& to = history.operation(reported.step.to);
  REQUIRE(reported.reason < report.reasons.size());
  CHECK(std::ranges::binary_search(report.witness, reported.step.from));
  CHECK(std::ranges::binary_search(report.witness, reported.step.to));
  // A CAS may have observed its own write.
  if (reported.step.from == reported.step.to) CHECK(from.function == Function::cas);
  if (reported.step.kind == Dependency::process) {
    CHECK(from.process == to.process);
    CHECK(reported.step.from < reported.step.to);
    CHECK(reported.key.empty());
    return;
  }
  CHECK(from.key == to.key);
  CHECK(reported.key == history.key_text(to.key));
  CHECK((reported.step.kind == Dependency::wr ? reads(to) : writes(to)));
  CHECK((reported.step.kind == Dependency::rw ? reads(from) : writes(from)));
  if (reported.step.kind == Dependency::wr) CHECK(seen_by(to) == from.input);
}

}  // namespace

TEST_CASE("causal: the explanation lists a read's dependencies and the write that it missed") {
  const History history = history_of(
      "9 write:z 5  0 1\n1 write 1  2 3\n1 write 2  4 5\n2 read 2  6 7\n2 write:y 7  8 9\n"
      "3 read:y 7  10 11\n3 read 1  12 13\n");
  const Report report = find_checker("causal")->check(history, {});
  CHECK(report.code == "CAU002");
  CHECK(edges_reported_by(report) == std::vector<ReportedEdge>{{1, 2, Dependency::process, "", 0},
                                                               {2, 3, Dependency::wr, "x", 1},
                                                               {3, 4, Dependency::process, "", 2},
                                                               {4, 5, Dependency::wr, "y", 3},
                                                               {5, 6, Dependency::process, "", 4},
                                                               {6, 2, Dependency::rw, "x", 5}});
}

TEST_CASE("anomalies in a subhistory use the operation numbers of the full history") {
  const History history = history_of(
      "9 write:z 5  0 1\n9 write:z 6  2 3\n1 write 1  4 8\n2 write:y 1  5 9\n1 read:y nil  10 12\n"
      "2 read nil  11 13\n");
  const Report report = find_checker("sequential-consistency")->check(history, {});
  REQUIRE(report.verdict == Verdict::invalid);
  CHECK(report.witness == std::vector<OperationId>{2, 3, 4, 5});
  CHECK(report.named == std::vector<OperationId>{4, 3, 5, 2});
  CHECK(report.reasons[0] == "T1 is operation 4, by c1: read key y -> nil");
  CHECK(report.reasons[3] == "T4 is operation 2, by c1: write 1 to key x");
  REQUIRE(report.steps.size() == 4);
  CHECK(report.steps[0].step.from == 4);
  CHECK(report.steps[0].step.to == 3);
  CHECK(report.steps[3].step.to == 4);
}

TEST_CASE("sessions: each explanation step matches the history, and the cycle closes") {
  const std::string names[] = {"causal", "causal-memory", "causal-convergence", "pram",
                               "sequential-consistency"};
  std::uint64_t with_steps = 0;
  std::uint64_t cycle_count = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(3'000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = random_sessions(rng);
    for (const std::string& name : names) {
      CAPTURE(name);
      const Report report = find_checker(name)->check(history, {});
      if (report.verdict != Verdict::invalid || report.steps.empty()) continue;
      ++with_steps;
      for (const ReasonStep& reported : report.steps) check_step(history, report, reported);
      for (std::size_t i = 0; i < report.named.size(); ++i) {
        const std::string process_label = " is operation " + std::to_string(report.named[i]) + ',';
        CHECK(report.reasons[i].find(process_label) != std::string::npos);
      }
      if (report.code != "CAU001") continue;
      ++cycle_count;
      for (std::size_t i = 0; i < report.steps.size(); ++i) {
        const ReasonStep& next = report.steps[(i + 1) % report.steps.size()];
        CHECK(report.steps[i].step.to == next.step.from);
      }
    }
  }
  CHECK(with_steps > histories_wanted(3'000) / 4);
  CHECK(cycle_count > 20);
}

TEST_CASE("kafka: a cycle of operations that polled from each other") {
  const History history = one_by_one(
      "9 send nil [[:send_3_1]] [[:send_3_[0_1]]] ok\n"
      "0 txn nil [[:send_1_7]_[:poll]] [[:send_1_[0_7]]_[:poll_{2_[[0_8]]}]] ok\n"
      "1 txn nil [[:send_2_8]_[:poll]] [[:send_2_[0_8]]_[:poll_{1_[[0_7]]}]] ok\n");
  const Report report = find_checker("kafka")->check(history, {});
  REQUIRE(report.code == "KFK014");
  CHECK(edges_reported_by(report) ==
        std::vector<ReportedEdge>{{1, 2, Dependency::wr, "1", 0}, {2, 1, Dependency::wr, "2", 1}});
}

}  // namespace ordeal::checkers::testing::reason_steps_test
