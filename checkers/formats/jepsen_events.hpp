#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "checkers/formats/edn_scanner.hpp"
#include "checkers/formats/micro_operations.hpp"
#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

// The first three are the values of Completion.
enum class EventType : std::uint8_t { kOk, kFail, kInfo, kInvoke };
// Knows "invoke", "ok", "fail" and "info".
std::optional<EventType> event_type_of(std::string_view name);

// One event in Jepsen's words, whichever notation it was written in.
struct JepsenEvent {
  Place place;
  EventType type = EventType::kInvoke;
  Place type_place;
  std::optional<Function> function;
  Place function_place;
  Field index, time, process, key, value, error, rebalance_log;
  bool is_refused = false;      // a cas that failed because the value was another one
  bool is_final = false;        // Maelstrom's final reads, which have to observe everything
  bool is_transaction = false;  // the value is one; JepsenEvents finds out if this is unset
  bool is_of_logs = false;      // a transaction of sends and polls

  // Reads the type, which is a keyword or a string.
  void read_type(EdnScanner& scanner);
  bool is_in_vain() const { return type == EventType::kFail || type == EventType::kInfo; }
};

// Why a completion cannot have this function, key or echo of the input; empty if it can.
std::string other_function(const HistoryBuilder& builder, const Operation& open, Function function);
std::string other_key(HistoryBuilder& builder, const Operation& open, Value key);
std::string other_echo(HistoryBuilder& builder, const Operation& open, Value echo);

// Turns events with Jepsen's conventions into a History, and refuses those that do not fit:
// - Events of the nemesis are left out: those of :nemesis and "nemesis", and whatever a process
//   that is called by another keyword or by -1 only informs of, having invoked nothing.
// - A value [key value] of jepsen.independent is split. The first operation that shows it decides
//   for all: a read or a dequeue is invoked with [key nil] or with nil, a cas with [key [from to]].
//   A written value may be a pair itself, and has to wait for that.
// - A list of micro-operations is a txn, whatever its :f. Its reads hold nil when invoked, and
//   always have three elements; a completion must match its invocation.
// - A txn of [:send key value] and [:poll] (of logs, as in Jepsen's kafka workload) stays what it
//   is. Its completion has the same sends and polls, and their results are kept however it ended.
//   The keys of a :rebalance-log follow them as [rebalanced keys...].
// - A transfer {:from a :to b :amount n} is the list [a b n].
// - A process that goes on after an operation in doubt, which may still take effect, becomes
//   another process: its name gets a stroke, and a number after three strokes. No other process of
//   the file has that name, before or after.
// - Events are in the order of their times, if all have one, and those of one moment as in the
//   file. But an :index that rises is believed, unless the file tells one whole operation after the
//   other and their times overlap, as recorders do that write an operation when it ends.
// - Times of one process that go back a little, as clocks do, are evened out; without an index more
//   than 0.1 s is an error.
// - A cas that was answered with false has met another value.
// - A file of completions alone has no real-time order: processes are sessions.
class JepsenEvents {
 public:
  JepsenEvents() { builder.expect_any_order(); }

  // The function that a file calls so, in any of the usual spellings.
  Function function_called(std::string_view name);
  void add(JepsenEvent& event);
  // Decides on the order of events. Call it once, after the last add().
  void settle_order();
  // The semantics of Jepsen's own checkers. A failed operation says nothing more, unless every
  // failed cas was answered; a failed add to a set or a queue may have happened; no balance is
  // negative; a queue may give twice; all that was sent to a log is polled in the end; initial
  // values are unknown. Knossos also ignores reads of nil. We do not: recorded databases that had
  // lost everything were valid by that.
  Semantics semantics() const;

  HistoryBuilder builder;
  RecordedTimes times{builder};

 private:
  enum class Keying : std::uint8_t { kUndecided, kNone, kPairs };
  struct Renamed {
    Value name;
    std::uint64_t times = 0;
  };

  void check_index(const Field& index);
  Value latest_name(Value process);
  Value new_name(Value process_in_file);
  bool is_of_nemesis(const JepsenEvent& event);
  std::int64_t time_of(const JepsenEvent& event);
  void settle_function(JepsenEvent& event);
  Keying keying_shown_by(const JepsenEvent& event) const;
  void split_key(JepsenEvent& event);
  void invoke(JepsenEvent& event, std::int64_t time_ns);
  void complete(const JepsenEvent& event, std::int64_t time_ns);
  Value output_of(const JepsenEvent& event, const Operation& open);
  [[noreturn]] void refuse(const JepsenEvent& event, const HistoryProblem& problem) const;

  ValuePool& pool_ = builder.values();
  MicroOperations micro_{pool_};
  Function transfer_ = builder.function("transfer");
  std::map<std::string, Function, std::less<>> functions_;  // by their names in the file
  Keying keying_ = Keying::kUndecided;
  std::uint64_t decided_at_ = 0;  // the line of the event that decided the keying
  std::optional<bool> has_processes_;
  std::optional<bool> has_invocations_;
  std::optional<std::int64_t> latest_index_;
  bool all_have_times_ = true;
  bool has_refused_cas_ = false;      // a cas was answered with false
  bool has_failed_cas_ = false;       // a cas failed for an unknown reason
  std::map<Value, Renamed> renamed_;  // processes that went on after an operation in doubt
  std::map<Value, Value> origins_;    // by the names that we gave: the name in the file
  std::set<Value> named_in_file_;     // texts that are processes in the file, and are kept
};

}  // namespace ordeal::checkers
