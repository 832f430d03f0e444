#pragma once
// Measures the periods in which two-phase commit blocks (D. Skeen 1981), for the run's report. A
// participant is in doubt from its yes vote until it learns the outcome. It holds its write locks
// throughout, which blocks other transactions.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/algorithms/two_phase_commit/events.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols::two_phase_commit {

/// Returns a display name. "n1/3" is the third transaction begun by n1; "n1/2/3" is the third in
/// n1's second incarnation.
std::string transaction_name(const sim::World& world, const TransactionId& transaction);

/// Collects the longest in-doubt periods of a run.
class BlockingWindows {
 public:
  /// Shorter periods are normal operation and are not reported.
  static constexpr sim::Duration kMinDuration = std::chrono::milliseconds(200);
  static constexpr std::size_t kMaxReported = 5;  ///< max periods reported

  /// Watches the nodes of `world`. REQUIRES: the nodes have not started yet.
  explicit BlockingWindows(sim::World& world);

  /// Returns report lines for the longest periods, ordered by start time. Each period lists the
  /// participant, transaction, start and end, locked keys, blocked transactions, and how the
  /// outcome was reached. Empty if there were none.
  std::vector<std::string> lines() const;

 private:
  using BranchId = std::pair<sim::NodeId, TransactionId>;  // participant and transaction
  struct Waiter {
    TransactionId transaction;
    std::string key;
    sim::Time since;
  };
  struct Window {
    BranchId branch;
    sim::Time since;
    sim::Time until;
    std::optional<OutcomeSource> source;  // empty while still in doubt
    std::set<std::string> keys;
    std::vector<Waiter> waiters;
  };

  void on_locked(const Locked& event, const sim::Node& node);
  void on_blocked(const Blocked& event, const sim::Node& node);
  void on_resolved(const Resolved& event, const sim::Node& node);
  void on_recovered(const Recovered& event, const sim::Node& node);
  void open(const BranchId& branch);
  static void keep_if_longest(std::vector<Window>& windows, Window window);
  void describe_window(const Window& window, std::vector<std::string>& lines) const;

  sim::World& world_;
  std::map<BranchId, std::set<std::string>> locked_;  // write-locked keys
  std::map<BranchId, Window> open_;
  std::vector<Window> longest_;  // longest periods that have ended
};

}  // namespace ordeal::protocols::two_phase_commit
