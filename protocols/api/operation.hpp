#pragma once
// Defines client operations on a replicated object and their outcomes, using Jepsen's terminology.

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/value.hpp"

namespace ordeal::protocols {

/// The function that an operation invokes. Each workload uses a subset. function_table() gives
/// their text syntax.
enum class Function : std::uint8_t {
  read,
  write,  ///< Under a lock, `expected` carries the fencing token.
  cas,    ///< Writes only if the key has the value `expected`.
  add,
  transaction,
  remove,    ///< Deletes the key, as if it had never been written.
  enqueue,   ///< Succeeds once the value is in the queue.
  dequeue,   ///< Returns the dequeued value, or none if the queue is empty.
  acquire,   ///< Acquires a lock and returns its fencing token, if any.
  release,   ///< Releases the lock that the process holds.
  generate,  ///< Returns a unique id.
  send,      ///< Appends a message to a log and returns its offset.
  poll,      ///< Returns the log messages after those last polled, in Outcome::parts.
  other,     ///< A protocol-specific function, named by Operation::name.
};
BOOST_DESCRIBE_ENUM(Function, read, write, cas, add, transaction, remove, enqueue, dequeue, acquire,
                    release, generate, send, poll, other)

/// The text syntax of an operation. Examples:
/// - `key`: "dequeue q"
/// - `assignment`: "write x = 2"
/// - `swap`: "cas x 1 -> 2"
/// - `amount`: "add x 2"
enum class OperationSyntax : std::uint8_t { key, assignment, swap, amount };

/// Describes the text syntax of one Function.
struct FunctionSpec {
  Function function;
  std::string_view name;  ///< The keyword, e.g. "delete".
  OperationSyntax syntax;
  bool returns = false;  ///< True if a successful operation returns a value.
};

/// Returns an entry for every function that has a fixed keyword, i.e. all except `transaction` and
/// `other`.
std::span<const FunctionSpec> function_table();

/// The function of a micro-operation (Elle's term for a transaction's access to one key). `add`
/// adds `value` to a number, and fails the whole transaction if the result would be negative, like
/// an overdrawn bank account.
enum class MicroFunction : std::uint8_t { read, write, append, add };
BOOST_DESCRIBE_ENUM(MicroFunction, read, write, append, add)

/// One step of a transaction.
struct MicroOperation {
  MicroFunction function = MicroFunction::read;
  std::string key;
  std::int64_t value = 0;  ///< The value to write, append or add; unused by reads.
};
BOOST_DESCRIBE_STRUCT(MicroOperation, (), (function, key, value))

/// An operation as invoked by a client process.
struct Operation {
  Function function = Function::read;
  std::string key;
  std::int64_t value = 0;     ///< The argument of a write, cas, add, enqueue or send.
  std::int64_t expected = 0;  ///< The expected value of a cas, or the fencing token of a write.
  std::vector<MicroOperation> parts{};  ///< The micro-operations of a transaction, in order.
  /// The name of the node that the client must use, without failing over. If empty, the client
  /// chooses. Set by scripts.
  std::string through{};
  std::string name{};  ///< The function's name for Function::other, e.g. "reserve".
  /// If not nil, these replace `value` and `expected` with values that are not integers. They are
  /// always nil unless ClientSupport::accepts_text_values is set.
  Value argument{};
  Value expected_argument{};
  /// The pattern of the workload's `commands` from which the operation was drawn, if any.
  std::string pattern{};

  /// Return the argument and the expected value, whether or not they are integers.
  Value any_value() const { return argument.is_nil() ? Value(value) : argument; }
  Value any_expected() const {
    return expected_argument.is_nil() ? Value(expected) : expected_argument;
  }
  /// Store `any` in the member for its type. REQUIRES: `any` is not nil.
  void set_value(Value any);
  void set_expected(Value any);
  bool has_text_values() const { return !argument.is_nil() || !expected_argument.is_nil(); }
};

/// Returns the syntax of `operation`. A protocol-specific operation is written with its value only
/// if that is nonzero.
/// REQUIRES: `operation` is not a transaction.
FunctionSpec function_spec(const Operation& operation);
/// Formats an operation, e.g. "write x = 1203".
/// REQUIRES: `operation` is not a transaction.
std::string operation_text(const Operation& operation);

/// The completion type, as in Jepsen. `ok`: the operation took effect. `fail`: it did not and never
/// will. `info`: the outcome is unknown.
enum class OutcomeType : std::uint8_t { ok, fail, info };

/// The result of one operation. The factory functions cover the needs of most clients.
struct Outcome {
  /// Returns an `ok` outcome: the operation took effect and returned `value`.
  static Outcome ok(std::optional<std::int64_t> value = std::nullopt);
  /// Like ok(), for a result of any type. Nil means that there is no result.
  static Outcome ok_with(Value any);
  /// Returns a `fail` outcome: the operation was not served and will never take effect.
  static Outcome failed(std::string reason);
  /// Returns a `fail` outcome for an operation that was served but rejected (see `is_refusal`).
  static Outcome refused(std::string reason);
  /// Returns an `info` outcome: the operation may have taken effect, or may still do so.
  static Outcome in_doubt(std::string reason);

  /// Returns true if the operation succeeded or was refused.
  bool is_served() const { return type == OutcomeType::ok || is_refusal; }

  OutcomeType type = OutcomeType::info;
  /// The result of a successful operation: a value, token, id or offset. Empty if there is none.
  std::optional<std::int64_t> value;
  std::string error;      ///< The reason if not `ok`, e.g. "timeout" or "not the expected value".
  std::string served_by;  ///< Optional, for display, e.g. "n3, leader of term 5".
  /// The result of a successful read that returns several values: the elements of a set, or the
  /// siblings left in a register by concurrent writes.
  std::vector<std::int64_t> values{};
  /// For a successful transaction, one list per micro-operation with the values it read, in order.
  /// A list is empty if the key is absent or the micro-operation is not a read. For a successful
  /// poll, one {offset, value} pair per message.
  std::vector<std::vector<std::int64_t>> parts{};
  /// For a failed operation, true if the object rejected it, e.g. a cas mismatch or a transfer with
  /// insufficient funds. False if it was not served at all.
  bool is_refusal = false;
  Value result{};  ///< If not nil, a result of any type, which replaces `value` and `values`.
  /// For an `ok` outcome, true if the response is a fallback or stale. Load checks can exclude it.
  bool is_degraded = false;
};

}  // namespace ordeal::protocols
