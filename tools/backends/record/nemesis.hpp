#pragma once
// Carries out the fault plan of a scenario on a running system, and checks that each step had an
// effect. The simulator's generators draw the faults, and its FaultDriver resolves their targets.
//
// A real fault may need seconds to take effect or to heal. The plan stands still meanwhile, so each
// fault lasts as long as planned, and faults overlap only where the plan has them overlap.

#include <functional>
#include <list>
#include <string>
#include <vector>

#include "tools/backends/record/history_writer.hpp"
#include "tools/backends/record/node_fault.hpp"
#include "tools/backends/record/real_client.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

class Nemesis {
 public:
  /// The objects that a nemesis works with. They must outlive it.
  struct Context {
    const Scenario& scenario;
    sim::World& world;
    RealClients& clients;
    HistoryWriter& history;
    Proxies& proxies;
    std::string log_folder;
    std::function<void()> wait;                ///< Lets the clients work for a moment.
    std::function<bool()> has_workload_ended;  ///< True once `workload.operations` are complete.
  };

  explicit Nemesis(Context context);
  /// Heals the faults that an exception has left behind.
  ~Nemesis();

  /// Injects and heals the faults of `time.run`. `pass` lets the clients work for the given time,
  /// and returns false to cut the plan short.
  void run(const std::function<bool(sim::Duration)>& pass);
  void heal_all();
  /// Notices a restarted server that has exited again. Call it periodically.
  void watch_servers();
  /// Takes note of a successful operation. A write makes the node that served it the `leader`.
  void on_success(const protocols::Operation& operation, const protocols::Outcome& outcome);
  /// Adds the failures and warnings about faults without effect. Call it before the final reads.
  void check_effects();
  /// Adds a failure unless the system has worked since the last healing. Call it at the end.
  void check_recovery();
  /// Returns the faults, each of which lasted until the system was healed.
  std::vector<sim::FaultRecord> records() const;

  std::vector<std::string> failures;  ///< One sentence for each step that failed or had no effect.
  std::vector<std::string> warnings;
  bool is_server_lost = false;  ///< A server did not come back after a fault.
  /// The last failure may have put false anomalies into the history, which must not be checked.
  bool is_history_tainted = false;

 private:
  struct Injection {
    std::string id;
    sim::Duration lasts{};
    sim::Time end{};  // in the plan
    std::list<NodeFault> victims = {};
    bool is_command = false;
    bool is_healed = false;
    Disturbance disturbance = {};  // until the first injection after its healing
  };

  void elect_leader();
  void inject(sim::PlannedFault planned);
  void begin(Injection& injection, const sim::FaultRecord& record);
  bool join_isolation(Injection& injection, const RunningNode& node);
  void heal(Injection& injection, bool is_planned);
  StepState await(NodeFault& fault, StepState (NodeFault::*poll)()) const;
  void fail_to_heal(const NodeFault& fault, const StepState& state);
  void check_disturbance();

  Context context_;
  const std::vector<RunningNode>& nodes_ = context_.clients.system.nodes;
  sim::FaultGenerators generators_;
  sim::FaultDriver driver_;
  std::list<Injection> injections_;  // the active and the latest ones
  std::list<NodeFault> restarts_;
  std::optional<sim::Duration> usual_latency_;  // the longest before the first fault
  std::string latest_writer_;
  bool was_any_applied_ = false;
  bool was_any_noticed_ = false;  // by a client
  bool awaits_success_ = false;   // since a planned healing
};

}  // namespace ordeal::tools
