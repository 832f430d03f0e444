// Tests each rule by which the verifier rejects a certificate. Every valid certificate is paired
// with one that violates a single rule.

#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <vector>

#include "tests/checkers/verifier_text.hpp"

namespace ordeal::checkers::testing::verifier_rules_test {

TEST_CASE("an order contains each completed operation exactly once, and no others") {
  const char* const kRead =
      "1 write 3  0 1\n2 write 4  2 9 info\n3 read 3  4 5\n3 write 5  6 7 fail";
  const auto verify_text = [&](std::vector<std::vector<OperationId>> orders) {
    return verify_registers_text(kRead, Verdict::valid, ordered(std::move(orders)));
  };
  CHECK(verify_text({{0, 2}}) == "verified");
  CHECK(verify_text({{0, 2, 1}}) == "verified");
  CHECK(verify_text({{0, 1, 2}}) == "operation 2 is not possible there");
  CHECK(verify_text({{0}}) == "operation 2 is missing");
  CHECK(verify_text({{0, 2, 2}}) == "operation 2 appears too often in the order");
  CHECK(verify_text({{0, 2, 3}}) == "operation 3 did not happen");
  CHECK(verify_text({{0, 2, 4}}) == "operation 4 does not exist");
  CHECK(verify_text({{0}, {2}}) == "a key has two orders");
}

TEST_CASE("an order of one key keeps real time; of two keys each has its own") {
  const char* const kTwo = "1 write:x 3  0 1\n1 write:y 4  2 3\n2 read:x 3  4 5\n";
  const auto verify_text = [&](std::vector<std::vector<OperationId>> orders) {
    return verify_registers_text(kTwo, Verdict::valid, ordered(std::move(orders)));
  };
  CHECK(verify_text({{1}, {0, 2}}) == "verified");
  CHECK(verify_text({{0, 2, 1}}) == "an order spans two keys");
  const char* const kTurned = "1 write 3  0 1\n2 write 4  2 3\n3 read 3  1 9\n";
  CHECK(verify_registers_text(kTurned, Verdict::valid, ordered({{0, 1, 2}})) == "verified");
  CHECK(verify_registers_text(kTurned, Verdict::valid, ordered({{2, 0, 1}})) ==
        "operation 0 violates real-time order");
}

TEST_CASE("a subhistory covers one key and every operation that could explain a member") {
  const char* const kStale = "1 write 3  0 1\n1 write 4  2 3\n2 read 3  4 5\n2 write:y 9  6 7\n";
  CHECK(verify_registers_text(kStale, Verdict::invalid, of_part({0, 1, 2})) == "verified");
  CHECK(verify_registers_text(kStale, Verdict::invalid, of_part({0, 2, 1})) ==
        "the subhistory is not sorted");
  CHECK(verify_registers_text(kStale, Verdict::invalid, of_part({})) ==
        "the certificate does not support the verdict");
  CHECK(verify_registers_text(kStale, Verdict::invalid, of_part({0, 1, 2, 3})) ==
        "the subhistory spans two keys");
  CHECK(verify_registers_text(kStale, Verdict::invalid, of_part({0, 1, 2, 4})) ==
        "the subhistory has an unknown operation");
  CHECK(verify_registers_text(kStale, Verdict::invalid, of_part({0, 1})) ==
        "the subhistory has a legal order");
  const char* const kWritten = "1 write 4  0 1\n2 write 3  2 7\n3 read 3  4 5\n3 read 4  6 8\n";
  CHECK(verify_registers_text(kWritten, Verdict::invalid, of_part({0, 2, 3})) ==
        "operation 1 could explain the subhistory but is missing from it");
}

TEST_CASE("snapshots: no conflicting write between read and commit; serializable has no gap") {
  const char* const kBoth = "1 0 5: r x nil, w x 1\n2 1 6: r x nil, w x 2\n";
  CHECK(
      verify_level_text(kBoth, "snapshot-isolation", Verdict::valid, of_snapshots({0, 1, 0, 1})) ==
      "operation 1 overlaps a writer of its keys");
  const char* const kSkew = "1 0 5: r x nil, w y 1\n2 1 6: r y nil, w x 2\n";
  CHECK(verify_level_text(kSkew, "snapshot-isolation", Verdict::valid,
                          of_snapshots({0, 1, 0, 1})) == "verified");
  CHECK(
      verify_level_text(kSkew, "snapshot-isolation", Verdict::valid, of_snapshots({0, 0, 1, 1})) ==
      "operation 1 has a read that the order does not explain");
  CHECK(verify_level_text(kSkew, "serializable", Verdict::valid, of_snapshots({0, 1, 0, 1})) ==
        "the level does not allow separate snapshot and commit points");
  CHECK(verify_level_text(kSkew, "snapshot-isolation", Verdict::valid, of_snapshots({0, 1, 0})) ==
        "operation 1 is missing");
}

TEST_CASE("a transaction order must respect the constraints of its level") {
  const char* const kLate = "1 0 1: append x 1\n2 2 3: r x []\n2 4 5: r x [1]\n";
  CHECK(verify_level_text(kLate, "serializable", Verdict::valid, ordered({{1, 0, 2}})) ==
        "verified");
  CHECK(verify_level_text(kLate, "strict-serializable", Verdict::valid, ordered({{1, 0, 2}})) ==
        "operation 0 violates real-time order");
  const char* const kBack = "1 0 1: append x 1\n2 2 3: r x [1]\n2 4 5: r x []\n";
  CHECK(verify_level_text(kBack, "serializable", Verdict::valid, ordered({{2, 0, 1}})) ==
        "verified");
  CHECK(verify_level_text(kBack, "strong-session-serializable", Verdict::valid,
                          ordered({{2, 0, 1}})) == "operation 1 violates process order");
}

TEST_CASE("commits: a transaction cannot read a version overwritten by a visible transaction") {
  const char* const kHalf = "1 0 1: w x 1, w y 1\n2 2 3: r x 1, r y nil\n";
  CHECK(verify_level_text(kHalf, "read-atomic", Verdict::valid, of_commits({0, 1})) ==
        "operation 1 missed a write that it depends on");
  CHECK(verify_level_text(kHalf, "read-committed", Verdict::valid, of_commits({1, 0})) ==
        "operation 1 precedes a write that it read");
  const char* const kLost = "1 0 1: r x nil, w x 1\n2 2 3: r x nil, w x 2\n";
  CHECK(verify_level_text(kLost, "read-committed", Verdict::valid, of_commits({0, 1})) ==
        "verified");
  CHECK(verify_level_text(kLost, "cursor-stability", Verdict::valid, of_commits({0, 1})) ==
        "operation 1 lost an update");
  CHECK(verify_level_text(kLost, "serializable", Verdict::valid, of_commits({0, 1})) ==
        "a commit order does not prove this level");
  const char* const kMiddle = "1 0 1: w x 1, w x 2\n2 2 3: r x 1\n";
  CHECK(verify_level_text(kMiddle, "read-committed", Verdict::valid, of_commits({0, 1})) ==
        "the source of a read by operation 1 is ambiguous");
  const char* const kTwice = "1 0 1: append x 1, append x 1\n2 2 3: r x [1]\n";
  CHECK(verify_level_text(kTwice, "read-committed", Verdict::valid, of_commits({0, 1})) ==
        "the source of a read by operation 1 is ambiguous");
  const char* const kGrown = "1 0 1: append x 1\n2 2 3: append x 2\n3 4 5: r x [2]\n";
  CHECK(verify_level_text(kGrown, "read-committed", Verdict::valid, of_commits({0, 1, 2})) ==
        "operation 2 read a list that is not a prefix of the final list");
  const char* const kInside = "1 0 1: w x 1, r x 2\n2 2 3: w x 2\n";
  for (const char* level : {"read-committed", "read-atomic"}) {
    CHECK(verify_level_text(kInside, level, Verdict::valid, of_commits({1, 0})) ==
          "operation 0 missed its own write");
  }
  CHECK(verify_level_text("1 0 1: r x [], append x 1, r x [5 1]\n2 2 3: append x 5\n",
                          "read-committed", Verdict::valid, of_commits({1, 0})) == "verified");
}

TEST_CASE("an internally inconsistent transaction is invalid at every position") {
  const std::string none = "operation 0 has a read that the order does not explain";
  const auto verify_text = [&](const std::string& text, const Certificate& order) {
    return verify_level_text(text, "repeatable-read", Verdict::valid, order);
  };
  for (const auto& order : {ordered({{0, 1}}), ordered({{1, 0}})}) {
    CHECK(verify_text("1 0 1: w x 1, r x 2\n2 2 3: w x 2\n", order) == none);
    CHECK(verify_text("1 0 1: r x 2, r x nil\n2 2 3: w x 2\n", order) == none);
    CHECK(verify_text("1 0 1: r x [], r x [2]\n2 2 3: append x 2\n", order) == none);
    CHECK(verify_text("1 0 1: append x 1, r x [2]\n2 2 3: append x 2\n", order) == none);
  }
  CHECK(verify_text("1 0 1: w x 1, r x nil\n", ordered({{0}})) == none);
  CHECK(verify_text("1 0 1: w x 1, w x 2, r x 1\n", ordered({{0}})) == none);
  const char* const kSnapshots =
      "1 0 5: r y [], append x 1, r x [7]\n2 1 6: r x [], append y 2\n3 2 7: append x 7\n";
  CHECK(verify_level_text(kSnapshots, "consistent-view", Verdict::valid,
                          of_snapshots({1, 2, 2, 0, 0, 1})) == none);
}

TEST_CASE("a read of an intermediate version does not prove a write dependency") {
  const std::string text = "1 0 2: w y 1, r x 10, w x 2\n2 1 3: w x 10, r y 1, w y 3, w x 11\n";
  Certificate cycle;
  cycle.cycle = {{0, 1, Dependency::ww}, {1, 0, Dependency::ww}};
  CHECK(verify_level_text(text, "read-uncommitted", Verdict::invalid, cycle) ==
        "operation 1 need not come before operation 0");
  CHECK(verify_level_text(text, "read-uncommitted", Verdict::valid, of_commits({0, 1})) ==
        "verified");
}

TEST_CASE("read uncommitted: each key's version order matches all observations") {
  const auto verify_text = [&](const std::string& text, std::vector<OperationId> order,
                               Semantics switches = {}) {
    return verify_level_text(text, "read-uncommitted", Verdict::valid, of_commits(std::move(order)),
                             switches);
  };
  const std::string lists =
      "1 0 1: append x 1\n2 2 3: append x 2\n3 4 5: r x [2]\n3 6 7 fail: append x 9\n";
  const std::string other = "a list that was read shows another order";
  CHECK(verify_text(lists, {1, 0, 2}) == "verified");
  CHECK(verify_text(lists, {2, 1, 0}) == "verified");
  CHECK(verify_text(lists, {0, 1, 2}) == other);
  CHECK(verify_text(lists + "4 8 9: r x [2 1]\n", {0, 1, 2, 4}) == other);
  CHECK(verify_text(lists + "4 8 9: r x [9 2 1]\n", {1, 0, 2, 4}) == "verified");
  CHECK(verify_text(lists + "4 8 9: r x [8 2 1]\n", {1, 0, 2, 4}) == "verified");
  CHECK(verify_text(lists + "4 8 9: r x [2 2]\n", {1, 0, 2, 4}) ==
        "operation 4 read an element twice");
  CHECK(verify_text(lists + "4 8 9: append x 2\n", {1, 0, 2, 4}) ==
        "the writer of an element is ambiguous");
  // If two reads are incompatible, the order of appends beyond the longer list is unknown.
  CHECK(verify_text(lists + "4 8 9: r x [9 1]\n", {1, 0, 2, 4}) == "verified");
  CHECK(verify_text(lists + "4 8 9: r x [9 1]\n", {0, 1, 2, 4}) == "verified");
  CHECK(verify_text("1 0 1: append x 1, append x 2\n2 2 3: r x [2]\n", {0, 1}) == other);
  const std::string doubt = "1 0 1 info: append x 1\n2 2 3: r x [1]\n";
  CHECK(verify_text(doubt, {0, 1}) == "verified");
  CHECK(verify_text(doubt, {1}) == "operation 0 is missing");
  CHECK(verify_text("1 0 1 info: append x 1\n2 2 3: r x []\n", {1}) == "verified");
  const std::string registers = "1 0 1: w x 1\n2 2 3: r x 1, w x 2\n2 4 5: w y 1\n";
  CHECK(verify_text(registers, {0, 1, 2}) == "verified");
  CHECK(verify_text(registers, {1, 0, 2}) == "operation 1 precedes a write that it overwrote");
  CHECK(verify_text(registers, {0, 2, 1}) == "operation 1 violates process order");
  Semantics blind;
  blind.wfr_keys = KeyAssumption::no;
  CHECK(verify_text(registers, {1, 0, 2}, blind) == "verified");
}

TEST_CASE("commits: visibility is transitive under causal and covers overwrites in snapshots") {
  const char* const kChain = "1 0 1: w x 1\n2 2 3: r x 1, w y 1\n3 4 5: r y 1\n3 6 7: r x nil\n";
  CHECK(verify_level_text(kChain, "read-atomic", Verdict::valid, of_commits({0, 1, 2, 3})) ==
        "verified");
  CHECK(
      verify_level_text(kChain, "transactional-causal", Verdict::valid, of_commits({0, 1, 2, 3})) ==
      "operation 3 missed a write that it depends on");
  const char* const kOver = "1 0 1: w x 1, w z 1\n2 2 3: w x 2, r z nil\n3 4 5: r x 2\n";
  CHECK(verify_level_text(kOver, "transactional-causal", Verdict::valid, of_commits({0, 1, 2})) ==
        "verified");
  CHECK(verify_level_text(kOver, "parallel-snapshot-isolation", Verdict::valid,
                          of_commits({0, 1, 2})) ==
        "operation 1 missed a write that it depends on");
  CHECK(verify_level_text(kOver, "parallel-snapshot-isolation", Verdict::valid,
                          of_commits({1, 0, 2})) == "verified");
  const char* const kRead = "1 0 1: w x 1, w z 1\n2 2 3: r x 1, r z nil\n";
  CHECK(verify_level_text(kRead, "consistent-view", Verdict::valid, of_commits({0, 1})) ==
        "operation 1 missed a write that it depends on");
  const char* const kOwn = "1 0 1: w x 1\n1 2 3: r x nil\n";
  CHECK(verify_level_text(kOwn, "parallel-snapshot-isolation", Verdict::valid,
                          of_commits({0, 1})) == "operation 1 missed a write that it depends on");
}

TEST_CASE("a cycle closes, each of its steps is looked up, and the level forbids its kind") {
  const char* const kSkew =
      "1 0 1: r x [], append y 1\n2 2 3: r y [], append x 1\n3 4 5: r x [1]\n";
  const auto verify_text = [&](std::string_view level, const Certificate& cycle) {
    return verify_level_text(kSkew, level, Verdict::invalid, cycle);
  };
  CHECK(verify_text("serializable", of_cycle({{0, 1, Dependency::rw}, {1, 0, Dependency::rw}})) ==
        "verified");
  CHECK(verify_text("snapshot-isolation",
                    of_cycle({{0, 1, Dependency::rw}, {1, 0, Dependency::rw}})) ==
        "the level allows such a cycle");
  CHECK(verify_text("serializable", of_cycle({{0, 1, Dependency::rw}, {0, 1, Dependency::rw}})) ==
        "the steps do not form a cycle");
  CHECK(verify_text("serializable", of_cycle({{0, 1, Dependency::rw}, {1, 0, Dependency::wr}})) ==
        "operation 1 need not come before operation 0");
  CHECK(verify_text("serializable",
                    of_cycle({{0, 1, Dependency::realtime}, {1, 0, Dependency::rw}})) ==
        "the level allows such a cycle");
  CHECK(verify_text("strict-serializable", of_cycle({{0, 1, Dependency::realtime},
                                                     {1, 0, Dependency::rw}})) == "verified");
  CHECK(verify_text("strict-serializable",
                    of_cycle({{1, 0, Dependency::realtime}, {0, 1, Dependency::rw}})) ==
        "operation 1 need not come before operation 0");
  CHECK(verify_text("serializable", of_cycle({})) ==
        "the certificate does not support the verdict");
  const char* const kUnseen = "1 0 1: r x []\n2 0 9 info: append x 1\n1 2 3: r x []\n";
  CHECK(verify_level_text(kUnseen, "strict-serializable", Verdict::invalid,
                          of_cycle({{0, 1, Dependency::rw}, {1, 0, Dependency::rw}})) ==
        "a step involves a transaction that did not commit");
  const char* const kSameProcess = "1 0 1: append x 1\n1 2 3: r x []\n2 4 5: r x [1]\n";
  CHECK(verify_level_text(kSameProcess, "serializable", Verdict::invalid,
                          of_cycle({{0, 1, Dependency::process}, {1, 0, Dependency::rw}})) ==
        "the level allows such a cycle");
  CHECK(verify_level_text(kSameProcess, "strong-session-serializable", Verdict::invalid,
                          of_cycle({{0, 1, Dependency::process}, {1, 0, Dependency::rw}})) ==
        "verified");
}

TEST_CASE("an anomaly is there, and the level forbids it") {
  const char* const kAborted = "1 0 1 fail: append x 1\n2 2 3: r x [1]\n3 4 5: append x 2\n";
  CHECK(verify_level_text(kAborted, "read-committed", Verdict::invalid, showing("G1a", {1, 0})) ==
        "verified");
  CHECK(verify_level_text(kAborted, "read-committed", Verdict::invalid, showing("G1a", {1, 2})) ==
        "G1a is not there");
  CHECK(verify_level_text(kAborted, "read-uncommitted", Verdict::invalid, showing("G1a", {1, 0})) ==
        "the level allows G1a");
  const char* const kOther = "1 0 1 fail: append x 1\n2 2 3: r x [1]\n3 4 5: append x 1\n";
  CHECK(verify_level_text(kOther, "read-committed", Verdict::invalid, showing("G1a", {1, 0})) ==
        "G1a is not there");
  const char* const kHalf = "1 0 1: w x 1, w x 2\n2 2 3: r x 1\n3 4 5: w x 1\n";
  CHECK(verify_level_text(kHalf, "read-committed", Verdict::invalid, showing("G1b", {1, 0})) ==
        "G1b is not there");
}

TEST_CASE("a non-monotonic read misses a write of a transaction that was already observed") {
  const auto verify_text = [&](const std::string& reads) {
    return verify_level_text("1 0 1: append x 1, append y 1\n2 2 3: " + reads + "\n",
                             "monotonic-atomic-view", Verdict::invalid,
                             showing("non-monotonic-read", {1, 0}));
  };
  CHECK(verify_text("r x [1], r y []") == "verified");
  CHECK(verify_text("r y [], r x [1]") == "non-monotonic-read is not there");
  CHECK(verify_text("r x [1], r y [1]") == "non-monotonic-read is not there");
  CHECK(verify_level_text("1 0 1: append x 1, append y 1\n2 2 3: r x [1], r y []\n",
                          "read-committed", Verdict::invalid,
                          showing("non-monotonic-read", {1, 0})) ==
        "the level allows non-monotonic-read");
}

// One reader that sees different writers' values on two keys does not prove a violation, because
// either write may be first. Two readers with opposite views do.
TEST_CASE("a case split on the order of two register writes needs a cycle in both cases") {
  const char* const kForced =
      "1 0 9: w x 1, w y 1\n2 1 9: w x 2, w y 2\n3 2 9: r x 1, r y 2\n4 3 9: r x 2, r y 1\n";
  const auto verify_text = [&](std::string_view level, std::vector<CertifiedCase> cases) {
    Certificate proof;
    proof.cases = std::move(cases);
    return verify_level_text(kForced, level, Verdict::invalid, proof);
  };
  const CertifiedCase either{0, 1, {}};
  const CertifiedCase if_first{
      0, 0, {{2, 1, Dependency::rw}, {1, 2, Dependency::wr}}};  // read x from writer 1, y from 2
  // read x from writer 2, y from 1
  const CertifiedCase if_second{0, 0, {{3, 0, Dependency::rw}, {0, 3, Dependency::wr}}};
  for (const char* level : {"read-atomic", "transactional-causal", "parallel-snapshot-isolation",
                            "prefix-consistency", "snapshot-isolation", "serializable"}) {
    CAPTURE(level);
    CHECK(verify_text(level, {either, if_first, if_second}) == "verified");
    CHECK(verify_text(level, {either, if_second, if_first}) ==
          "operation 3 need not come before operation 0");
    CHECK(verify_text(level, {if_first}) == "operation 2 need not come before operation 1");
    CHECK(verify_text(level, {either, if_first, if_first}) ==
          "operation 2 need not come before operation 1");
    CHECK(verify_text(level, {either, if_first}) == "a case is missing");
    CHECK(verify_text(level, {either, if_first, if_second, if_second}) ==
          "the proof has extra cases");
    CHECK(verify_text(level, {{1, 1, {}}, if_first, if_second}) ==
          "the two writers of a case share no key");
    CHECK(verify_text(level, {{2, 1, {}}, if_first, if_second}) ==
          "the two writers of a case share no key");
    CHECK(verify_text(level, {{7, 1, {}}, if_first, if_second}) ==
          "the two writers of a case share no key");
  }
  // Read committed only forbids a later read from returning an older version than an earlier read.
  CHECK(verify_text("read-committed", {either, if_first, if_second}) ==
        "the level allows such a cycle");
  CHECK(verify_text("read-uncommitted", {either, if_first, if_second}) ==
        "the level allows such a cycle");
}

// Per-key ordering assumptions are not verified. With them, an order proves nothing, and a cycle
// proves only as much as it would without them.
TEST_CASE("an order need not respect per-key ordering assumptions") {
  const char* const kSeen = "1 0 1: w x 1\n2 2 3: r x 1, r x nil\n";
  for (KeyAssumption Semantics::*const assumed :
       {&Semantics::sequential_keys, &Semantics::linearizable_keys}) {
    Semantics switches;
    switches.*assumed = KeyAssumption::yes;
    const std::string not_looked_at = "per-key ordering assumptions are not verified";
    CHECK(verify_level_text("1 0 1: w x 1\n2 2 3: r x 1\n", "serializable", Verdict::valid,
                            ordered({{0, 1}}), switches) == not_looked_at);
    CHECK(verify_level_text(kSeen, "serializable", Verdict::invalid, showing("internal", {1, 0}),
                            switches) == "verified");
    CHECK(verify_level_text(kSeen, "serializable", Verdict::invalid,
                            of_cycle({{0, 1, Dependency::ww}, {1, 0, Dependency::ww}}),
                            switches) == not_looked_at);
  }
}

TEST_CASE("required visibility comes from an earlier read, any read, or process order") {
  const auto verify_text = [&](const std::string& last, std::string_view level,
                               DependencyStep known) {
    return verify_level_text("1 0 1: w x 1, w y 1\n" + last, level, Verdict::invalid,
                             of_cycle({{1, 0, Dependency::rw}, known}));
  };
  const DependencyStep by_read{0, 1, Dependency::wr};
  const DependencyStep by_process{0, 1, Dependency::process};
  const std::string allows = "the level allows such a cycle";
  CHECK(verify_text("2 2 3: r x 1, r y nil\n", "read-committed", by_read) == "verified");
  CHECK(verify_text("2 2 3: r y nil, r x 1\n", "read-committed", by_read) == allows);
  CHECK(verify_text("2 2 3: r y nil, r x 1, r y nil\n", "read-committed", by_read) == "verified");
  CHECK(verify_text("2 2 3: r y nil, r x 1\n", "read-atomic", by_read) == "verified");
  CHECK(verify_text("2 2 3: r x 1, r y nil\n", "read-uncommitted", by_read) == allows);
  CHECK(verify_text("1 2 3: r y nil\n", "read-atomic", by_process) == "verified");
  CHECK(verify_text("1 2 3: r y nil\n", "read-committed", by_process) == allows);
  CHECK(verify_text("2 2 3: r y nil\n", "read-atomic", {0, 1, Dependency::realtime}) == allows);
  // For lists, an earlier read does not constrain a later one below monotonic atomic view.
  CHECK(verify_level_text("1 0 1: r y [], append x 1, append y 1\n2 2 3: r x [1], r y []\n",
                          "read-committed", Verdict::invalid,
                          of_cycle({{1, 0, Dependency::rw}, by_read})) == allows);
}

TEST_CASE("sessions: total, per-process and causal orders") {
  const char* const kStale = "1 write 1  0 1\n1 write 2  2 3\n2 read 2  4 5\n2 read 1  6 7\n";
  CHECK(verify_sessions_text(kStale, "pram", Verdict::valid, ordered({{0, 1, 2, 3}})) ==
        "operation 3 has a read that the order does not explain");
  CHECK(verify_sessions_text(kStale, "pram", Verdict::invalid, of_part({0, 1, 2, 3})) ==
        "verified");
  CHECK(verify_sessions_text(kStale, "pram", Verdict::invalid, of_part({0, 1, 2})) ==
        "the subhistory has a legal order");
  CHECK(verify_sessions_text(kStale, "monotonic-reads", Verdict::invalid, of_part({0, 1, 2, 3})) ==
        "verified");
  CHECK(verify_sessions_text(kStale, "read-your-writes", Verdict::invalid, of_part({0, 1, 2, 3})) ==
        "the subhistory has a legal order");
  const char* const kCauses =
      "1 write 1  0 1\n2 read 1  2 3\n2 write:y 1  4 5\n3 read:y 1  6 7\n"
      "3 read nil  8 9\n";
  CHECK(verify_sessions_text(kCauses, "causal", Verdict::valid, by_causes({0, 1, 2, 3, 4})) ==
        "operation 4 missed a write that it depends on");
  CHECK(verify_sessions_text(kCauses, "causal", Verdict::valid, by_causes({1, 0, 2, 3, 4})) ==
        "operation 1 precedes a write that it read");
  CHECK(verify_sessions_text(kCauses, "pram", Verdict::valid,
                             by_process({{0, 1, 2, 3, 4}, {0, 1, 2, 3, 4}, {1, 2, 3, 4, 0}})) ==
        "verified");
  CHECK(verify_sessions_text(kCauses, "causal-memory", Verdict::valid,
                             by_process({{0, 1, 2, 3, 4}, {0, 1, 2, 3, 4}, {1, 2, 3, 4, 0}})) ==
        "operation 1 precedes a write that it read");
  CHECK(verify_sessions_text(kCauses, "sequential-consistency", Verdict::valid,
                             by_process({{0, 1, 2, 3, 4}, {0, 1, 2, 3, 4}, {1, 2, 3, 4, 0}})) ==
        "this kind of certificate does not apply to the model");
  const char* const kDoubt = "1 write 1  0 9 info\n2 read nil  1 2\n3 read nil  3 4\n";
  CHECK(verify_sessions_text(kDoubt, "pram", Verdict::valid,
                             by_process({{0, 1, 2}, {1, 2}, {1, 2}})) ==
        "the orders contain different operations");
  CHECK(verify_sessions_text(kDoubt, "pram", Verdict::invalid, of_part({0, 1})) ==
        "operation 0 need not have happened");
  const char* const kAgain =
      "1 write 1  0 9\n2 write 2  1 10\n3 read 1  2 3\n3 read 2  4 5\n"
      "3 read 1  6 7\n";
  Certificate by_definition;
  by_definition.is_by_definition = true;
  CHECK(verify_sessions_text(kAgain, "monotonic-reads", Verdict::valid, by_definition) ==
        "operation 4 violates the guarantee");
  CHECK(verify_sessions_text(kAgain, "read-your-writes", Verdict::valid, by_definition) ==
        "verified");
  CHECK(verify_sessions_text(kAgain, "pram", Verdict::valid, by_definition) ==
        "the model cannot be verified read by read");
}

}  // namespace ordeal::checkers::testing::verifier_rules_test
