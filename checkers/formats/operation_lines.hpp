#pragma once

#include <optional>
#include <vector>

#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/told_operation.hpp"

namespace ordeal::checkers {

// Builds a history from whole operations, one after the other in any order, or from their calls and
// returns. It makes events of them, so that operations mean what Jepsen's mean.
//
// Use: begin(), ToldOperation::tell() and end() for each operation; then finish().
class OperationLines {
 public:
  ValuePool& values() { return builder_.values(); }
  // From now on, operations that name no client are of this one.
  void set_client(Value client) { client_ = client; }

  ToldOperation& begin(Place place);
  // The file may have been cut off within this operation's last time, its return or its duration.
  void expect_cut_time() { is_time_cut_ = true; }
  void end();
  HistoryFile finish();

 private:
  using Time = std::optional<std::int64_t>;  // nanoseconds
  struct Times {
    Time call, end;
  };

  Time read_time(Told told);
  Times read_times();
  Times settle_times(Completion& completion);
  void add_event(EventType type, Time time = std::nullopt);
  void add_whole();

  JepsenEvents events_;
  HistoryBuilder& builder_ = events_.builder;
  ToldOperation operation_{builder_.values()};
  Value client_ = Value::integer(0);
  bool is_time_cut_ = false;
  std::optional<TimeUnit> unit_of_whole_;  // of times that are whole numbers, once one was read
  std::optional<bool> has_halves_;         // each line is a call or a return
  std::optional<bool> has_times_;
  bool has_outcomes_ = false;
  std::vector<OperationId> untold_;  // returned, without saying how they ended
};

// Reads operations that are rows of a table. Returns its last word, if that may have been cut off.
std::optional<LastWord> read_operation_table(ByteSource& bytes, OperationLines& operations);
bool looks_like_operation_table(std::string_view beginning);

// Whether this is a request as etcd's robustness tests write it, in the files operations.json of
// their clients: {"Type":"txn","Txn":{"OperationsOnSuccess":[...]},...}. A response is
// {"Revision":5,"Txn":{...},...}.
bool is_etcd_request(const Forms& forms, Value request);
// Adds an operation for each key of the request, with the client and the times of `whole`.
void add_etcd_request(OperationLines& operations, ToldOperation whole, Value request,
                      Value response);

}  // namespace ordeal::checkers
