#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "checkers/formats/edn_scanner.hpp"
#include "checkers/formats/history_observer.hpp"
#include "checkers/formats/micro_operations.hpp"
#include "checkers/formats/reading.hpp"
#include "checkers/formats/recorded_times.hpp"

namespace ordeal::checkers {

/// Jepsen's :type. The first three values match those of Completion.
enum class EventType : std::uint8_t { ok, fail, info, invoke };
/// Parses "invoke", "ok", "fail" or "info". Returns nullopt for any other name.
std::optional<EventType> event_type_of(std::string_view name);

/// One Jepsen history event, independent of the syntax it was read from.
struct JepsenEvent {
  TextPosition position;
  EventType type = EventType::invoke;
  TextPosition type_position;
  std::optional<Function> function;
  TextPosition function_position;
  Field index, time, process, key, value, error, rebalance_log;
  bool is_refused = false;      ///< a cas failed because the value differed
  bool is_final = false;        ///< a Maelstrom final read, which must observe everything
  bool is_transaction = false;  ///< the value is a transaction; if unset, JepsenEvents detects it
  bool is_kafka_operation = false;  ///< a transaction of Kafka-style sends and polls

  /// Parses the event type, given as a keyword or a string.
  void read_type(EdnScanner& scanner);
  /// Returns true for fail and info completions.
  bool is_fail_or_info() const { return type == EventType::fail || type == EventType::info; }
};

/// Check that a completion's function, key or echoed input matches the pending invocation `open`.
/// Each returns an error message, or an empty string on success.
std::string function_mismatch(const HistoryBuilder& builder, const Operation& open,
                              Function function);
std::string key_mismatch(HistoryBuilder& builder, const Operation& open, Value key);
std::string echo_mismatch(HistoryBuilder& builder, const Operation& open, Value echo);

/// Builds a History from events that follow Jepsen's conventions, and throws ReadError on events
/// that do not:
/// - Nemesis events are dropped. These are the events of process :nemesis or "nemesis", and info
///   events with no invocation from a process named by another keyword or by -1.
/// - The [key value] tuples of jepsen.independent are split. The first unambiguous operation
///   decides for the entire history: a read or dequeue is invoked with [key nil] or with nil, and a
///   cas with [key [from to]]. A write is ambiguous, because the written value may itself be a
///   pair.
/// - A list of micro-operations is a txn regardless of its :f. Its reads always have three elements
///   and hold nil in the invocation. The completion must match the invocation.
/// - A txn of [:send key value] and [:poll], as in Jepsen's kafka workload, is kept unchanged. Its
///   completion has the same sends and polls, whose results are kept for every outcome. The keys
///   of a :rebalance-log are appended as [rebalanced keys...].
/// - JSON writes the integer keys of an object as strings, so a poll of log 1 returns {"1": ...}.
///   In JSON, the name of a log is therefore an integer wherever it spells one.
/// - A transfer {:from a :to b :amount n} becomes the list [a b n].
/// - A process that continues after an indeterminate operation, which may still take effect,
///   becomes a new process. Process p becomes p', p'' and p''', and later ones are numbered. The
///   new name never collides with another process name in the file.
/// - If all events have times, they are sorted by time, with ties in file order. An increasing
///   :index takes precedence, unless the file lists complete operations one after another with
///   overlapping times, as from a recorder that logs each operation on completion.
/// - Small backward clock steps within a process are clamped. Without an :index, a step of more
///   than 0.1 s is an error.
/// - A cas that returned false observed a different value.
/// - A file that contains only completions has no real-time order, and each process is a session.
class JepsenEvents {
 public:
  explicit JepsenEvents(Notation notation = Notation::edn) : notation_(notation) {
    builder.expect_any_order();
  }

  /// Returns the function for `name`, accepting all common spellings.
  Function function_for_name(std::string_view name);
  /// Adds the next event of the file. May modify `event`.
  void add(JepsenEvent& event);
  /// Returns whether finalize_order() could change the order of the events so far.
  EventOrder order() const;
  /// Determines the final order of events. Call once, after the last add().
  void finalize_order();
  /// Returns the semantics of Jepsen's own checkers:
  /// - A failed operation carries no further information, unless every failed cas was reported as a
  ///   value mismatch.
  /// - A failed add to a set or queue may have taken effect.
  /// - Balances must not be negative.
  /// - A queue may deliver duplicates.
  /// - Every message sent to a log must eventually be polled.
  /// - Initial values are unknown.
  ///
  /// Knossos also ignores reads of nil. We do not, because that rule accepted recorded histories of
  /// databases that had lost all their data.
  Semantics semantics() const;

  HistoryBuilder builder;
  RecordedTimes times{builder};
  ValueSpellings::Occurrences spellings;  ///< in the key and the value of the next event

 private:
  enum class Keying : std::uint8_t { undecided, none, pairs };
  struct Renamed {
    Value name;
    std::uint64_t times = 0;
  };

  void check_index(const Field& index);
  Value latest_name(Value process);
  Value new_name(Value process_in_file);
  bool is_nemesis_event(const JepsenEvent& event);
  std::int64_t time_of(const JepsenEvent& event);
  Value log_name(Value key) const;
  Value with_log_names(const JepsenEvent& event) const;
  Value with_rebalancing(Value output, Value log) const;
  void normalize_function(JepsenEvent& event);
  Keying keying_shown_by(const JepsenEvent& event) const;
  void split_key(JepsenEvent& event);
  void invoke(JepsenEvent& event, std::int64_t time_ns);
  void complete(const JepsenEvent& event, std::int64_t time_ns);
  Value output_of(const JepsenEvent& event, const Operation& open);
  [[noreturn]] void refuse(const JepsenEvent& event, const HistoryProblem& problem) const;

  Notation notation_;
  ValuePool& pool_ = builder.values();
  MicroOperations micro_{pool_};
  Function transfer_ = builder.function("transfer");
  std::map<std::string, Function, std::less<>> functions_;  // keyed by name in the file
  Keying keying_ = Keying::undecided;
  std::uint64_t decided_at_ = 0;  // line of the event that determined keying_
  ValueSpellings known_spellings_;
  std::optional<bool> has_processes_;
  std::optional<bool> has_invocations_;
  std::optional<std::int64_t> latest_index_;
  bool all_have_times_ = true;
  bool has_overlap_ = false;          // some completion does not directly follow its invocation
  bool has_refused_cas_ = false;      // a cas returned false
  bool has_failed_cas_ = false;       // a cas failed for an unknown reason
  std::map<Value, Renamed> renamed_;  // processes that continued after an info
  std::map<Value, Value> origins_;    // generated name -> name in the file
  std::set<Value> named_in_file_;     // string process names kept from the file
};

}  // namespace ordeal::checkers
