#pragma once
// Runs the clients and records their history. A logical process issues one operation at a
// time. In a closed loop, each client node runs one process. Under open-loop load (open_loop.cpp),
// it runs as many as the arrivals require. The operations come from a generator
// (tools/core/workload/).

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/world.hpp"
#include "tools/core/run/availability.hpp"
#include "tools/core/run/recovery.hpp"
#include "tools/core/run/request_log.hpp"
#include "tools/core/run/service_monitor.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

/// Identifies a process of a client in trace events. It prints as in reports, e.g. as c1', and only
/// its number is part of the digest.
struct ClientProcessId {
  std::int64_t number = 0;  ///< Jepsen's process id.
  sim::NodeId node;
  std::uint32_t session = 0;  ///< The number of earlier processes of the node.

  bool operator==(const ClientProcessId&) const = default;
  friend void add_to_hash(sim::Hasher& hasher, const ClientProcessId& id) {
    sim::add_to_hash(hasher, id.number);
  }
  friend void add_to_text(std::string& out, const ClientProcessId& id, sim::NodeNames names) {
    sim::add_identifier(out, checkers::extra_process_name(names.of(id.node), id.session), names);
  }
};
BOOST_DESCRIBE_STRUCT(ClientProcessId, (), (number, node, session))

/// Describes an operation in trace events. Only `text` is printed and is part of the digest.
struct OperationLabel {
  std::string function;  ///< "write"
  std::string text;      ///< "write x = 1203"

  friend void add_to_hash(sim::Hasher& hasher, const OperationLabel& label) {
    sim::add_to_hash(hasher, label.text);
  }
  friend void add_to_text(std::string& out, const OperationLabel& label, sim::NodeNames names) {
    sim::add_quoted(out, label.text, names);
  }
};
BOOST_DESCRIBE_STRUCT(OperationLabel, (), (function, text))

/// Trace event: a process invoked an operation. Included in the digest.
struct Invoked {
  ClientProcessId process;
  OperationLabel operation;
};
BOOST_DESCRIBE_STRUCT(Invoked, (), (process, operation))

/// Trace event: a process completed an operation.
struct Completed {
  ClientProcessId process;
  std::string ending;  ///< "ok", "ok -> 1203", "fail: not the expected value", "info: timeout"
};
BOOST_DESCRIBE_STRUCT(Completed, (), (process, ending))

/// Drives the clients of one run. It paces, performs and records their operations, replaces a
/// process after an indeterminate (`info`) operation or a restart of its node, stops the workload,
/// and performs the final reads.
class WorkloadDriver {
 public:
  /// Adds the client nodes.
  /// REQUIRES: the cluster's nodes exist.
  WorkloadDriver(const protocols::Cluster& cluster, const protocols::ProtocolSpec& spec,
                 const Scenario& scenario);
  WorkloadDriver(const WorkloadDriver&) = delete;
  WorkloadDriver& operator=(const WorkloadDriver&) = delete;

  /// Starts every process. No operation is drawn while `is_starting_up` returns true, because all
  /// seeds of a trunk would begin with the same ones.
  void start(std::function<bool()> is_starting_up = [] { return false; });
  /// Returns true if the faults let no update succeed, so that the history would say nothing, and a
  /// longer workload has not yet made up for that.
  bool needs_more_updates() const;
  const UpdateCounts& updates() const { return updates_; }
  /// From now on, a process doubles its timeout after each indeterminate operation.
  void start_backoff() {
    if (!std::exchange(is_backing_off_, true)) healed_at_ = world_.now();
  }
  /// Stops processes from starting new operations. Pending operations continue.
  void stop_new_operations();
  /// Starts the final reads selected by `Workload::final_reads`. Each client first finishes its
  /// pending operation. The reads test that the last writes are visible to the clients.
  ///
  /// A real system may show a write late, and only to some clients. If `is_repeated` is set, it is
  /// called after each complete read, may block, and returns true to have the read repeated after
  /// the others. The reads then begin in a new process, and continue in another after a failure or
  /// before a repetition.
  void start_final_reads(std::function<bool(const protocols::Operation&)> is_repeated = {});
  /// Returns true if the final reads of an external program may have come before it converged. They
  /// then no longer count as final, and the caller must start them again.
  bool retract_final_reads();
  /// Notes the faults of the run. Call this before test_service().
  void add_faults(const std::vector<sim::FaultRecord>& faults);
  /// Advances the last test of a run, and returns false when it is over. If `progress` is checked,
  /// the first client issues updates until two are served. Then, if `may_probe` returns true, the
  /// clients issue requests until the ServiceMonitor has no suspicion left. Neither are recorded,
  /// because they would overwrite the state that the checks examine, and would repair replicas that
  /// lag.
  bool test_service(const std::function<bool()>& may_probe);
  RecoveryService recovery() const;

  std::size_t client_count() const { return pools_.size(); }
  sim::Node& machine(std::size_t client) { return *processes_[client].machine; }
  /// Returns true if the client has a pending operation or the setup operation has not succeeded
  /// yet.
  bool is_busy(std::size_t client) const {
    return !is_set_up_ || processes_[client].busy || processes_[client].is_serving;
  }
  /// Suspends or resumes generated operations for a client, so that a script step can use it.
  void set_suspended(std::size_t client, bool holds);
  /// Starts recording each operation as an equivalent script step. requests() returns these steps.
  /// Has no effect on open-loop load, because the steps of a client cannot overlap.
  void record_requests() { is_recording_requests_ = !scenario_.workload.arrivals; }
  const std::vector<Step>& requests() const { return requests_; }

  /// Performs and records one operation, blocking until it completes.
  /// REQUIRES: called from a fiber of that client's node, and the client is not busy.
  protocols::Outcome perform(std::size_t client, const protocols::Operation& operation) {
    return perform(processes_[client], operation);
  }

  std::uint64_t operation_count() const { return operations_; }
  std::uint64_t ok_count() const { return operations_ok_; }
  std::vector<protocols::Warning> warnings() const;
  /// Returns true if any client issued a request, including the setup operation.
  bool has_requests() const { return operations_ > 0 || setup_attempts_ > 0; }
  /// Returns the waiting intervals of all operations, including pending ones. Waits during which
  /// the client's node was paused or down are excluded.
  std::vector<ClientWait> waits() const;
  checkers::HistoryBuilder& history() { return history_; }
  /// Stops keeping operations and, unless the scenario checks availability, waits.
  void discard_history();
  /// Finishes the history and returns it. Call at most once.
  checkers::History take_history() { return history_.finish(); }
  /// Finishes the request log and returns it. Call at most once.
  RequestLog take_request_log();

 private:
  struct Process {
    sim::Node* machine = nullptr;
    std::unique_ptr<protocols::Client> client;
    std::size_t index = 0;  // in `processes_`
    std::size_t home = 0;   // the index of its client node
    ClientProcessId id;     // replaced after an `info` operation
    checkers::Value name;   // in the history; see client_of()
    std::uint64_t request_count = 0;
    sim::Duration timeout{};  // of its next session
    bool busy = false;
    bool is_serving = false;  // a fiber for arrivals runs on it, or is about to
    bool is_suspended = false;
    bool is_at_final_reads = false;
    bool is_final_read_unserved = false;  // the last one, or none has ended yet
    protocols::Operation final_read;      // the latest one
    bool is_probing = false;
    std::string lock;                   // the key of its latest acquire
    bool was_blocked = false;           // see ClientOptions::on_blocked
    bool began_before_healing = false;  // its latest operation did
    bool has_seen_setup = false;        // an operation of this session has succeeded
    // start of the pending operation; cleared if the node pauses or crashes
    std::optional<sim::Time> waits_since;
    std::optional<std::size_t> request;  // the index of the current request in the log
  };
  // The processes of one client node. The first also performs script steps and final reads.
  struct Pool {
    std::vector<Process*> members;
    std::vector<Process*> idle;  // without the first; the last is used next
    std::int64_t sessions = 0;   // the process ids used so far
    std::uint64_t started = 0;   // the arrivals that it has started
    std::uint64_t outstanding = 0;
    bool is_down = false;
  };

  enum class ServiceTest : std::uint8_t { not_begun, progress, probes };

  Process& add_process(sim::Node& node, std::size_t client);
  void abandon_requests(Pool& pool);
  protocols::Operation next_operation(Process& process);
  protocols::Outcome perform(Process& process, protocols::Operation requested);
  void end_request(Process& process, LoggedRequest::State state);
  void on_lifecycle_change(sim::NodeId id);
  void resume(std::size_t client);
  void emit_invocation(Process& process, const protocols::Operation& operation);
  protocols::Outcome perform_unrecorded(Process& process, const protocols::Operation& operation);
  void set_up_and_run();
  void run(std::size_t client);
  protocols::Operation draw_operation(
      Process& process, const std::function<bool(const protocols::Operation&)>& is_wanted);
  protocols::Outcome perform_probe(Process& process, const protocols::Operation& operation);
  void start_progress_updates();
  void release_locks();
  void raise_suspicions();
  void start_probes();
  void probe(Process& process);
  protocols::Outcome call(Process& process, const protocols::Operation& operation);
  bool is_held(const std::string& lock) const;
  void perform_until_updated();
  void perform_final_reads(std::size_t client);
  void note_recovery(Process& process, const protocols::Outcome& outcome, bool is_served);
  bool double_timeout(Process& process);
  void replace_after_timeout(Process& process);
  void count_invocation(const protocols::Operation& operation);
  void count_outcome(const Process& process, const protocols::Operation& operation,
                     const protocols::Outcome& outcome);
  bool must_hold_new_operations();
  bool must_preserve_data() const;
  void pace(Process& process);
  void await_start_up(Process& process);
  void record_invocation(Process& process, const protocols::Operation& operation);
  void record_completion(Process& process, const protocols::Operation& operation,
                         const protocols::Outcome& outcome);
  void renew(Process& process);
  void record_request(const Process& process, const protocols::Operation& operation);

  // open_loop.cpp
  void start_arrivals();
  void schedule_arrival(bool is_first);
  bool arrive();
  void start_waiting_requests();
  Process* take_idle_process(std::size_t client);
  void take_request(Process& process);
  void serve(Process& process);

  const protocols::Cluster& cluster_;
  const protocols::ProtocolSpec& spec_;
  const Scenario& scenario_;
  sim::World& world_;
  std::unique_ptr<Generator> generator_;
  checkers::HistoryBuilder history_;
  const bool has_text_values_;
  const bool is_logging_requests_;
  bool runs_in_rounds_ = false;
  std::deque<Process> processes_;  // begins with the first process of each client node
  std::vector<Pool> pools_;
  std::uint64_t operations_ = 0;
  std::uint64_t operations_ok_ = 0;
  std::uint64_t updates_ok_ = 0;
  UpdateCounts updates_;
  std::vector<ClientWait> waits_;
  int setup_attempts_ = 0;
  std::function<bool()> is_starting_up_;
  bool is_set_up_ = false;
  bool is_stopping_ = false;
  bool is_backing_off_ = false;
  sim::Time healed_at_{};  // Set when the backoff starts.
  bool has_tried_update_ = false;
  bool has_read_change_ = false;   // a read has differed from the state after the setup
  bool has_data_at_risk_ = false;  // an operation from before the healing wrote or read data
  bool is_history_over_ = false;
  bool is_outage_reported_ = false;  // by a check `recovery`
  RecoveryService recovery_;
  ServiceMonitor monitor_{scenario_};
  ServiceTest service_test_ = ServiceTest::not_begun;
  std::size_t probing_clients_ = 0;
  sim::Time probes_advanced_at_{};  // when they began or last refuted a suspicion
  std::function<bool(const protocols::Operation&)> is_read_repeated_;
  bool is_recording_requests_ = false;
  bool is_recording_waits_ = true;
  std::vector<Step> requests_;
  RequestLog log_;

  // Open-loop load
  std::optional<ArrivalSchedule> schedule_;
  std::deque<std::size_t> backlog_;  // the requests that wait to start, as indices in the log
  std::uint64_t concurrency_ = 0;
  std::uint64_t processes_per_client_ = 1;
  std::uint64_t outstanding_ = 0;
  std::int64_t arrived_ = 0;
  std::size_t next_client_ = 0;
};

}  // namespace ordeal::tools
