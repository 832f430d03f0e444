#pragma once
// Runs the clients and records their history. Each client node runs one logical process, which
// issues one operation at a time. The operations come from a generator (tools/workload/).

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/world.hpp"
#include "tools/run/availability.hpp"
#include "tools/scenario/scenario.hpp"
#include "tools/workload/workload_spec.hpp"

namespace ordeal::tools {

/// Trace event: a process invoked an operation. Included in the digest.
struct Invoked {
  std::int64_t process = 0;
  std::string operation;  ///< "write x = 1203"
};
BOOST_DESCRIBE_STRUCT(Invoked, (), (process, operation))

/// Trace event: a process completed an operation.
struct Completed {
  std::int64_t process = 0;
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

  /// Starts every process.
  void start();
  /// Stops processes from starting new operations. Pending operations continue.
  void stop_new_operations() { is_stopping_ = true; }
  /// Starts the final reads selected by `Workload::final_reads`. Each client first finishes its
  /// pending operation. The reads test that the last writes are visible to the clients.
  void start_final_reads();
  /// Returns true once some client has completed all of its final reads successfully.
  bool has_final_reads() const { return has_final_reads_; }

  std::size_t client_count() const { return processes_.size(); }
  sim::Node& machine(std::size_t client) { return *processes_[client].machine; }
  /// Returns true if the client has a pending operation or the setup operation has not succeeded
  /// yet.
  bool is_busy(std::size_t client) const { return !is_set_up_ || processes_[client].busy; }
  /// Suspends or resumes generated operations for a client, so that a script step can use it.
  void set_suspended(std::size_t client, bool holds) { processes_[client].is_suspended = holds; }
  /// Starts recording each operation as an equivalent script step. requests() returns these steps.
  void record_requests() { is_recording_requests_ = true; }
  const std::vector<Step>& requests() const { return requests_; }

  /// Performs and records one operation, blocking until it completes.
  /// REQUIRES: called from a fiber of that client's node, and the client is not busy.
  protocols::Outcome perform(std::size_t client, const protocols::Operation& operation);

  std::uint64_t operation_count() const { return operations_; }
  std::uint64_t ok_count() const { return operations_ok_; }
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

 private:
  struct Process {
    sim::Node* machine = nullptr;
    std::unique_ptr<protocols::Client> client;
    std::int64_t number = 0;  // Jepsen process id; replaced after an `info` operation
    std::uint64_t request_count = 0;
    bool busy = false;
    bool is_down = false;
    bool is_suspended = false;
    bool is_at_final_reads = false;
    bool has_seen_setup = false;  // an operation of this session has succeeded
    // start of the pending operation; cleared if the node pauses or crashes
    std::optional<sim::Time> waits_since;
  };

  void on_lifecycle_change(sim::NodeId id);
  void resume(std::size_t client);
  void set_up_and_run();
  void run(std::size_t client);
  void perform_final_reads(std::size_t client);
  void pace(Process& process);
  void record_invocation(const Process& process, const protocols::Operation& operation);
  void record_completion(const Process& process, const protocols::Operation& operation,
                         const protocols::Outcome& outcome);
  void renew(Process& process);
  void record_request(const Process& process, const protocols::Operation& operation);

  const protocols::Cluster& cluster_;
  const protocols::ProtocolSpec& spec_;
  const Scenario& scenario_;
  sim::World& world_;
  std::unique_ptr<Generator> generator_;
  checkers::HistoryBuilder history_;
  std::vector<Process> processes_;
  std::uint64_t operations_ = 0;
  std::uint64_t operations_ok_ = 0;
  std::vector<ClientWait> waits_;
  int setup_attempts_ = 0;
  bool is_set_up_ = false;
  bool is_stopping_ = false;
  bool has_final_reads_ = false;
  bool is_recording_requests_ = false;
  bool is_recording_waits_ = true;
  std::vector<Step> requests_;
};

}  // namespace ordeal::tools
