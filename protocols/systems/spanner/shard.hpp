#pragma once
// Implements one shard of a Spanner-style database, in which distributed transactions are ordered
// by clock-assigned commit timestamps. Storage is multiversioned (MVCC), so a read-only transaction
// reads all of its keys at one timestamp without locks.
//
// With a nonzero `uncertainty`, clocks are TrueTime intervals, and commit wait delays each commit
// until its timestamp is in the past on every node (J. Corbett et al., "Spanner: Google's
// Globally-Distributed Database", 2012, sections 4.1 and 4.2). Timestamp order then matches
// real-time order, which is external consistency. With zero uncertainty, timestamps come from
// hybrid logical clocks (S. Kulkarni et al. 2014) and there is no commit wait. Transactions remain
// serializable, but a reader with a slow clock can miss commits already acknowledged to other
// clients.
//
// The protocol tolerates crashes of any number of nodes, with the loss of unsynced writes; lost,
// delayed, duplicated and reordered messages; clock errors below `uncertainty`; and pauses during
// which clocks keep running.
//
// Simplifications compared with Spanner:
// - A shard is a single node rather than a Paxos group, so other shards may block while it is down.
// - Reads take no locks and are instead validated at commit, like the optimistic transactions that
//   F1 builds on Spanner (J. Shute et al. 2013).
//
// Not implemented: bounded-staleness reads, schema changes, shard splits, and garbage collection of
// old versions.
//
//   shard.cpp         reads, the participant role and recovery
//   coordinator.cpp   two-phase commit and commit wait
//   true_time.hpp     the TrueTime clock
//   properties.hpp    safety and liveness properties

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "protocols/lib/lock_table.hpp"
#include "protocols/lib/record_file.hpp"
#include "protocols/systems/spanner/events.hpp"
#include "protocols/systems/spanner/messages.hpp"
#include "protocols/systems/spanner/options.hpp"
#include "protocols/systems/spanner/true_time.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::spanner {

enum class RecordKind : std::uint8_t {
  incarnation,  ///< marks the start of an incarnation
  prepared,     ///< this participant voted yes and must follow the coordinator's decision
  committed,    ///< a commit; at the coordinator, this record is the decision
  aborted,
  read_bound,  ///< an upper bound on the read timestamps served
};
BOOST_DESCRIBE_ENUM(RecordKind, incarnation, prepared, committed, aborted, read_bound)

/// A write-ahead log record.
struct Record {
  RecordKind kind = RecordKind::incarnation;
  TransactionId transaction;
  Timestamp timestamp = 0;
  sim::NodeId coordinator;  ///< set for `prepared`
  Accesses accesses;        ///< set for `prepared`, and for the coordinator's `committed`
};
BOOST_DESCRIBE_STRUCT(Record, (), (kind, transaction, timestamp, coordinator, accesses))

struct Version {
  Timestamp timestamp = 0;
  Value value;
};

class Shard {
 public:
  using Handles = sim::Handles<Read, ReadAt, Commit, Prepare, Decide, Inquire>;

  /// Recovers from the write-ahead log, then blocks until every recovered timestamp is in the past.
  Shard(sim::Node& node, const Options& options);
  void start();

  // Participant handlers (shard.cpp)
  std::optional<Seen> on(const Read& read, sim::NodeId from);
  std::optional<Seen> on(const ReadAt& read, sim::NodeId from);
  std::optional<Vote> on(const Prepare& request, sim::NodeId from);
  void on(const Decide& decision, sim::NodeId from);

  // Coordinator handlers (coordinator.cpp)
  Known on(const Commit& request, sim::NodeId from);
  Known on(const Inquire& request, sim::NodeId from);

  // Accessors for properties and diagrams
  const std::map<std::string, std::vector<Version>>& store() const { return store_; }
  std::size_t prepared_count() const { return prepared_.size(); }

 private:
  struct Prepared {
    Timestamp timestamp = 0;
    Accesses accesses;
    sim::NodeId coordinator;
    sim::Duration since{};  // prepare time on the monotonic clock
  };

  // Participant role (shard.cpp)
  void recover(const Record& record);
  const Version* latest_version(const std::string& key) const;
  Timestamp next_timestamp();
  void record_read(Timestamp read_timestamp);
  bool prepare(const TransactionId& transaction, const Accesses& accesses, sim::NodeId coordinator);
  Accesses local_accesses(const Accesses& accesses) const;
  void apply_outcome(const TransactionId& transaction, const Known& outcome);
  void follow_decision(const Decide& decision, OutcomeSource source);
  void emit_outcome(const Decide& decision, OutcomeSource source);
  void inquiry_loop();
  bool has_prepared_write(const std::string& key, Timestamp read_timestamp) const;

  // Coordinator role (coordinator.cpp)
  Known decide(const TransactionId& transaction, const Accesses& accesses);
  void wait_until_past(Timestamp timestamp);

  sim::Node& node_;
  const Options options_;
  RecordFile<Record> log_;
  std::uint64_t incarnation_ = 0;

  // State rebuilt from the log after a crash. Recovery preserves every promise made to other nodes.
  std::map<std::string, std::vector<Version>> store_;  // versions per key, oldest first
  std::map<TransactionId, Prepared> prepared_;
  std::map<TransactionId, Known> outcomes_;  // transactions that have ended here
  Timestamp last_timestamp_ = 0;             // newly prepared transactions get a higher timestamp
  Timestamp read_bound_ = 0;                 // logged upper bound on the read timestamps served

  std::set<TransactionId> deciding_;
  LockTable<TransactionId> locks_;  // held by prepared transactions
  sim::Condition changed_;          // signaled when a transaction commits or aborts
};

}  // namespace ordeal::protocols::spanner
