// Tests that a long dependency chain (of appends to one list, process order or real time) is
// reported as a single edge, however many transactions it passes through.

#include <doctest/doctest.h>

#include <string>

#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::long_chains_test {
namespace {

constexpr int kLength = 30;

// Builds a history of sequential transactions, each on the given process.
class Lines {
 public:
  void add(int process, const std::string& transaction) {
    text_ += std::to_string(process) + ' ' + std::to_string(time_) + ' ' +
             std::to_string(time_ + 1) + ": " + transaction + '\n';
    time_ += 2;
  }
  History history() const { return transactions_of(text_); }

 private:
  std::string text_;
  int time_ = 0;
};

std::string numbers_up_to(int end) {
  std::string list = "[0";
  for (int i = 1; i < end; ++i) list += ' ' + std::to_string(i);
  return list + ']';
}

// Checks that the violation is explained with at most `transactions` transactions: their list, one
// edge for each and the models that forbid the cycle.
void check_reported_by(std::size_t transactions, const History& history,
                       const std::string& checker) {
  CAPTURE(checker);
  CheckOptions options;
  options.semantics.sessions = Sessions::bind_causal_and_sessions;
  const Report report = find_checker(checker)->check(history, options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.named.size() <= transactions);
  CHECK(report.reasons.size() <= 2 * transactions + 1);
  CHECK(problem_with(history, options, report) == "");
}

}  // namespace

TEST_CASE("a long chain of appends between two transactions is one step") {
  Lines read_skew;
  read_skew.add(1, "append x 0, append y 1");
  for (int i = 1; i < kLength; ++i) read_skew.add(1, "append x " + std::to_string(i));
  read_skew.add(1, "append x " + std::to_string(kLength) + ", r y []");
  read_skew.add(2, "r x " + numbers_up_to(kLength + 1));
  check_reported_by(2, read_skew.history(), "serializable");
  check_reported_by(2, read_skew.history(), "strict-serializable");

  Lines write_cycle;
  write_cycle.add(1, "append x 0, append y 2");
  for (int i = 1; i < kLength; ++i) write_cycle.add(1, "append x " + std::to_string(i));
  write_cycle.add(1, "append x " + std::to_string(kLength) + ", append y 1");
  write_cycle.add(2, "r x " + numbers_up_to(kLength + 1) + ", r y [1 2]");
  check_reported_by(3, write_cycle.history(), "read-uncommitted");

  Lines circular_flow;
  circular_flow.add(1, "append x 0, r y [1]");
  for (int i = 1; i < kLength; ++i) circular_flow.add(1, "append x " + std::to_string(i));
  circular_flow.add(2, "r x " + numbers_up_to(kLength) + ", append y 1");
  check_reported_by(3, circular_flow.history(), "read-committed");
}

TEST_CASE("a long chain of process order between two transactions is one step") {
  for (const bool registers : {false, true}) {
    CAPTURE(registers);
    const std::string write = registers ? "w" : "append";
    Lines lines;
    for (int i = 0; i < kLength; ++i) lines.add(1, write + " k" + std::to_string(i) + " 1");
    const std::string last = " k" + std::to_string(kLength - 1);
    lines.add(2, "r" + last + (registers ? " 1, r k0 nil" : " [1], r k0 []"));
    check_reported_by(3, lines.history(), "strong-session-serializable");
    check_reported_by(3, lines.history(), "transactional-causal");
  }
}

TEST_CASE("a process that read its own write on the way is still one step") {
  const History history = transactions_of("1 0 1: w x 1\n1 2 3: r x 1\n1 4 5: r x nil\n");
  const Report report = find_checker("transactional-causal")->check(history, {});
  CHECK(report.code == "TXN019");
  CHECK(report.named == std::vector<OperationId>{2, 0});
}

TEST_CASE("a real-time edge is reported when it is shorter than the read dependencies") {
  Lines lines;
  lines.add(1, "w x 0, w y 1");
  for (int i = 1; i < kLength; ++i) {
    lines.add(1 + i, "r x " + std::to_string(i - 1) + ", w x " + std::to_string(i));
  }
  lines.add(1 + kLength, "r x " + std::to_string(kLength - 1) + ", r y nil");
  check_reported_by(2, lines.history(), "strict-serializable");
  // Without real-time edges, the cycle needs every transaction.
  check_reported_by(kLength + 1, lines.history(), "serializable");
}

}  // namespace ordeal::checkers::testing::long_chains_test
