#pragma once
// Finds the parts of a service that may have stopped: all updates, one function, the updates of one
// key, or the responses to one client. No checker sees that, because an operation that fails or
// times out violates no consistency model. See docs/reference/scenario.md, "Service at the end".

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/faults/plan.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns true for an update that needs storage. Deleting and dequeuing succeed without any.
bool stores_data(const protocols::Operation& operation);

/// Returns true if an operator's command ran, which may have removed or stopped a node.
bool was_operated(const Scenario& scenario, const std::vector<sim::FaultRecord>& faults);

/// Observes the operations of a run. At its end, it suspects each class of requests whose last ones
/// were not served. A suspicion lasts until such a request is served.
class ServiceMonitor {
 public:
  /// A completed operation.
  struct Response {
    std::size_t client;  ///< The 0-based index of the client node.
    const protocols::Operation& operation;
    const protocols::Outcome& outcome;
    sim::Time time;
    bool has_timed_out;
    bool is_served;  ///< False for the refusal of a lock that no client holds.
  };

  /// By the first word of the user's commands: the last error, or nullopt if one has succeeded.
  using CommandErrors = std::map<std::string, std::optional<std::string>>;

  explicit ServiceMonitor(const Scenario& scenario) : scenario_(scenario) {}

  void add(const Response& response);
  /// Notes that a process that has ended may still hold the lock `key`.
  void abandon_lock(const std::string& key, sim::Time now);
  void end_workload() { has_workload_ended_ = true; }
  /// Notes the faults of the run, after they were healed.
  void add_faults(const std::vector<sim::FaultRecord>& faults);
  /// Returns true if the lock `key` may rightly have a holder that never releases it.
  bool may_be_orphaned(const std::string& key) const;
  const CommandErrors& command_errors() const { return command_errors_; }

  /// Suspects the classes of requests that have not been served lately. Call at most once.
  /// `has_state` is true if the workload has final reads.
  void suspect_unserved(bool has_state);
  /// Suspects all updates, or all requests if the workload has tried no update.
  void suspect_outage() { suspect({has_updates_ ? Scope::updates : Scope::all}); }
  /// Suspects a final read that has not succeeded.
  void suspect_final_read(std::size_t client, const protocols::Operation& read);

  std::size_t suspicion_count() const { return suspicions_.size(); }
  /// Returns true if some request of `client` could refute a suspicion.
  bool needs(std::size_t client) const;
  /// Returns true if this request could.
  bool needs(std::size_t client, const protocols::Operation& operation) const;
  /// Returns true if the request must go to the client's own node for that.
  bool needs_own_node(std::size_t client, const protocols::Operation& operation) const;
  /// Returns the last failed update of a suspected key, a suspected final read of `client`, or
  /// null. It serves as a probe if the workload no longer offers one.
  const protocols::Operation* failed_request(std::size_t client) const;
  /// Describes the widest suspicion with its last error.
  /// REQUIRES: suspicion_count() > 0.
  std::string suspicion_text() const;
  /// Returns true if the last request of that class has timed out.
  bool is_silent() const { return streaks_.at(*suspicions_.begin()).has_timed_out; }

 private:
  // `success` is a cas or a transfer that is not refused.
  enum class Scope : std::uint8_t { all, updates, function, success, client, key, final_read };
  struct RequestClass {
    Scope scope = Scope::all;
    std::string name = {};  // The key or the function.
    std::size_t client = 0;

    bool includes(std::size_t other) const {
      return (scope != Scope::client && scope != Scope::final_read) || client == other;
    }
    auto operator<=>(const RequestClass&) const = default;
  };
  // The requests of a class since the last one that was served. The last fields describe the last.
  struct Streak {
    std::uint64_t length = 0;
    std::uint64_t served_before = 0;  // `served_` when the streak became unusually long.
    std::string error;
    std::optional<std::string> busy_lock;  // The key, if a held lock can explain the outcome.
    std::optional<protocols::Operation> request;  // See failed_request().
    bool has_timed_out = false;
    bool is_indeterminate = false;
    bool is_refusal = false;
  };
  struct Lock {
    std::optional<sim::Time> abandoned_at;
    sim::Time granted_at{};
    bool has_release_failed = false;  // That is why it was abandoned.
  };
  struct Disruption {
    sim::Time began;
    sim::Time settled;  // When a request that it delayed has arrived.
  };

  std::vector<RequestClass> classes_of(std::size_t client,
                                       const protocols::Operation& operation) const;
  void suspect(const RequestClass& requests);
  void track_lock(const Response& response);
  void track_rounds(const Response& response);
  void track_refusals(const Response& response);
  void track_command(const Response& response);
  bool is_excused(const RequestClass& requests, const Streak& streak) const;

  const Scenario& scenario_;
  std::map<RequestClass, Streak> streaks_;
  std::set<RequestClass> suspicions_;
  std::map<std::string, Lock> locks_;
  CommandErrors command_errors_;
  std::vector<Disruption> disruptions_;
  std::uint64_t served_ = 0;
  std::uint64_t refusals_ = 0;  // The conditional updates refused since one succeeded.
  std::string refused_function_;
  std::set<std::size_t> round_;  // The clients that have had an update served in this round.
  int rounds_ = 0;               // The number of complete rounds since the last failure.
  bool serves_every_client_ = false;
  bool has_workload_ended_ = false;
  bool has_updates_ = false;
  bool has_state_ = false;
  bool has_operator_ = false;
  bool refuses_locks_ = false;  // Otherwise an acquire may wait until it times out.
};

}  // namespace ordeal::tools
