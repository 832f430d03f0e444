#pragma once
// A participant: it keeps keys, votes, and is in doubt from its yes until it hears how the others
// end (Skeen 1981). Whoever finds a key locked votes no, so nobody waits for a lock.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "protocols/atomic_commit/messages.hpp"
#include "protocols/atomic_commit/options.hpp"
#include "protocols/common/lock_table.hpp"
#include "protocols/common/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::atomic_commit {

/// What a participant remembers over a crash: that it has voted yes, with all that it needs to
/// commit; and each step from there.
struct Record {
  TransactionId transaction;
  State state = State::waiting;
  std::vector<sim::NodeId> participants;  ///< of waiting, and all that follows
  std::vector<std::string> reads;
  std::map<std::string, Value> writes;
};
BOOST_DESCRIBE_STRUCT(Record, (), (transaction, state, participants, reads, writes))

class Participant {
 public:
  /// Recovers what an earlier life said of itself.
  Participant(sim::Node& node, const Options& options);
  void start();

  std::optional<Vote> on(const Prepare& request, sim::NodeId from);
  Standing on(const Inquire& question, sim::NodeId from);
  Standing on(const PrepareToCommit& request, sim::NodeId from);
  Standing on(const PrepareToAbort& request, sim::NodeId from);
  void on(const Commit& decision, sim::NodeId from);
  void on(const Abort& decision, sim::NodeId from);
  void on(const Phase2b& accepted, sim::NodeId from);

  // --- for properties and pictures ---------------------------------------------------------------
  const std::map<std::string, Value>& store() const { return store_; }
  std::vector<TransactionId> in_doubt() const;

 private:
  /// A transaction whose end is open here.
  struct Branch {
    State state = State::waiting;
    std::vector<sim::NodeId> participants;
    std::vector<std::string> reads;
    std::map<std::string, Value> writes;
    std::vector<Value> seen;
    bool was_down = false;
    bool is_taken_over = false;       // by this node, now
    sim::Duration heard{};            // when anybody was last at it
    std::set<sim::NodeId> acceptors;  // who have everybody's yes
  };

  void recover(Record record);
  Answer perform(const Prepare& request, Branch& branch);
  bool lock(const TransactionId& transaction, const std::string& key, bool exclusive);
  void ask_for_acceptance(const Prepare& request);
  Standing move(const TransactionId& transaction, State to);
  State end_of(const TransactionId& transaction);
  void conclude(const TransactionId& transaction);
  State settle(const TransactionId& transaction);
  void watch_for_ever();
  void take_over(const TransactionId& transaction);

  sim::Node& node_;
  const Options options_;
  RecordFile<Record> file_;
  std::map<std::string, Value> store_;
  std::map<TransactionId, Branch> branches_;
  ByTransaction<State> ended_;  // committed or aborted
  LockTable<TransactionId> locks_;
};

}  // namespace ordeal::protocols::atomic_commit
