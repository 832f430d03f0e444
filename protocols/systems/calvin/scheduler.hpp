#pragma once
// Implements Calvin's scheduler with deterministic locking (Thomson et al. 2012, section 3.2). Each
// scheduler owns one partition and executes its part of every transaction in the log. Conflicting
// transactions acquire their locks in log order.
//
// As a result, all nodes follow the same serial order, deadlock is impossible, and no atomic commit
// protocol is needed: the log alone determines a transaction's outcome. A scheduler recovers from a
// crash by replaying the log from the beginning.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/systems/calvin/messages.hpp"
#include "protocols/systems/calvin/options.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::calvin {

class Scheduler {
 public:
  using Handles = sim::Handles<AskConsent, Collect, ReadAt>;

  Scheduler(sim::Node& node, const Options& options);
  /// Fetches log entries from the sequencer and executes them. Never returns.
  void start();

  /// Each handler waits up to `rpc_timeout` for execution to reach the requested position. On
  /// timeout it returns nullopt, and the caller retries.
  std::optional<Consent> on(const AskConsent& request, sim::NodeId from);
  std::optional<Executed> on(const Collect& request, sim::NodeId from);
  std::optional<Seen> on(const ReadAt& request, sim::NodeId from);

  // Accessors for properties and diagrams
  /// Returns the highest index up to which all transactions have finished on this node.
  Index finished() const;
  /// Returns the multiversion store: for each key, its (log index, value) versions, oldest first.
  const std::map<std::string, std::vector<std::pair<Index, Value>>>& store() const {
    return store_;
  }

 private:
  /// A log entry and its execution state on this node.
  struct Execution {
    Entry entry;
    std::map<std::string, bool> keys;  // local keys; true if written
    std::size_t blocker_count = 0;     // number of transactions it still waits for
    std::vector<Index> waiters;        // transactions waiting for its locks
    bool is_evaluated = false;         // if true, `can_commit` is valid for the local part
    bool can_commit = true;
    bool is_finished = false;
    Executed result;
  };

  void fetch_loop();
  void append(const Entry& entry);
  void request_locks(Index index);
  void begin(Index index);
  void execute(Index index);
  std::map<std::string, Value> evaluate(Execution& execution) const;
  bool others_can_commit(Index index);
  Value value_at(const std::string& key, Index position) const;

  sim::Node& node_;
  const Options options_;
  std::deque<Execution> log_;  // log index i is at `log_[i - 1]`
  std::set<Index> in_progress_;
  std::map<std::string, std::vector<std::pair<Index, Value>>> store_;
  sim::Condition changed_;  // signaled when entries arrive, are evaluated or finish
};

}  // namespace ordeal::protocols::calvin
