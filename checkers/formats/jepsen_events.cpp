#include "checkers/formats/jepsen_events.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "checkers/formats/function_renaming.hpp"
#include "checkers/history/normalize_operations.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::int64_t kClockSlackNs = 100'000'000;
constexpr std::string_view kEventTypes[] = {"ok", "fail", "info", "invoke"};
constexpr std::string_view kAllOrNone = ": either all values are [key value] or none is";

// Converts {:from a :to b :amount n} to the list [a b n]. Returns other values unchanged.
Value as_transfer(const ValueAccessor& accessor, Value value) {
  constexpr std::array<std::string_view, 3> kNames = {"from", "to", "amount"};
  std::array<Value, 3> found;
  for (const Value entry : accessor.parts(value)) {
    const auto pair = accessor.parts(entry);
    const auto name = std::ranges::find(kNames, pair.size() == 2 ? accessor.name_of(pair[0]) : "");
    if (name == kNames.end()) return value;
    found[static_cast<std::size_t>(name - kNames.begin())] = pair[1];
  }
  return accessor.parts(value).size() == kNames.size() ? accessor.pool.list(found) : value;
}

}  // namespace

std::optional<EventType> event_type_of(std::string_view name) {
  const auto found = std::ranges::find(kEventTypes, name);
  if (found == std::end(kEventTypes)) return std::nullopt;
  return static_cast<EventType>(found - kEventTypes);
}

void JepsenEvent::read_type(EdnScanner& scanner) {
  type_position = scanner.position();
  const std::string_view name = scanner.name("one of :invoke, :ok, :fail, :info");
  const auto known = event_type_of(name);
  if (!known) type_position.refuse("type :", name, " is none of :invoke, :ok, :fail, :info");
  type = *known;
}

std::string function_mismatch(const HistoryBuilder& builder, const Operation& open,
                              Function function) {
  if (function == open.function) return {};
  return joined({"this completes a ", builder.function_name(function),
                 ", but the process invoked a ", builder.function_name(open.function), " at event ",
                 std::to_string(open.invoke_event)});
}

std::string key_mismatch(HistoryBuilder& builder, const Operation& open, Value key) {
  if (key == builder.key_of(open)) return {};
  return joined({"key ", builder.values().text(key), " is not the key it was invoked with, ",
                 builder.values().text(builder.key_of(open))});
}

std::string echo_mismatch(HistoryBuilder& builder, const Operation& open, Value echo) {
  if (echo.is_nil()) return {};
  ValuePool& pool = builder.values();
  const bool is_cas = open.function == Function::cas;
  const Value requested = is_cas ? pool.list(std::array{open.expected, open.input}) : open.input;
  if (echo == requested) return {};
  return joined(
      {"value ", pool.text(echo), " is not the value it was invoked with, ", pool.text(requested)});
}

Semantics JepsenEvents::semantics() const {
  Semantics semantics;
  semantics.is_initial_specified = false;
  semantics.negative_balance = NegativeBalance::forbidden;
  semantics.failed_adds = FailMeaning::in_doubt;
  semantics.duplicates = Duplicates::allowed;
  semantics.unseen_messages = UnseenMessages::forbidden;
  semantics.sessions = Sessions::bind_causal_and_sessions;
  if (has_refused_cas_ && !has_failed_cas_) semantics.failed_cas = FailedCas::value_differed;
  return semantics;
}

Function JepsenEvents::function_for_name(std::string_view name) {
  const auto known = functions_.find(name);
  if (known != functions_.end()) return known->second;
  return functions_[std::string(name)] =
             builder.function(canonical_function_name(renamed_function(name)));
}

void JepsenEvents::add(JepsenEvent& event) {
  check_index(event.index);
  Field& process = event.process;
  if (!process.present) process = {false, Value::integer(0), event.position};
  process.value = latest_name(process.value);
  if (is_nemesis_event(event)) return spellings.clear();
  known_spellings_.record(spellings, pool_);
  if (process.present != has_processes_.value_or(process.present)) {
    event.position.refuse(process.present ? "this event has a :process, those before have none"
                                          : "this event has no :process, those before it have");
  }
  has_processes_ = process.present;
  if (!process.value.is_integer() && !process.value.is_string()) {
    process.position.refuse(":process must be an integer or a name, not ",
                            pool_.text(process.value));
  }
  const std::int64_t time_ns = time_of(event);
  if (notation_ != Notation::edn) event.value.value = with_log_names(event);
  normalize_function(event);
  split_key(event);
  const bool is_invocation = event.type == EventType::invoke;
  if (!has_invocations_) has_invocations_ = is_invocation || event.function != Function::txn;
  if (is_invocation && !*has_invocations_) {
    event.type_position.refuse(
        "an invocation, but the file began with a completion that had none: either all operations "
        "have their invocation or none has (were lines cut off at the beginning?)");
  }
  if (!*has_invocations_) builder.forget_real_time();
  if (is_invocation || !*has_invocations_) invoke(event, time_ns);
  if (!is_invocation) complete(event, time_ns);
}

// Jepsen timestamps an event before logging it, so the times of adjacent events may be inverted by
// microseconds. The index is authoritative, and Jepsen's checkers use it.
EventOrder JepsenEvents::order() const {
  const bool is_by_index = latest_index_ && has_overlap_;
  if (is_by_index || !all_have_times_ || !has_invocations_.value_or(true)) return EventOrder::final;
  return builder.times_go_back() ? EventOrder::unsorted : EventOrder::sorted_so_far;
}

void JepsenEvents::finalize_order() {
  if (!builder.times_go_back() || builder.discards_operations()) return;
  if (order() == EventOrder::final) {
    builder.make_times_monotonic();
  } else {
    builder.order_by_time();
  }
}

void JepsenEvents::check_index(const Field& index) {
  if (!index.value.is_integer()) return;
  if (index.value.as_integer() <= latest_index_) {
    index.position.refuse("index ", pool_.text(index.value), " comes after index ",
                          std::to_string(*latest_index_),
                          ": the event is duplicated or out of order");
  }
  latest_index_ = index.value.as_integer();
}

// Returns the current name of a process in the file. If its name was already generated for another
// process, it is renamed too.
Value JepsenEvents::latest_name(Value process) {
  const auto renamed = renamed_.find(process);
  if (renamed != renamed_.end()) return renamed->second.name;
  if (!process.is_string()) return process;
  if (origins_.contains(process)) return new_name(process);
  named_in_file_.insert(process);
  return process;
}

// Assigns the process a name that collides with neither a generated name nor a name in the file.
Value JepsenEvents::new_name(Value process_in_file) {
  Renamed& renamed = renamed_[process_in_file];
  do {
    renamed.name =
        pool_.string(extra_process_name(builder.process_text(process_in_file), ++renamed.times));
  } while (origins_.contains(renamed.name) || named_in_file_.contains(renamed.name));
  origins_[renamed.name] = process_in_file;
  return renamed.name;
}

// A nemesis reports its actions as info events with no invocation. Other processes named by
// keywords are clients, as in Knossos' own tests, and dropping them would hide their operations.
bool JepsenEvents::is_nemesis_event(const JepsenEvent& event) {
  const Value process = event.process.value;
  if (process.is_integer() && process.as_integer() >= 0) return false;
  const std::string_view name = micro_.text(process);
  if (name == ":nemesis" || name == "nemesis") return true;
  const bool may_be = name.starts_with(':') || process == Value::integer(-1);
  return may_be && event.type == EventType::info && builder.open_operation(process) == nullptr &&
         !builder.is_retired(process);
}

// Returns the event's time, clamped so that it never precedes the previous event of the same
// process. A process is sequential regardless of its clock.
std::int64_t JepsenEvents::time_of(const JepsenEvent& event) {
  const std::int64_t reported =
      event.time.present ? times.nanoseconds(event.time.value, event.time.unit).value_or(-1) : -1;
  const std::int64_t before = builder.latest_time_of(event.process.value);
  all_have_times_ = all_have_times_ && reported >= 0;
  if (reported >= 0 && !event.index.present && before - reported > kClockSlackNs) {
    event.time.position.refuse("time goes back from ", std::to_string(before), " to ",
                               std::to_string(reported),
                               ": the event is duplicated or out of order");
  }
  return std::max(reported, before);
}

void JepsenEvents::normalize_function(JepsenEvent& event) {
  Value& value = event.value.value;
  if (!event.is_transaction && value.is_list()) {
    value = micro_.in_canonical_notation(value);
    event.is_transaction = micro_.is_transaction(value);
  }
  if (!value.is_list() && !event.is_fail_or_info() && event.function < Function::txn &&
      event.function) {
    return;
  }
  const Operation* open = builder.open_operation(event.process.value);
  const bool ends_transaction =
      event.is_fail_or_info() && open != nullptr && open->function == Function::txn;
  const bool is_empty = value.is_list() && micro_.parts(value).empty();
  if (ends_transaction || event.is_transaction || (is_empty && !event.function)) {
    event.function = Function::txn;
  }
  if (!event.function) {
    if (event.type == EventType::invoke || open == nullptr)
      event.position.refuse("the event has no :f");
    event.function = open->function;
    return;
  }
  if (event.function != Function::txn || event.is_transaction || is_empty) return;
  if (event.is_fail_or_info() && has_invocations_ == true) return;
  event.is_kafka_operation = micro_.are_kafka_operations(value);
  if (event.is_kafka_operation) return;
  const TextPosition position = event.value.present ? event.value.position : event.position;
  position.refuse(
      "a txn needs a :value that is a list of micro-operations, [:r key nil], [:w key value] or "
      "[:append key value]");
}

// Infers from one event whether values are [key value] tuples. A written pair is ambiguous, but a
// read is not.
JepsenEvents::Keying JepsenEvents::keying_shown_by(const JepsenEvent& event) const {
  if (event.key.present) return Keying::none;
  if (event.type != EventType::invoke) return Keying::undecided;
  const auto parts = micro_.parts(event.value.value);
  const bool is_pair = parts.size() == 2;
  switch (*event.function) {
    case Function::read:
    case Function::dequeue:
    case Function::pop:
      return is_pair && parts[1].is_nil() ? Keying::pairs : Keying::none;
    case Function::cas:
      if (!is_pair || !micro_.is_pair(parts[1])) return Keying::none;
      return micro_.is_pair(parts[0]) ? Keying::undecided : Keying::pairs;
    case Function::acquire:
    case Function::release:
      return is_pair ? Keying::pairs : Keying::none;
    case Function::write:
    case Function::add:
    case Function::enqueue:
    case Function::push:
    case Function::append:
    case Function::remove:
      if (!is_pair) return Keying::none;
      // Discarded operations cannot be split later. If this guess is wrong, a read is refused.
      return builder.discards_operations() ? Keying::pairs : Keying::undecided;
    default:
      return Keying::undecided;
  }
}

void JepsenEvents::split_key(JepsenEvent& event) {
  if (event.function == Function::txn || event.function == transfer_) return;
  Field& value = event.value;
  if (keying_ == Keying::undecided) {
    keying_ = keying_shown_by(event);
    decided_at_ = event.position.line;
    if (keying_ == Keying::pairs) {
      builder.split_key_value_pairs([](Function function) { return function >= Function::txn; });
    }
  }
  if (keying_ == Keying::none && event.function == Function::read &&
      keying_shown_by(event) == Keying::pairs) {
    value.position.refuse("a read of [key nil], but line ", std::to_string(decided_at_),
                          " has a value without a key", kAllOrNone);
  }
  if (keying_ != Keying::pairs) return;
  if (const auto pair = micro_.parts(value.value); pair.size() == 2) {
    event.key = {true, pair[0], value.position};
    value.value = pair[1];
  } else if (!event.is_fail_or_info() && event.function < Function::other) {
    value.position.refuse("the value ", pool_.text(value.value), " is not [key value], as line ",
                          std::to_string(decided_at_), " has it", kAllOrNone);
  }
}

void JepsenEvents::invoke(JepsenEvent& event, std::int64_t time_ns) {
  Value& process = event.process.value;
  if (builder.is_retired(process)) {
    const auto origin = origins_.find(process);
    process = new_name(origin == origins_.end() ? process : origin->second);
  }
  const Function function = *event.function;
  Invocation invocation{.time_ns = time_ns,
                        .process = process,
                        .function = function,
                        .key = event.key.value,
                        .is_final = event.is_final};
  Value& input = invocation.input;
  // Only the whole history shows whether the argument of a read matters: see
  // normalize_operations().
  (function == Function::read ? invocation.expected : input) = event.value.value;
  if (function == Function::txn && !event.is_kafka_operation) input = micro_.filled_in(input, true);
  if (function == transfer_) input = as_transfer(micro_, input);
  if (function == Function::write && !event.value.present)
    event.position.refuse("a write needs its :value");
  if (function == Function::cas) {
    if (!micro_.is_pair(input)) event.value.position.refuse("a cas needs a :value [from to]");
    invocation.expected = micro_.parts(input)[0];
    input = micro_.parts(input)[1];
  }
  if (const auto problem = builder.invoke(invocation)) refuse(event, *problem);
}

void JepsenEvents::complete(const JepsenEvent& event, std::int64_t time_ns) {
  CompletionEvent conclusion{time_ns, event.process.value, static_cast<Completion>(event.type)};
  if (const Operation* open = builder.open_operation(conclusion.process)) {
    has_overlap_ = has_overlap_ || open->invoke_event + 1 != builder.next_event();
    const bool is_failed_cas = event.type == EventType::fail && open->function == Function::cas;
    has_refused_cas_ = has_refused_cas_ || event.is_refused;
    has_failed_cas_ = has_failed_cas_ || (is_failed_cas && !event.is_refused);
    if (event.function != open->function)
      event.function_position.refuse(function_mismatch(builder, *open, *event.function));
    if (event.key.present && event.key.value != builder.key_of(*open))
      event.key.position.refuse(key_mismatch(builder, *open, event.key.value));
    conclusion.output = output_of(event, *open);
    if (!micro_.parts(event.rebalance_log.value).empty() &&
        micro_.are_kafka_operations(conclusion.output)) {
      conclusion.output = with_rebalancing(conclusion.output, event.rebalance_log.value);
    }
  }
  const bool has_error = event.error.present && event.is_fail_or_info();
  const std::string error = has_error ? pool_.plain(event.error.value) : std::string();
  conclusion.error = error;
  if (const auto problem = builder.complete(conclusion)) refuse(event, *problem);
}

Value JepsenEvents::output_of(const JepsenEvent& event, const Operation& open) {
  const auto& [present, value, position, unit] = event.value;
  if (event.is_fail_or_info() || event.is_kafka_operation) {
    if (micro_.are_same_kafka_operations(open.input, value)) return value;
    if (event.is_fail_or_info()) return Value::nil();
    position.refuse("these are not the sends and polls it was invoked with, ",
                    pool_.text(open.input));
  }
  if (open.function == Function::txn) {
    if (micro_.are_same(open.input, value)) return micro_.filled_in(value, false);
    position.refuse("these are not the micro-operations it was invoked with, ",
                    pool_.text(open.input));
  }
  if (open.function == transfer_) return as_transfer(micro_, value);
  if (open.function != Function::write && open.function != Function::cas) return value;
  const std::string problem = echo_mismatch(builder, open, value);
  if (problem.empty()) return Value::nil();
  if (!is_status_value(pool_, value)) position.refuse(problem);
  has_refused_cas_ = has_refused_cas_ || pool_.text_of(value) == "false";
  return value;
}

void JepsenEvents::refuse(const JepsenEvent& event, const HistoryProblem& problem) const {
  if (problem.member == "process" && !event.process.present) {
    event.position.refuse(
        "the event has no :process, and an operation is already in progress: overlapping "
        "operations need a process, such as :process 3");
  }
  if (problem.member == "process") event.process.position.refuse(problem.message);
  if (problem.member == "type") event.type_position.refuse(problem.message);
  (problem.member == "f" ? event.function_position : event.position).refuse(problem.message);
}

}  // namespace ordeal::checkers
