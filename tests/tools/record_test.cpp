// Tests the responses of recording clients and the measurement of stale reads and lost writes.

#include <doctest/doctest.h>

#include "tests/checkers/history_text.hpp"
#include "tests/checkers/read_text.hpp"
#include "tools/backends/record/anomaly_counts.hpp"
#include "tools/backends/record/recording_quality.hpp"
#include "tools/core/workload/line_protocol.hpp"
#include "tools/core/workload/recording.hpp"

using namespace ordeal;
using checkers::testing::history_of;
using checkers::testing::read_text;

namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::Operation;

std::string asked(const Operation& operation) {
  checkers::HistoryBuilder history;
  return tools::request_line(history, tools::recorded_invocation(history, operation), operation);
}

std::string answered(const Operation& operation, std::string_view line) {
  checkers::HistoryBuilder history;
  const checkers::Function function = tools::recorded_invocation(history, operation).function;
  const protocols::Outcome outcome = tools::parse_response(operation, function, line);
  return tools::outcome_text(outcome) +
         (outcome.served_by.empty() ? "" : " by " + outcome.served_by);
}

const Operation kRead{Function::read, "x", 0, 0};
const Operation kWrite{Function::write, "x", 17, 0};
const Operation kTransaction{Function::transaction,
                             "",
                             0,
                             0,
                             {{MicroFunction::read, "x", 0},
                              {MicroFunction::append, "y", 17},
                              {MicroFunction::read, "y", 0}}};

}  // namespace

TEST_CASE("a client request is one line") {
  CHECK(asked(kRead) == "read x");
  CHECK(asked(kWrite) == "write x 17");
  CHECK(asked({Function::cas, "x", 17, 3}) == "cas x 3 17");
  CHECK(asked(kTransaction) == "txn r x append y 17 r y");
}

TEST_CASE("a client's response is parsed as far as it is valid") {
  CHECK(answered(kRead, "ok 17") == "ok -> 17");
  CHECK(answered(kRead, "ok nil @n2") == "ok by n2");
  CHECK(answered(kRead, "ok 3 5") == "ok -> [3, 5]");
  CHECK(answered(kRead, "ok {3,5}") == "ok -> [3, 5]");
  CHECK(answered(kRead, "ok []") == "ok");
  CHECK(answered(kWrite, "ok OK") == "ok");
  CHECK(answered(kWrite, "fail read-only") == "fail: read-only");
  CHECK(answered(kTransaction, "ok [1, 2] None") == "ok -> [[1, 2], [], []]");
}

TEST_CASE("a malformed response is indeterminate, and an error is not nil") {
  for (const char* line : {"", "ok", "ok ", "ok Connection refused", "okay 17", "ok [3", "ok 3]",
                           "ok [[3]]", "ok 17x", "ok 99999999999999999999"}) {
    CHECK(answered(kRead, line) == "info: " + std::string(line));
  }
  CHECK(answered(kWrite, "timeout") == "info: timeout");
  CHECK(answered(kTransaction, "ok 1") == "info: ok 1");
}

TEST_CASE("a poll returns pairs of an offset and a value") {
  const Operation poll{Function::poll, "x", 4, 0};
  CHECK(asked(poll) == "poll x 4");
  CHECK(answered(poll, "ok [(4, 17), (5, 23)]") == "ok -> [[4, 17], [5, 23]]");
  CHECK(answered(poll, "ok 4 17 5 23") == "ok -> [[4, 17], [5, 23]]");
  CHECK(answered(poll, "ok []") == "ok");
  CHECK(answered(poll, "ok nil") == "ok");
  for (const char* line : {"ok", "ok 4", "ok 4 17 5", "ok 4 nil", "ok timeout"}) {
    CHECK(answered(poll, line) == "info: " + std::string(line));
  }
}

TEST_CASE("a read is stale if its value was overwritten before the read began") {
  const tools::LostWrites lost_writes =
      tools::count_lost_writes(history_of("1 write 3   0 2\n"
                                          "2 write 5   1 4\n"  // concurrent with the first write
                                          "3 read 3    5 6\n"  // so this read is not stale
                                          "1 write 7   7 8\n"
                                          "2 read 5    7.5 9\n"  // began before write 7 completed
                                          "3 read 5    10 11\n"
                                          "2 read nil  12 13\n"));
  CHECK(lost_writes.stale == std::vector<checkers::OperationId>{5, 6});
  CHECK(lost_writes.stale_for_ns == 10'000'000'000);
  CHECK(lost_writes.lost.empty());
}

TEST_CASE("a write is lost if it was acknowledged before the last read but is missing") {
  const checkers::HistoryFile file = read_text(
      R"({"client":1,"op":"add","input":3,"call":1,"return":2}
{"client":1,"op":"add","input":5,"call":3,"return":4}
{"client":2,"op":"add","input":7,"call":3,"return":9}
{"client":1,"op":"read","output":[3],"call":5,"return":6}
)");
  REQUIRE(file.history);
  const tools::LostWrites lost_writes = tools::count_lost_writes(*file.history);
  CHECK(lost_writes.acknowledged.size() == 2);
  REQUIRE(lost_writes.lost.size() == 1);
  CHECK(file.history->operation(lost_writes.lost[0]).input == checkers::Value::integer(5));
  CHECK(tools::measure_quality(*file.history).max_concurrency == 2);
}

TEST_CASE("faults in a history are reported and are not operations") {
  const checkers::HistoryFile file = read_text(
      R"({"format":"sim-history","version":1}
{"index":0,"time":1,"process":1,"type":"invoke","f":"read","value":null}
{"time":2,"process":"nemesis","type":"info","f":"fault","value":"kill 71"}
{"index":1,"time":3,"process":1,"type":"ok","f":"read","value":null}
{"time":4,"process":"nemesis","type":"info","f":"heal","value":"start n1"}
)");
  REQUIRE(file.history);
  CHECK(file.history->operations().size() == 1);
  CHECK(!file.history->is_partial());
  REQUIRE(file.faults.size() == 2);
  CHECK(file.faults[0].before == 1);
  CHECK(file.faults[0].text == "kill 71");
  CHECK(file.faults[1].heals);
}
