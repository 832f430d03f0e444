// Tests the `lanes` format, a compact notation for handwritten histories.

#include <doctest/doctest.h>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::read_lanes_test {

TEST_CASE("lanes: a process between bars or on a line, 0 at first") {
  const HistoryFile file = read_text("wx1 rab0 | rx1\n\n wx2\n");
  CHECK(file.format == "lanes");
  CHECK(file.semantics.initial == Value::integer(0));
  CHECK(operations_read("wx1 rab0 | rx1\n\n wx2\n") ==
        "c0 write x 1 = nil\nc1 read x = 1\nc2 write x 2 = nil\nc0 read ab = 0\n");
  CHECK_FALSE(file.history->has_real_time());
}

TEST_CASE("lanes: one bracket makes all operations transactions") {
  CHECK(operations_read("[wx1 ry0] rx1 | [ry0]\n") ==
        "c0 txn [[\"w\" \"x\" 1] [\"r\" \"y\" nil]] = [[\"w\" \"x\" 1] [\"r\" \"y\" 0]]\n"
        "c1 txn [[\"r\" \"y\" nil]] = [[\"r\" \"y\" 0]]\n"
        "c0 txn [[\"r\" \"x\" nil]] = [[\"r\" \"x\" 1]]\n");
}

TEST_CASE("lanes: time is known where lanes hold one operation each, and after a ;") {
  const auto precedes = [](const History& history, OperationId a, OperationId b) {
    return history.operation(a).complete_event < history.operation(b).invoke_event;
  };
  const History overlapping = history_read("wx1 | rx0\n");
  CHECK(overlapping.has_real_time());
  CHECK_FALSE(precedes(overlapping, 0, 1));
  const History after = history_read("wx1 | wx2 ; rx0\n");
  CHECK(after.has_real_time());
  CHECK(precedes(after, 0, 2));
  CHECK(precedes(after, 1, 2));
  CHECK_FALSE(precedes(after, 0, 1));
  CHECK(error_read("wx1 rx1 | wx2 ; rx0\n") ==
        "with a ; each concurrent lane must hold one operation: [wx1 ry0]");
}

TEST_CASE("lanes: errors have a position") {
  const auto error = [](const std::string& text) { return error_read(text, "lanes"); };
  CHECK(error("wx1 @x3\n") == "expected a write or a read of a register, such as wx1 or ry0");
  CHECK(error("wx1 | @r3\n") == "expected a write or a read of a register, such as wx1 or ry0");
  CHECK(error("wx@-1\n") == "expected the value, a whole number, directly after the register");
  CHECK(error("wx@99999999999999999999\n") == "beyond 64 bits");
  CHECK(error("[wx1 ry0@\n") == "expected ], which ends the transaction");
  CHECK(error("wx1 @[]\n") == "expected a read or a write after the [");
  CHECK(error("wx1 | rx1@") ==
        "the last line has no newline: the file was perhaps cut off (if the line is complete, add "
        "a newline)");
}

}  // namespace ordeal::checkers::testing::read_lanes_test
