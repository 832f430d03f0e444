// Tests files from recorders that log an operation only when it completes. The lines are then out
// of order, and the timestamps determine the real order.

#include <doctest/doctest.h>

#include <array>
#include <string>

#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::read_times_test {
namespace {

// A slow write of 2 overlaps a read of 1. The write's lines come first in the file.
struct TimedEvent {
  int process;
  const char* type;
  const char* function;
  const char* value;
  int time;
};
constexpr std::array<TimedEvent, 6> kLoggedOnCompletion = {{{0, "invoke", "write", "1", 10},
                                                            {0, "ok", "write", "1", 11},
                                                            {1, "invoke", "write", "2", 12},
                                                            {1, "ok", "write", "2", 62},
                                                            {2, "invoke", "read", "nil", 13},
                                                            {2, "ok", "read", "1", 14}}};

std::string edn_of(bool has_index, int unit) {
  std::string text;
  for (std::size_t i = 0; i < kLoggedOnCompletion.size(); ++i) {
    const TimedEvent& event = kLoggedOnCompletion[i];
    text += "{:process " + std::to_string(event.process) + " :type :" + event.type +
            " :f :" + event.function + " :value " + event.value + " :time " +
            std::to_string(std::int64_t{event.time} * unit);
    text += has_index ? " :index " + std::to_string(i) + "}\n" : "}\n";
  }
  return text;
}

std::string json_of(const std::string& behind_time) {
  std::string text;
  for (const TimedEvent& event : kLoggedOnCompletion) {
    const std::string value = event.value == std::string("nil") ? "null" : event.value;
    text += "{\"process\":" + std::to_string(event.process) + ",\"type\":\"" + event.type +
            "\",\"f\":\"" + event.function + "\",\"value\":" + value +
            ",\"time\":" + std::to_string(event.time) + behind_time + "}\n";
  }
  return text;
}

}  // namespace

TEST_CASE("timestamps order events regardless of line order and clock") {
  for (const bool has_index : {false, true}) {
    for (const int unit : {1, 1'000, 1'000'000, 1'000'000'000}) {
      const std::string text = edn_of(has_index, unit);
      CAPTURE(text);
      CHECK(verdict_read(text) == Verdict::valid);
      CHECK(history_read(text).operation(2).invoked_ns == std::int64_t{13} * unit);
    }
  }
  CHECK(verdict_read(json_of("")) == Verdict::valid);
  CHECK(verdict_read(json_of(".25")) == Verdict::valid);
}

TEST_CASE("without times, or with the same one, events are in the order of their lines") {
  CHECK(verdict_read(edn_of(false, 0)) == Verdict::invalid);
  CHECK(verdict_read(edn_of(true, 0)) == Verdict::invalid);
}

TEST_CASE("an index that shows overlapping operations takes precedence over timestamps") {
  const std::string text =
      "{:index 0 :process 0 :type :invoke :f :write :value 1 :time 20}\n"
      "{:index 1 :process 1 :type :invoke :f :read :value nil :time 15}\n"
      "{:index 2 :process 0 :type :ok :f :write :value 1 :time 30}\n"
      "{:index 3 :process 1 :type :ok :f :read :value 1 :time 31}\n";
  CHECK(history_read(text).operation(1).process == ProcessId{1});
  CHECK(history_read(text).operation(1).invoked_ns == 20);
}

TEST_CASE("overlapping events without a process are rejected, naming the missing field") {
  CHECK(error_read("{:index 0, :type :invoke, :f :read, :value nil}\n"
                   "@{:index 1, :type :invoke, :f :write, :value 4}\n") ==
        "the event has no :process, and an operation is already in progress: overlapping "
        "operations need a process, such as :process 3");
  CHECK(verdict_read("{:type :invoke, :f :write, :value 4}\n{:type :ok, :f :write, :value 4}\n"
                     "{:type :invoke, :f :read, :value nil}\n{:type :ok, :f :read, :value 4}\n") ==
        Verdict::valid);
}

}  // namespace ordeal::checkers::testing::read_times_test
