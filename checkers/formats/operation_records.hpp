#pragma once

#include <optional>
#include <vector>

#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/parsed_operation.hpp"

namespace ordeal::checkers {

/// Builds a history from a file in the `operations` format (docs/reference/operations.md). The file
/// consists of records: JSON objects or table rows whose field names are chosen by the program that
/// wrote them, such as
///   {"client": 1, "op": "put", "key": "x", "value": 3, "start": 10, "end": 25}
/// Either every record is a complete operation, and the records may appear in any order, or every
/// record is only the call or the return of an operation. Records are converted to Jepsen events,
/// so they follow Jepsen's conventions.
///
/// For each record, call begin(), ParsedOperation::set_field() and end(). Then call finish().
class OperationRecordBuilder {
 public:
  ValuePool& values() { return builder_.values(); }
  /// Sets the client of subsequent records that have no client field.
  void set_client(Value client) { client_ = client; }

  /// Starts the record at `position` and returns it, for the caller to set its fields.
  ParsedOperation& begin(TextPosition position);
  /// Notes that the file may be truncated within this operation's last time field (its return time
  /// or duration).
  void allow_truncated_time() { is_time_truncated_ = true; }
  /// Adds the current record to the history. Throws ReadError if the record is malformed.
  void end();
  /// Puts the events in their final order and returns the history.
  HistoryFile finish();

 private:
  using Time = std::optional<std::int64_t>;  // nanoseconds
  struct Times {
    Time call, end;  // when the operation was called and when it returned
  };

  Time read_time(OperationField field_id);
  Times read_times();
  Times validated_times(Completion& completion);
  void add_event(EventType type, Time time = std::nullopt);
  void add_complete_operation();

  JepsenEvents events_{Notation::json};
  HistoryBuilder& builder_ = events_.builder;
  ParsedOperation operation_{builder_.values()};
  Value client_ = Value::integer(0);
  bool is_time_truncated_ = false;
  std::optional<TimeUnit> integer_time_unit_;  // set by the first integer timestamp
  std::optional<bool> has_call_return_lines_;  // each line is a call or a return
  std::optional<bool> has_times_;
  bool has_outcomes_ = false;                 // some complete operation has an outcome field
  std::vector<OperationId> without_outcome_;  // operations that returned with no stated outcome
};

/// Reads a table with one operation per row into `operations`. Returns the file's last value if the
/// file may have been truncated within that value, and nullopt otherwise.
std::optional<TrailingToken> read_operation_table(ByteSource& bytes,
                                                  OperationRecordBuilder& operations);
/// Returns true if a file that starts with `beginning` is such a table.
bool looks_like_operation_table(std::string_view beginning);

/// Returns true if `request` has the form that etcd's robustness tests write to each client's
/// operations.json: {"Type":"txn","Txn":{"OperationsOnSuccess":[...]},...}. A response looks like
/// {"Revision":5,"Txn":{...},...}.
bool is_etcd_request(const ValueAccessor& accessor, Value request);
/// Adds one operation per key of the request, using the client and times of `record`.
void add_etcd_request(OperationRecordBuilder& operations, ParsedOperation record, Value request,
                      Value response);

}  // namespace ordeal::checkers
