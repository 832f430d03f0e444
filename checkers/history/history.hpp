#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/history/operation.hpp"

namespace ordeal::checkers {

// Numbers values (processes, keys) in order of first appearance.
class ValueIndex {
 public:
  std::uint32_t id_of(Value value);
  Value value_of(std::uint32_t id) const { return values_[id]; }
  std::size_t size() const { return values_.size(); }

 private:
  std::vector<Value> values_;
  InternIndex index_;
  std::uint32_t latest_ = 0;  // often asked for again
  // By small integer: its id + 1, or 0. Keys mostly count up, and this is far smaller than the
  // index.
  std::vector<std::uint32_t> of_integer_;
};

// What single keys held before the history began, for operations by id, for transactions by value.
struct InitialValues {
  std::map<KeyId, Value> by_id;
  std::map<Value, Value> by_key;
};

// What processes asked and how it ended: the only thing a checker sees.
//   c0: [ write x=1 -> ok ]        Two processes, two operations on key x. They are concurrent:
//   c1:        [ read x -> 0 ]     each was invoked before the other completed.
// Immutable. A HistoryBuilder makes it, so it is well formed: a process has one operation at a
// time, every completion has an invocation, times never go backwards, and a process in doubt does
// nothing more. Selections are cheap, since they share the values.
class History {
 public:
  History();

  // In order of invocation; an OperationId is a position here.
  std::span<const Operation> operations() const { return operations_; }
  const Operation& operation(OperationId id) const { return operations_[id]; }

  std::size_t process_count() const { return names_->processes.size(); }
  std::size_t key_count() const { return names_->keys.size(); }
  // The first event number after all events: their count, unless this is a selection.
  EventNumber event_end() const { return event_end_; }
  // Whether this is a selection from a larger history, so that event numbers have gaps.
  bool is_partial() const { return partial_; }
  // Whether the order of events is real-time order. If false, the file told only the order within
  // each process: operations of different processes count as concurrent, and a checker that needs
  // real time must refuse the history.
  bool has_real_time() const { return real_time_; }
  // Whether the file had times. If not, all times are 0 and people are shown event numbers.
  bool has_times() const { return times_; }
  // Whether there are operations, and all of them are transactions.
  bool is_transactional() const { return transactional_; }

  Value key_value(KeyId key) const {
    return names_->keys.value_of(static_cast<std::uint32_t>(key));
  }
  Value process_value(ProcessId process) const {
    return names_->processes.value_of(static_cast<std::uint32_t>(process));
  }

  // Texts for people: "x" for a key ("" for the nil key), "c3" for process 3 (a process with a
  // textual name keeps it), the function's name in files, the recorded free text ("" if none).
  std::string key_text(KeyId key) const;
  std::string process_text(ProcessId process) const;
  std::string_view function_name(Function function) const;
  std::string_view text(TextId id) const;
  std::string value_text(Value value) const { return names_->values.text(value); }
  const ValuePool& values() const { return names_->values; }
  // The string as a value of this history; adds it if it is new.
  Value text_value(std::string_view text) { return names_->values.string(text); }

  // What single keys held before the first operation, if the file said so or their first reads show
  // it. Semantics::initial applies to all other keys.
  const InitialValues& initial_values() const { return names_->initial_values; }
  void set_initial_value(Value key, Value value) {
    names_->initial_values.by_id[KeyId{names_->keys.id_of(key)}] = value;
    names_->initial_values.by_key[key] = value;
  }
  void forget_initial_values() { names_->initial_values = {}; }

  // The history of these operations alone, with their old order, event numbers, times and values.
  // Requires: the ids are valid. They may be unsorted and contain duplicates.
  History select(std::span<const OperationId> ids) const;

  // Returns a copy in which `value` replaces nil as a register's content: in what writes
  // (deletes) wrote, what a cas expected or wrote and, if `in_reads`, what reads returned.
  // Transactions are unchanged.
  // Requires: `value` is an integer or from this history's pool.
  History with_nil_as(Value value, bool in_reads) const;

  // The operations of each key, ascending; keys in order of first appearance.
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

// Why an event does not fit the history so far. `member` is the part of the event to blame, named
// as in our file format ("process", "time", "type", "index").
struct HistoryProblem {
  std::string_view member;
  std::string message;
};

struct Invocation {
  std::int64_t time_ns = 0;
  Value process = {};
  Function function = Function::kRead;
  Value key = {};
  Value input = {};
  Value expected = {};
  std::string_view served_by = {};
  bool is_final = false;
};

struct Conclusion {
  std::int64_t time_ns = 0;
  Value process = {};
  Completion completion = Completion::kOk;
  Value output = {};
  std::string_view error = {};
  std::string_view served_by = {};
};

// A name for the n-th extra process of a client whose operations overlap: c1', c1'', c1''', c1'4.
std::string name_beside(const std::string& name, std::uint64_t times);

// Makes a History from its events, given one at a time in their order, and refuses events that do
// not fit. Workload drivers and all readers of files use it.
//
// Promises: a refused event adds no operation and changes none. Memory: one Operation per
// invocation, and the distinct values.
class HistoryBuilder {
 public:
  HistoryBuilder();

  // The values given to invoke() and complete() must be integers, nil, or from this pool.
  ValuePool& values() { return names_->values; }
  Function function(std::string_view name);
  std::string_view function_name(Function function) const;

  // Sets the number of the next event. A gap makes the history partial. Requires:
  // number >= next_event().
  void skip_to_event(EventNumber number);
  EventNumber next_event() const { return history_.event_end_; }

  // Makes History::has_real_time() false.
  void forget_real_time() { history_.real_time_ = false; }
  // Reserves memory, so that building up to this many operations moves none of them. Unused memory
  // costs nothing.
  void reserve(std::uint64_t operations);

  // Lets the times of different processes come in any order; each process keeps its own. Requires:
  // even_out_times() or order_by_time() settles the order in the end.
  void expect_any_order() { any_order_ = true; }
  // The latest time given for this process; 0 before its first event.
  std::int64_t latest_time_of(Value process);
  // The latest of this time and all times so far.
  std::int64_t latest_time_or(std::int64_t time_ns) const;
  // Converts all times so far to another unit. Returns false if one would overflow.
  bool multiply_times(double factor);
  bool times_go_back() const { return times_go_back_; }
  // Whether every operation that completed did so right after its invocation.
  bool is_one_by_one() const;

  // Replaces the times of the latest operation. Without a completion time it is pending, and its
  // process does nothing more.
  void set_latest_times(std::int64_t invoked_ns, std::optional<std::int64_t> completed_ns);
  // Changes the outcome of these operations to info.
  void put_in_doubt(std::span<const OperationId> ids);

  // Discards all times, and real-time order with them.
  void forget_times();

  // Keeps the order of events, and raises every time that is below an earlier event's.
  void even_out_times();
  // Keeps the times, and sorts the events by them. Operations that touch at one moment overlap,
  // except within one process, as far as one order allows both. Operations of one process that
  // overlap are spread over extra processes: see name_beside(). Requires: only finish() follows.
  void order_by_time();

  // Splits inputs and outputs of the form [key value] into key and value; for a cas,
  // [key [from to]]. Leaves other forms alone, and functions for which `is_whole` is true.
  void take_keys_apart(bool (*is_whole)(Function));

  std::optional<HistoryProblem> invoke(const Invocation& invocation);
  std::optional<HistoryProblem> complete(const Conclusion& conclusion);

  // The operation that this process has invoked but not completed, or null.
  const Operation* open_operation(Value process);
  // Whether its latest operation ended in info, so that it can do nothing more.
  bool is_retired(Value process) { return client_of(process).stage == Stage::kRetired; }
  std::string process_text(Value process) const;
  Value key_of(const Operation& operation) const;
  std::size_t operation_count() const { return history_.operations_.size(); }

  // Returns the history; operations without a completion stay pending. Leaves an empty builder.
  History finish();

 private:
  class NewOrder;
  enum class Stage : std::uint8_t { kIdle, kBusy, kRetired };
  struct Client {
    Stage stage = Stage::kIdle;
    std::optional<OperationId> latest;
  };

  Client& client_of(Value process);
  std::optional<HistoryProblem> check_time(std::int64_t time_ns);

  std::shared_ptr<History::Names> names_;
  History history_;
  std::vector<Client> clients_;
  std::int64_t latest_ns_ = 0;
  bool any_order_ = false;
  bool times_go_back_ = false;
};

}  // namespace ordeal::checkers
