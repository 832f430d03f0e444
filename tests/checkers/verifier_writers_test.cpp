// Tests the rules shared by the register, list and session verifiers: which writes a read may have
// seen, and which operations may have taken effect.

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/checkers/verifier_text.hpp"

namespace ordeal::checkers::testing::verifier_writers_test {

TEST_CASE("a value with several possible sources does not identify its writer") {
  const auto verify_text = [&](const std::string& history, std::vector<OperationId> order,
                               Semantics switches = {}) {
    return verify_sessions_text(history, "pram", Verdict::valid, ordered({std::move(order)}),
                                switches);
  };
  const std::string ambiguous_writer = "the source of the read is ambiguous in operation ";
  CHECK(verify_text("1 write 3  0 1\n2 write 4  2 3\n3 read 3  4 5\n", {0, 2, 1}) == "verified");
  // A total order identifies the source as the last write before the read. Other certificates must
  // name the source.
  const char* const kTwice = "1 write 3  0 1\n2 write 3  2 3\n3 read 3  4 5\n";
  CHECK(verify_text(kTwice, {0, 2, 1}) == "verified");
  const auto of_causes = [&](std::vector<std::pair<OperationId, OperationId>> sources) {
    Certificate certificate = by_causes({0, 2, 1});
    certificate.sources = std::move(sources);
    return verify_sessions_text(kTwice, "causal", Verdict::valid, certificate);
  };
  CHECK(of_causes({}) == ambiguous_writer + "2");
  CHECK(of_causes({{2, 0}}) == "verified");
  CHECK(of_causes({{2, 1}}) == "operation 2 precedes a write that it read");
  CHECK(of_causes({{2, 2}}) == ambiguous_writer + "2");
  CHECK(of_causes({{2, ~OperationId{0}}}) == ambiguous_writer + "2");
  CHECK(verify_text("1 write 4  0 1\n2 read nil  2 3\n", {1, 0}) == "verified");
  CHECK(verify_text("1 write nil  0 1\n2 read nil  2 3\n", {1, 0}) == "verified");
  CHECK(verify_text("1 write nil  0 1\n1 write 2  2 3\n2 read nil  4 5\n", {0, 1, 2}) ==
        "operation 2 has a read that the order does not explain");
  Semantics from_zero;
  from_zero.initial = Value::integer(0);
  CHECK(verify_text("1 write 4  0 1\n2 read 0  2 3\n", {1, 0}, from_zero) == "verified");
  CHECK(verify_text("1 write 4  0 1\n2 read 0  2 3\n", {1, 0}) == ambiguous_writer + "1");
  const std::string flow = "1 0 1: w x 1, r y 2\n2 2 3: r x 1, w y 2\n";
  const auto cycle = [&](const std::string& transactions) {
    return verify_level_text(transactions, "read-committed", Verdict::invalid,
                             of_cycle({{0, 1, Dependency::wr}, {1, 0, Dependency::wr}}));
  };
  CHECK(cycle(flow) == "verified");
  CHECK(cycle(flow + "3 4 5: w x 1\n") == "operation 0 need not come before operation 1");
  CHECK(cycle(flow + "3 4 5 fail: w x 1\n") == "verified");
  // The transaction may have read the initial value or a write of the same value.
  const auto commits = [&](const char* level, std::vector<OperationId> order) {
    return verify_level_text("1 0 1: w x 0\n2 2 3: r x 0\n", level, Verdict::valid,
                             of_commits(std::move(order)), from_zero);
  };
  CHECK(commits("read-committed", {0, 1}) == "verified");
  CHECK(commits("read-committed", {1, 0}) == "verified");
  // If the choice constrains other transactions, the write is taken as the source.
  CHECK(commits("transactional-causal", {1, 0}) == "operation 1 precedes a write that it read");
  CHECK(verify_level_text("1 0 1 fail: w x 1\n2 2 3: w x 1\n3 4 5: r x 1\n", "read-committed",
                          Verdict::valid, of_commits({1, 2})) == "verified");
}

TEST_CASE("failed operations are in no order, except non-reads when failures are unreliable") {
  const auto verify_text = [&](const std::string& history, std::vector<OperationId> order,
                               FailMeaning fail) {
    Semantics switches;
    switches.fail = fail;
    return verify_sessions_text(history, "pram", Verdict::valid, ordered({std::move(order)}),
                                switches);
  };
  const char* const kWrite = "1 write 3  0 1 fail\n2 read 3  2 3\n";
  CHECK(verify_text(kWrite, {0, 1}, FailMeaning::in_doubt) == "verified");
  CHECK(verify_text(kWrite, {0, 1}, FailMeaning::never_happened) == "operation 0 did not happen");
  CHECK(verify_text(kWrite, {1}, FailMeaning::never_happened) ==
        "the source of the read is ambiguous in operation 1");
  const char* const kCas = "1 write 3  0 1\n1 cas 3 4  2 3 fail\n2 read 4  4 5\n";
  CHECK(verify_text(kCas, {0, 1, 2}, FailMeaning::in_doubt) == "verified");
  CHECK(verify_text(kCas, {0, 1, 2}, FailMeaning::never_happened) == "operation 1 did not happen");
  const char* const kRead = "1 write 3  0 1\n2 read 3  2 3 fail\n";
  CHECK(verify_text(kRead, {0}, FailMeaning::in_doubt) == "verified");
  CHECK(verify_text(kRead, {0, 1}, FailMeaning::in_doubt) == "operation 1 did not happen");
  const auto commits = [&](FailMeaning fail) {
    Semantics switches;
    switches.fail = fail;
    return verify_level_text("1 0 1 fail: w x 1\n2 2 3: r x 1\n", "read-committed", Verdict::valid,
                             of_commits({0, 1}), switches);
  };
  CHECK(commits(FailMeaning::in_doubt) == "verified");
  CHECK(commits(FailMeaning::never_happened) == "operation 0 did not happen");
}

TEST_CASE("two reads of one value need not be of one version, and the initial value is no write") {
  const char* const kAgain =
      "1 0 1: w x 1\n2 2 3: r x 1, w x 2\n3 4 5: w x 1\n4 6 7: r x 1, w x 3\n";
  CHECK(verify_level_text(kAgain, "serializable", Verdict::invalid,
                          showing("lost-update", {1, 3})) == "lost-update is not there");
  CHECK(verify_level_text(kAgain, "serializable", Verdict::invalid,
                          of_cycle({{1, 3, Dependency::rw}, {3, 1, Dependency::rw}})) ==
        "operation 1 need not come before operation 3");
  Semantics switches;
  switches.initial = Value::integer(0);
  CHECK(verify_level_text("1 0 1 fail: w x 0\n2 2 3: r x 0\n", "serializable", Verdict::invalid,
                          showing("G1a", {1, 0}), switches) == "G1a is not there");
}

}  // namespace ordeal::checkers::testing::verifier_writers_test
