#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/operation.hpp"

namespace ordeal::checkers {

/// Assigns dense ids to values, such as processes or keys, in order of first appearance.
class ValueIndex {
 public:
  /// Returns the id of `value`, assigning the next id if it is new.
  std::uint32_t id_of(Value value);
  Value value_of(std::uint32_t id) const { return values_[id]; }
  std::size_t size() const { return values_.size(); }

 private:
  std::vector<Value> values_;
  InternIndex index_;
  std::uint32_t latest_ = 0;  // caches the last lookup
  // Maps a small integer to its id + 1, or 0 if unknown. Keys are usually consecutive integers, and
  // this table is much smaller than the hash index.
  std::vector<std::uint32_t> of_integer_;
};

/// Initial values of individual keys, by key id for single operations and by key value for
/// transactions.
struct InitialValues {
  std::map<KeyId, Value> by_id;
  std::map<Value, Value> by_key;
};

/// A history of client operations and their outcomes, which is all that a checker observes.
///   c0: [ write x=1 -> ok ]        Two concurrent operations on key x:
///   c1:        [ read x -> 0 ]     each was invoked before the other completed.
///
/// The operations are immutable. HistoryBuilder ensures that the history is well formed: a process
/// has at most one operation outstanding, every completion has an invocation, times never decrease,
/// and a process issues nothing after an indeterminate (info) operation. Subhistories made by
/// select() are cheap because they share the value pool.
class History {
 public:
  History();

  /// Returns the operations in invocation order. An OperationId is an index into this span.
  std::span<const Operation> operations() const { return operations_; }
  const Operation& operation(OperationId id) const { return operations_[id]; }

  std::size_t process_count() const { return names_->processes.size(); }
  std::size_t key_count() const { return names_->keys.size(); }
  /// Returns one past the last event number. This is the number of events unless the history is
  /// partial.
  EventNumber event_end() const { return event_end_; }
  /// Returns true if this is a subhistory, whose event numbers may have gaps.
  bool is_partial() const { return partial_; }
  /// Returns true if the order of events is the real-time order. Otherwise only the order within
  /// each process is known: operations of different processes count as concurrent, and a checker
  /// that needs real time must refuse the history.
  bool has_real_time() const { return real_time_; }
  /// Returns true if the file had timestamps. Otherwise all times are 0 and reports show event
  /// numbers.
  bool has_times() const { return times_; }
  /// Returns true if the history is not empty and consists only of transactions.
  bool is_transactional() const { return transactional_; }

  Value key_value(KeyId key) const {
    return names_->keys.value_of(static_cast<std::uint32_t>(key));
  }
  Value process_value(ProcessId process) const {
    return names_->processes.value_of(static_cast<std::uint32_t>(process));
  }

  /// Return display text: "x" for a key ("" for the nil key), "c3" for process 3 (a process with a
  /// string name keeps it), a function's name as used in files, and recorded free text ("" if
  /// none).
  std::string key_text(KeyId key) const;
  std::string process_text(ProcessId process) const;
  std::string_view function_name(Function function) const;
  std::string_view text(TextId id) const;
  std::string value_text(Value value) const { return names_->values.text(value); }
  const ValuePool& values() const { return names_->values; }
  /// Interns `text` in this history's pool and returns its value.
  Value text_value(std::string_view text) { return names_->values.string(text); }

  /// Returns the initial values of individual keys, as stated in the file or inferred from the
  /// first reads. Semantics::initial applies to all other keys.
  const InitialValues& initial_values() const { return names_->initial_values; }
  void set_initial_value(Value key, Value value) {
    names_->initial_values.by_id[KeyId{names_->keys.id_of(key)}] = value;
    names_->initial_values.by_key[key] = value;
  }
  void forget_initial_values() { names_->initial_values = {}; }

  /// Returns the subhistory of the given operations, preserving their order, event numbers, times
  /// and values. `ids` may be unsorted and contain duplicates.
  /// REQUIRES: all ids are valid.
  History select(std::span<const OperationId> ids) const;

  /// Returns a partial history of `operations` that shares this history's names and values.
  /// REQUIRES: `operations` are in invocation order, and come from the same HistoryBuilder.
  History with_operations(std::vector<Operation> operations) const;

  /// Returns the history in which no indeterminate operation happened. Unlike a selection, it is
  /// not partial, so a read of such an operation's value is an anomaly.
  History without_indeterminate() const;

  /// Returns a copy in which `value` replaces nil as a register's content: in the inputs of writes
  /// (deletes), in the expected and new values of cas operations and, if `in_reads` is true, in the
  /// results of reads. Transactions are unchanged.
  /// REQUIRES: `value` is an integer or from this history's pool.
  History with_nil_as(Value value, bool in_reads) const;

  /// Partitions the operations by key. Ids are ascending, and keys are in order of first
  /// appearance.
  std::vector<std::vector<OperationId>> by_key() const;

 private:
  friend class HistoryBuilder;
  struct Names {
    ValuePool values;
    ValueIndex processes;
    ValueIndex keys;
    InitialValues initial_values;
    std::vector<std::string> other_functions;
  };

  std::shared_ptr<Names> names_;
  std::vector<Operation> operations_;
  EventNumber event_end_ = 0;
  bool partial_ = false;
  bool real_time_ = true;
  bool times_ = false;
  bool transactional_ = false;
};

/// Explains why an event would make the history malformed. `member` names the offending field as in
/// Ordeal's file format ("process", "time", "type", "index").
struct HistoryProblem {
  std::string_view member;
  std::string message;
};

/// An invocation event, as passed to HistoryBuilder. See Operation for the fields.
struct Invocation {
  std::int64_t time_ns = 0;
  Value process = {};
  Function function = Function::read;
  Value key = {};
  Value input = {};
  Value expected = {};
  std::string_view served_by = {};
  bool is_final = false;
};

/// A completion event, as passed to HistoryBuilder. See Operation for the fields.
struct CompletionEvent {
  std::int64_t time_ns = 0;
  Value process = {};
  Completion completion = Completion::ok;
  Value output = {};
  std::string_view error = {};
  std::string_view served_by = {};
};

/// Returns the name of the `times`-th extra process of a client whose operations overlap: c1',
/// c1'', c1''', c1'4.
std::string extra_process_name(const std::string& name, std::uint64_t times);

/// Builds a History from events supplied one at a time in order, and rejects events that would make
/// it malformed. Used by workload drivers and all file readers.
///
/// A rejected event neither adds nor changes an operation. Memory use is one Operation per
/// invocation, plus the distinct values.
class HistoryBuilder {
 public:
  HistoryBuilder();

  /// Returns the value pool. Values passed to invoke() and complete() must be integers, nil, or
  /// from this pool.
  ValuePool& values() { return names_->values; }
  /// Returns the Function called `name`, assigning a new number to an unknown name.
  Function function(std::string_view name);
  std::string_view function_name(Function function) const;

  /// Returns an empty history that shares this builder's names and values, including future ones.
  History names() const;
  /// Calls `listener` after each accepted event, with the operation as that event leaves it. The
  /// operation is pending after its invocation. It is not normalized; see normalize_operations().
  void set_listener(std::function<void(const Operation&)> listener) {
    listener_ = std::move(listener);
  }
  /// Keeps only the latest operation of each process from now on, so that memory use does not grow
  /// with the history. finish() then returns a history without operations.
  void discard_operations() { discards_operations_ = true; }
  bool discards_operations() const { return discards_operations_; }

  /// Sets the number of the next event. A gap makes the history partial.
  /// REQUIRES: number >= next_event().
  void skip_to_event(EventNumber number);
  EventNumber next_event() const { return history_.event_end_; }

  /// Makes History::has_real_time() false.
  void forget_real_time() { history_.real_time_ = false; }
  /// Reserves space for this many operations, to avoid reallocation. Reserved memory costs nothing
  /// until it is used.
  void reserve(std::uint64_t operations);

  /// Allows the times of different processes to arrive in any order. Each process keeps its own
  /// order.
  /// REQUIRES: make_times_monotonic() or order_by_time() establishes the final order afterwards.
  void expect_any_order() { any_order_ = true; }
  /// Returns the time of the process's last event, or 0 if it has none.
  std::int64_t latest_time_of(Value process);
  /// Returns the maximum of `time_ns` and all times so far.
  std::int64_t latest_time_or(std::int64_t time_ns) const;
  /// Multiplies all times so far by `factor`, to change their unit. Returns false on overflow.
  bool multiply_times(double factor);
  bool times_go_back() const { return times_go_back_; }

  /// Replaces the times of the most recent operation. Without `completed_ns` the operation becomes
  /// pending, and its process can issue no further operations.
  void set_latest_times(std::int64_t invoked_ns, std::optional<std::int64_t> completed_ns);
  /// Marks these operations as indeterminate (info).
  void mark_indeterminate(std::span<const OperationId> ids);

  /// Turns the final reads so far into ordinary reads.
  void unmark_final_reads();

  /// Discards all times and the real-time order.
  void forget_times();

  /// Makes times monotonic without reordering events, by raising each time to the maximum of those
  /// before it.
  void make_times_monotonic();
  /// Sorts the events by time. Operations whose intervals touch at one instant become concurrent,
  /// except within one process, as far as a single order allows both. Overlapping operations of one
  /// process are moved to extra processes; see extra_process_name().
  /// REQUIRES: only finish() is called afterwards.
  void order_by_time();

  /// Splits inputs and outputs of the form [key value], or [key [from to]] for a cas, into key and
  /// value. Skips values of other forms, and functions for which `is_complete` returns true.
  void split_key_value_pairs(bool (*is_complete)(Function));

  /// Append an invocation or a completion. Return the problem if the event is rejected, or nullopt
  /// on success.
  std::optional<HistoryProblem> invoke(const Invocation& invocation);
  std::optional<HistoryProblem> complete(const CompletionEvent& conclusion);

  /// Returns the process's outstanding operation, or null if it has none.
  const Operation* open_operation(Value process);
  /// Returns true if the process's last operation ended in info, so that it can issue no more.
  bool is_retired(Value process) { return client_of(process).stage == Stage::retired; }
  std::string process_text(Value process) const;
  Value key_of(const Operation& operation) const;
  std::size_t operation_count() const { return operation_count_; }

  /// Returns the history and resets the builder. Operations without a completion remain pending.
  History finish();
  /// Returns a copy of the history so far, as finish() would.
  History snapshot() const;

 private:
  class NewOrder;
  enum class Stage : std::uint8_t { idle, busy, retired };
  struct Client {
    Stage stage = Stage::idle;
    std::optional<OperationId> latest;
  };

  Client& client_of(Value process);
  std::optional<HistoryProblem> check_time(std::int64_t time_ns);

  std::shared_ptr<History::Names> names_;
  History history_;
  std::vector<Client> clients_;
  std::function<void(const Operation&)> listener_;
  std::size_t operation_count_ = 0;
  bool discards_operations_ = false;
  std::int64_t latest_ns_ = 0;
  bool any_order_ = false;
  bool times_go_back_ = false;
};

}  // namespace ordeal::checkers
