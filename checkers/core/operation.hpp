#pragma once

#include <cstdint>
#include <limits>
#include <string_view>

#include "checkers/core/value.hpp"

namespace ordeal::checkers {

/// The function of an operation (Jepsen's :f). The built-in models support the named values. Other
/// names are numbered from `other` in order of first appearance; see History::function_name().
enum class Function : std::uint16_t {
  read,
  write,
  cas,
  append,
  add,
  remove,
  enqueue,
  dequeue,
  push,
  pop,
  acquire,
  release,
  increment,
  decrement,
  fetch_add,  ///< adds and returns the previous value
  txn,
  other,
};

/// Returns the name used in files: "read", "cas", ...
/// REQUIRES: function < Function::other.
std::string_view known_function_name(Function function);

/// The outcome of an operation, as in Jepsen: it took effect (ok), it did not (fail), or it is
/// indeterminate and may take effect at any later time (info). An operation without a completion
/// counts as `info`.
enum class Completion : std::uint8_t { ok, fail, info };

std::string_view completion_name(Completion completion);

enum class ProcessId : std::uint32_t {};
enum class KeyId : std::uint32_t {};
enum class TextId : std::uint32_t { none = std::numeric_limits<std::uint32_t>::max() };

/// The index of an operation in its History, in invocation order.
using OperationId = std::uint32_t;

/// The position of an invocation or completion in the total order of the history's events.
using EventNumber = std::uint32_t;
inline constexpr EventNumber kNever = std::numeric_limits<EventNumber>::max();

/// One client operation: an invocation and its completion. Plain data, about 100 bytes.
///   a: events 0 and 1, b: events 2 and 3.     a precedes b, since 1 < 2.
///   a: events 0 and 2, b: events 1 and 3.     a and b are concurrent.
/// Real-time order is defined by event numbers. Times, in nanoseconds of virtual time, are for
/// display only, because several simulated events can share a time.
struct Operation {
  ProcessId process{};
  KeyId key{};
  Function function = Function::read;
  Completion completion = Completion::info;
  bool is_final = false;  ///< a final read, which the workload expects to see everything
  Value input;            ///< write: the value; cas: the new value; others: the argument
  Value expected;         ///< cas: the expected value; otherwise nil
  Value output;           ///< the result if ok (Kafka histories: any outcome); else nil
  std::int64_t invoked_ns = 0;
  std::int64_t completed_ns = 0;  ///< valid unless pending
  EventNumber invoke_event = 0;
  EventNumber complete_event = kNever;  ///< kNever while pending
  TextId error = TextId::none;          ///< reason for fail or info
  TextId served_by = TextId::none;      ///< for display: "n3, leader of term 5"

  constexpr bool is_ok() const { return completion == Completion::ok; }
  constexpr bool is_fail() const { return completion == Completion::fail; }
  constexpr bool is_info() const { return completion == Completion::info; }
  constexpr bool is_pending() const { return complete_event == kNever; }

  /// Returns the last event by which the operation must have taken effect, or kNever if it is
  /// indeterminate.
  constexpr EventNumber effect_before() const { return is_info() ? kNever : complete_event; }

  friend bool operator==(const Operation&, const Operation&) = default;
};

}  // namespace ordeal::checkers
