#pragma once
// Drives the clients of a real system: issues operations, enforces timeouts, and restarts clients
// after indeterminate outcomes. A single thread serves all clients, and each successful response is
// immediately followed by the next request.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/time.hpp"
#include "tools/backends/record/live_history.hpp"
#include "tools/backends/record/operation_source.hpp"
#include "tools/backends/record/system_client.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The longest period in which no operation succeeded although clients were issuing requests.
struct UnavailablePeriod {
  std::int64_t length_ns = 0;
  std::int64_t since_ns = 0;
};

/// Statistics that show whether a fault affected the clients during a period.
struct Disturbance {
  std::uint64_t unserved = 0;   ///< attempts that neither succeeded nor were refused
  std::int64_t slowest_ns = 0;  ///< the longest latency, excluding each client's first operation
};

class ClientPool {
 public:
  /// Manages `count` clients, which `start` creates. The timeouts in `client_timeout` are assigned
  /// to them round-robin. An operation with an unknown outcome is resent up to `retries` times with
  /// the same id; `history` records all its attempts as one operation.
  ClientPool(ClientFactory start, std::size_t count, std::vector<sim::Duration> client_timeout,
             int retries, LiveHistory& history);

  /// Runs the event loop for about `max_wait`. Idle clients get operations from `operation_source`,
  /// and overdue operations time out. If `operation_source` is null, no new operations are started.
  void serve(OperationSource* operation_source, sim::Duration max_wait);

  /// Restarts every client, which continues as a new process. Operations in progress end
  /// as indeterminate.
  void restart_all();
  /// Adds an indeterminate operation to the history without sending it.
  /// REQUIRES: no client is busy.
  void record_in_doubt(const protocols::Operation& operation, const std::string& why);
  /// Returns the disturbance since the previous call.
  Disturbance take_disturbance() { return std::exchange(disturbance_, {}); }
  /// Sets the extra time allowed for a new client's first operation, on top of its timeout, to the
  /// slowest startup seen so far.
  void calibrate_startup_time() { start_allowance_ns_ = slowest_start_ns_; }

  bool is_any_client_busy() const;
  /// Returns the number of clients that have received a definite (ok or fail) response.
  std::size_t responded_count() const;
  std::uint64_t ok_count() const { return ok_; }
  std::uint64_t retried_count() const { return retried_; }
  /// Returns true if every client has tried several times and no operation has ever succeeded.
  bool has_only_failed() const;
  /// Returns the longest outage between the first successful operation and now.
  UnavailablePeriod longest_outage() const;
  /// Returns the node that served the last write, as named by the client. Empty if no client has
  /// reported a node.
  const std::string& latest_writer() const { return latest_writer_; }
  /// Returns the wall-clock time since construction.
  std::int64_t now_ns() const;
  /// Returns the latest error in starting a client.
  const Status& status() const { return status_; }

 private:
  struct Client {
    std::unique_ptr<SystemClient> system;
    std::int64_t process = 0;
    std::optional<PendingOperation> pending;
    std::size_t starts = 0;     // number of times `system` was started
    int retries = 0;            // number of times `pending` was resent
    std::int64_t since_ns = 0;  // start time of the current attempt
    std::int64_t backoff_until_ns = 0;
    int consecutive_failures = 0;  // consecutive unsuccessful operations
    bool is_new = true;            // no definite response since its last start
    bool has_responded = false;
  };

  void invoke_next(std::size_t index, OperationSource& operation_source);
  bool start(std::size_t index);
  void end_attempt(std::size_t index, protocols::Outcome outcome,
                   OperationSource* operation_source);
  void receive_outcome(std::size_t index, OperationSource* operation_source);
  void complete_operation(std::size_t index, const protocols::Outcome& outcome,
                          OperationSource* operation_source);
  void supervise(std::size_t index, OperationSource* operation_source);
  void restart_client(Client& client);
  std::int64_t client_timeout_ns(std::size_t index) const;

  ClientFactory start_;
  std::vector<sim::Duration> client_timeouts_;
  int retries_;
  LiveHistory& history_;
  std::vector<Client> clients_;
  std::int64_t began_ns_;
  std::int64_t start_allowance_ns_;
  std::int64_t slowest_start_ns_ = 0;
  std::int64_t next_check_ns_ = 0;
  std::uint64_t ok_ = 0;
  std::uint64_t retried_ = 0;
  Disturbance disturbance_;
  std::int64_t latest_ok_ns_ = 0;
  std::string latest_writer_;
  UnavailablePeriod outage_;
  Status status_;
};

}  // namespace ordeal::tools
