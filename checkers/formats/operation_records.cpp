#include "checkers/formats/operation_records.hpp"

#include <algorithm>
#include <limits>

#include "checkers/models/wide_integer.hpp"

namespace ordeal::checkers {
namespace {

// as in Porcupine
constexpr std::int64_t kNeverReturned = std::numeric_limits<std::int64_t>::max();

// Infers the unit of a Unix timestamp, assuming a date between 2001 and 2100.
TimeUnit unit_since_1970(std::int64_t time) {
  const auto is_in = [&](std::int64_t factor) {
    return time >= 1'000'000'000 * factor && time <= 4'102'444'800 * factor;
  };
  if (is_in(1)) return TimeUnit::seconds;
  if (is_in(1'000)) return TimeUnit::milliseconds;
  return is_in(1'000'000) ? TimeUnit::microseconds : TimeUnit::unspecified;
}

}  // namespace

// Returns a time field in nanoseconds. A duration with an explicit unit is only usable if the unit
// of the timestamps is known. Integer Unix times in seconds, milliseconds or microseconds are
// recognized by magnitude, and the first operation fixes the unit.
OperationRecordBuilder::Time OperationRecordBuilder::read_time(OperationField field_id) {
  auto [present, value, position, unit] = operation_.field(field_id);
  if (value.is_nil()) return std::nullopt;
  if (unit == TimeUnit::unspecified && field_id != OperationField::duration && value.is_integer()) {
    const bool is_needed = operation_.field(OperationField::duration).unit != TimeUnit::unspecified;
    if (!integer_time_unit_)
      integer_time_unit_ = is_needed ? unit_since_1970(value.as_integer()) : unit;
    unit = *integer_time_unit_;
  }
  if (const Time time = events_.times.nanoseconds(value, unit)) return time;
  position.refuse("expected a time: nanoseconds, seconds with a fraction, or a date, found ",
                  values().text(value));
}

OperationRecordBuilder::Times OperationRecordBuilder::read_times() {
  Times times = {read_time(OperationField::call), read_time(OperationField::return_)};
  const Time duration = read_time(OperationField::duration);
  const auto shifted = [&](std::int64_t time, int sign) {
    const WideInteger sum = time + sign * WideInteger{*duration};
    if (sum != static_cast<std::int64_t>(sum)) {
      operation_.field(OperationField::duration)
          .position.refuse("time plus duration exceeds 64 bits");
    }
    return static_cast<std::int64_t>(sum);
  };
  if (duration && times.call && !times.end) times.end = shifted(*times.call, 1);
  if (duration && times.end && !times.call) times.call = shifted(*times.end, -1);
  // A single timestamp could be the call or the return, so widen the interval by the duration on
  // both sides.
  if (const Time instant =
          duration && !times.call ? read_time(OperationField::time) : std::nullopt) {
    times = {std::max<std::int64_t>(shifted(*instant, -1), 0), shifted(*instant, 1)};
  }
  // Go writes 0 for an unset time.
  if ((times.end == 0 && times.call > 0) || times.end == kNeverReturned) times.end.reset();
  return times;
}

// Validates and returns the operation's times. An operation that has no return time and did not
// fail becomes indeterminate (info).
OperationRecordBuilder::Times OperationRecordBuilder::validated_times(Completion& completion) {
  Times times = read_times();
  const TextPosition position = operation_.position;
  const bool has_times = times.call || times.end;
  if (has_times != has_times_.value_or(has_times)) {
    position.refuse(has_times ? "this operation has times, those before it have none"
                              : "this operation has no call time, those before it have");
  }
  has_times_ = has_times;
  if (!has_times) return times;
  if (!times.call) position.refuse("the operation has no call time, such as \"call\":12.5");
  if (*times.call < 0)
    operation_.field(OperationField::call).position.refuse("the time is before 0");
  if (times.end && times.end < times.call) {
    const TextPosition end = operation_.has(OperationField::return_)
                                 ? operation_.field(OperationField::return_).position
                                 : position;
    end.refuse("it returns before it is called (do both times use the same clock and unit?)");
  }
  if (times.end) return times;
  if (operation_.completion == Completion::ok) {
    position.refuse("the operation is ok, but has no return time, such as \"return\":13.1");
  }
  if (completion == Completion::fail && !operation_.is_refused) {
    times.end = times.call;  // arbitrary, since it had no effect
  } else {
    completion = Completion::info;
  }
  return times;
}

void OperationRecordBuilder::add_event(EventType type, Time time) {
  const bool is_call = type == EventType::invoke;
  const auto field = [&](OperationField field_id, bool present) {
    return Field{present, operation_.field(field_id).value, operation_.field(field_id).position};
  };
  JepsenEvent event;
  event.type = type;
  event.position = event.type_position = operation_.position;
  event.function_position = operation_.field(OperationField::function).position;
  if (!operation_.function.empty() || !operation_.phase)
    event.function = builder_.function(operation_.function);
  event.process = field(OperationField::client, true);
  if (event.process.value.is_nil()) event.process.value = client_;
  event.key = field(OperationField::key, is_call || operation_.has(OperationField::key));
  event.value = field(is_call ? OperationField::input : OperationField::output, true);
  event.value.value = is_call ? operation_.input : operation_.output;
  event.error = field(OperationField::error, operation_.has(OperationField::error));
  event.is_refused = operation_.is_refused;
  if (time) event.time = {true, Value::integer(*time), operation_.position, TimeUnit::nanoseconds};
  events_.add(event);
}

ParsedOperation& OperationRecordBuilder::begin(TextPosition position) {
  operation_.begin(position);
  return operation_;
}

void OperationRecordBuilder::end() {
  operation_.interpret();
  const bool is_half = operation_.phase.has_value();
  if (is_half != has_call_return_lines_.value_or(is_half)) {
    operation_.position.refuse(
        is_half ? "this line is a call or a return, but earlier lines are whole operations"
                : "this line is a whole operation, but earlier lines are calls and returns");
  }
  has_call_return_lines_ = is_half;
  if (!is_half) return add_complete_operation();
  const bool is_call = operation_.phase == Phase::call;
  const Time instant = read_time(OperationField::time);
  const Time own = read_time(is_call ? OperationField::call : OperationField::return_);
  const auto end = static_cast<EventType>(operation_.completion.value_or(Completion::ok));
  add_event(is_call ? EventType::invoke : end, own ? own : instant);
}

void OperationRecordBuilder::add_complete_operation() {
  Completion completion = operation_.completion.value_or(Completion::ok);
  Times times = validated_times(completion);
  const auto id = static_cast<OperationId>(builder_.operation_count());
  add_event(EventType::invoke);
  add_event(static_cast<EventType>(completion));
  if (builder_.operation_count() == id) return;  // a nemesis operation
  // Without times, assume that the lines are in order, at least for each client.
  if (!times.call) times = {std::int64_t{2} * id, std::int64_t{2} * id + 1};
  if (is_time_truncated_ && times.end) times.end = builder_.latest_time_or(*times.end);
  builder_.set_latest_times(*times.call, times.end);
  has_outcomes_ = has_outcomes_ || operation_.field(OperationField::outcome).present;
  if (!operation_.completion) without_outcome_.push_back(id);
}

HistoryFile OperationRecordBuilder::finish() {
  Semantics semantics;
  semantics.sessions = Sessions::bind_causal_and_sessions;
  semantics.is_initial_specified = false;
  if (has_call_return_lines_ == true) {
    events_.finalize_order();
  } else {
    semantics.failed_cas = events_.semantics().failed_cas;
    if (has_outcomes_) builder_.mark_indeterminate(without_outcome_);
    builder_.order_by_time();
    if (has_times_ != true) builder_.forget_times();
  }
  return file_of(builder_.finish(), semantics);
}

}  // namespace ordeal::checkers
