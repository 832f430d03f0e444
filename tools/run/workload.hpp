#pragma once
// Clients at work: one process on each client machine, asking for one operation at a time, and the
// history of what they asked. What they ask is the generator's part (tools/run/workloads/).

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "protocols/common/client.hpp"
#include "protocols/common/room.hpp"
#include "sim/world.hpp"
#include "tools/run/availability.hpp"
#include "tools/run/workloads/workload_row.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// A process began an operation; part of the trace and of its digest.
struct Invoked {
  std::int64_t process = 0;
  std::string operation;  ///< "write x = 1203"
};
BOOST_DESCRIBE_STRUCT(Invoked, (), (process, operation))

/// And how it ended.
struct Completed {
  std::int64_t process = 0;
  std::string ending;  ///< "ok", "ok -> 1203", "fail: not the expected value", "info: timeout"
};
BOOST_DESCRIBE_STRUCT(Completed, (), (process, ending))

/// Paces the clients of one run, performs and records what they ask for, renews processes that are
/// in doubt or whose machine was restarted, winds down, and lets them read everything in the end.
class WorkloadDriver {
 public:
  /// Requires that the cluster's nodes exist. Adds the client machines.
  WorkloadDriver(const protocols::Cluster& cluster, const protocols::Room& room,
                 const Scenario& scenario);
  WorkloadDriver(const WorkloadDriver&) = delete;
  WorkloadDriver& operator=(const WorkloadDriver&) = delete;

  /// Starts every process.
  void start();
  /// No process begins another operation; pending ones go on.
  void wind_down() { winding_down_ = true; }
  /// As Workload::final_reads says, after the other operations: what was written last should be
  /// seen, and by everybody.
  void read_everything();
  /// Returns true once some client has completed all of its final reads successfully.
  bool has_final_reads() const { return has_final_reads_; }

  std::size_t client_count() const { return processes_.size(); }
  sim::Node& machine(std::size_t client) { return *processes_[client].machine; }
  /// At something, or waiting for what has to be there first.
  bool is_busy(std::size_t client) const { return !is_open_ || processes_[client].busy; }
  /// The workload lets the client ask for nothing more: somebody waits until it is free.
  void hold_back(std::size_t client, bool holds) { processes_[client].is_held_back = holds; }
  /// From now on remembers each operation that the workload asks for, as the step that would.
  void listen() { is_listening_ = true; }
  const std::vector<Step>& asked() const { return asked_; }

  /// Performs and records one operation, on a fiber of that client's machine. Requires that the
  /// client is not busy.
  protocols::Outcome perform(std::size_t client, const protocols::Operation& operation);

  std::uint64_t operation_count() const { return operations_; }
  std::uint64_t ok_count() const { return operations_ok_; }
  /// Did any client ask for anything, be it only for what has to be there first?
  bool has_asked() const { return operations_ > 0 || openings_ > 0; }
  /// Of all operations. What a client waits for while its machine is paused or down is left out.
  std::vector<Waiting> waits() const;
  /// Ends the recording. Once.
  checkers::History take_history() { return history_.finish(); }

 private:
  struct Process {
    sim::Node* machine = nullptr;
    std::unique_ptr<protocols::Client> client;
    std::int64_t number = 0;  // its Jepsen process; a process in doubt is followed by a new one
    std::uint64_t asked = 0;
    bool busy = false;
    bool is_down = false;
    bool is_held_back = false;
    bool is_at_final_reads = false;
    bool has_seen_opening = false;         // an operation of this session has succeeded
    std::optional<sim::Time> waits_since;  // with an operation, and with its machine at work
  };

  void on_machine(sim::NodeId id);
  void go_on(std::size_t client);
  void open_and_run();
  void run(std::size_t client);
  void perform_final_reads(std::size_t client);
  void pace(Process& process);
  void record_invocation(const Process& process, const protocols::Operation& operation);
  void record_completion(const Process& process, const protocols::Operation& operation,
                         const protocols::Outcome& outcome);
  void renew(Process& process);
  void remember(const Process& process, const protocols::Operation& operation);

  const protocols::Cluster& cluster_;
  const protocols::Room& room_;
  const Scenario& scenario_;
  sim::World& world_;
  std::unique_ptr<Generator> generator_;
  checkers::HistoryBuilder history_;
  std::vector<Process> processes_;
  std::uint64_t operations_ = 0;
  std::uint64_t operations_ok_ = 0;
  std::vector<Waiting> waits_;
  int openings_ = 0;
  bool is_open_ = false;
  bool winding_down_ = false;
  bool has_final_reads_ = false;
  bool is_listening_ = false;
  std::vector<Step> asked_;
};

}  // namespace ordeal::tools
