#pragma once

#include <optional>
#include <vector>

#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/parsed_operation.hpp"

namespace ordeal::checkers {

// Builds a history from complete operations in any order, or from separate call and return records.
// Records are converted to Jepsen events, so they follow Jepsen's conventions.
//
// For each record, call begin(), ParsedOperation::set_field() and end(). Then call finish().
class OperationLines {
 public:
  ValuePool& values() { return builder_.values(); }
  // Sets the default client for subsequent operations that name none.
  void set_client(Value client) { client_ = client; }

  ParsedOperation& begin(Place place);
  // Notes that the file may be truncated within this operation's last time field (its return time
  // or duration).
  void expect_cut_time() { is_time_cut_ = true; }
  void end();
  HistoryFile finish();

 private:
  using Time = std::optional<std::int64_t>;  // nanoseconds
  struct Times {
    Time call, end;
  };

  Time read_time(OperationField field_id);
  Times read_times();
  Times settle_times(Completion& completion);
  void add_event(EventType type, Time time = std::nullopt);
  void add_whole();

  JepsenEvents events_;
  HistoryBuilder& builder_ = events_.builder;
  ParsedOperation operation_{builder_.values()};
  Value client_ = Value::integer(0);
  bool is_time_cut_ = false;
  std::optional<TimeUnit> integer_time_unit_;  // unit of integer times, set by the first one
  std::optional<bool> has_halves_;             // each line is a call or a return
  std::optional<bool> has_times_;
  bool has_outcomes_ = false;
  std::vector<OperationId> untold_;  // operations that returned with no stated outcome
};

// Reads a table with one operation per row. Returns the last value if it may be truncated.
std::optional<TrailingToken> read_operation_table(ByteSource& bytes, OperationLines& operations);
bool looks_like_operation_table(std::string_view beginning);

// Returns true if `request` has the form that etcd's robustness tests write to each client's
// operations.json: {"Type":"txn","Txn":{"OperationsOnSuccess":[...]},...}. A response looks like
// {"Revision":5,"Txn":{...},...}.
bool is_etcd_request(const Forms& forms, Value request);
// Adds one operation per key of the request, using the client and times of `whole`.
void add_etcd_request(OperationLines& operations, ParsedOperation whole, Value request,
                      Value response);

}  // namespace ordeal::checkers
