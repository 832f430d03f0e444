// Tests that witnesses for containers, sets, lists, counters and locks are explained by the rule
// that they violate, using one canonical history per rule.

#include <doctest/doctest.h>

#include <string>

#include "checkers/core/codes.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "tests/checkers/canonical_histories.hpp"
#include "tests/checkers/interleave.hpp"

namespace ordeal::checkers::testing::explain_object_test {
TEST_CASE("each object rule has its own explanation, shown by its canonical history") {
  for (const Canonical& example : canonical_objects()) {
    CAPTURE(example.model);
    CAPTURE(example.history);
    CheckOptions options;
    options.model = example.model;
    const History history = one_by_one(example.history);
    const Report report = check_linearizable(history, options);
    CHECK(report.refusal == "");
    CHECK(report.verdict == Verdict::invalid);
    CHECK(report.code == example.code);
    CHECK(report.reasons.size() >= 2);
    const Report alone = check_linearizable(history.select(report.witness), options);
    CHECK(alone.code == report.code);
  }
}

TEST_CASE("a value that violates the model alone is the whole witness") {
  // Four concurrent clients insert the same three values, so many orders are possible.
  HistoryBuilder builder;
  const auto invoke = [&](std::int64_t process, Function function, Value input) {
    builder.invoke({.process = Value::integer(process), .function = function, .input = input});
  };
  for (std::int64_t round = 0; round < 30; ++round) {
    for (std::int64_t client = 0; client < 4; ++client) {
      invoke(client, Function::enqueue, Value::integer((round + client * client) % 3));
    }
    for (std::int64_t client = 0; client < 4; ++client) {
      builder.complete({.process = Value::integer(client), .output = Value::nil()});
    }
  }
  const auto overlapping = [&](Function function, Value input, Value output) {
    invoke(9, function, input);
    builder.complete({.process = Value::integer(9), .output = output});
  };
  overlapping(Function::enqueue, Value::integer(99), Value::integer(99));
  for (std::int64_t round = 0; round < 119; ++round) invoke(100 + round, Function::dequeue, {});
  for (std::int64_t round = 0; round < 119; ++round) {
    builder.complete({.process = Value::integer(100 + round), .output = Value::integer(round % 3)});
  }
  overlapping(Function::dequeue, Value::nil(), Value::integer(99));
  overlapping(Function::dequeue, Value::nil(), Value::integer(99));
  CheckOptions options;
  options.model = "queue";
  const Report report = check_linearizable(builder.finish(), options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness.size() == 3);
  CHECK(report.witness_is_minimal);
}

TEST_CASE("two set reads that cannot be ordered either way are a violation") {
  // Both adds and both reads are concurrent.
  HistoryBuilder builder;
  const auto list = [&](std::int64_t element) {
    return builder.values().list(std::vector<Value>{Value::integer(element)});
  };
  for (std::int64_t process = 0; process < 4; ++process) {
    Invocation invocation{.process = Value::integer(process)};
    invocation.function = process < 2 ? Function::add : Function::read;
    if (process < 2) invocation.input = Value::integer(process);
    builder.invoke(invocation);
  }
  for (std::int64_t process = 2; process < 4; ++process) {
    builder.complete({.process = Value::integer(process), .output = list(process - 2)});
  }
  CheckOptions options;
  options.model = "set";
  const Report report = check_linearizable(builder.finish(), options);
  CHECK(report.code == kReadsDisagree);
}

TEST_CASE("an indeterminate removal does not prove that an element remained") {
  CheckOptions options;
  options.model = "queue";
  // Valid: the indeterminate dequeue removed 1.
  CHECK(check_linearizable(one_by_one("0 enqueue nil 1 1 ok\n1 dequeue nil nil nil info\n"
                                      "0 enqueue nil 2 2 ok\n2 dequeue nil nil 2 ok\n"),
                           options)
            .verdict == Verdict::valid);
}

TEST_CASE("a witness of a string leaves out the writes that no read shows, though texts repeat") {
  std::string text;
  for (int round = 0; round < 20; ++round) {
    text += "0 write nil \"a\" nil ok\n0 append nil \"ab\" nil ok\n";
  }
  CheckOptions options;
  options.model = "kv";
  const Report report = check_linearizable(one_by_one(text + "1 read nil nil nil ok\n"), options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness.size() == 2);
}

TEST_CASE("a set with repeated adds and removes is checked element by element") {
  // Twenty concurrent clients each use their own element. The last read is wrong.
  HistoryBuilder builder;
  for (const Function function : {Function::add, Function::remove, Function::add, Function::read}) {
    for (std::int64_t client = 0; client < 20; ++client) {
      const Value name = Value::integer(client);
      builder.invoke({.process = name, .function = function, .input = name});
    }
    for (std::int64_t client = 0; client < 20; ++client) {
      const bool lies = function == Function::read && client == 19;
      builder.complete({.process = Value::integer(client), .output = Value::integer(lies ? 0 : 1)});
    }
  }
  CheckOptions options;
  options.model = "set";
  options.steps_max = 10'000;
  const Report report = check_linearizable(builder.finish(), options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness == std::vector<OperationId>{19, 39, 59, 79});
}

}  // namespace ordeal::checkers::testing::explain_object_test
