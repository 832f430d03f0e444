#pragma once
// Implements a single-node transactional store with selectable concurrency control. Each choice is
// a row of `kIsolations` in options.hpp:
// - two-phase locking with predicate locks (K. Eswaran et al. 1976), and the weaker lock-based
//   levels;
// - optimistic concurrency control (H. Kung, J. Robinson 1981);
// - snapshot isolation (H. Berenson et al. 1995);
// - serializable snapshot isolation, or SSI (M. Cahill, U. Roehm, A. Fekete 2008).
//
// The store tolerates crashes that lose unsynced writes; clients that disappear mid-transaction;
// lost, delayed, duplicated and reordered messages; and arbitrary clocks and pauses. Not
// implemented: multiple nodes, log checkpoints, garbage collection of old versions, and multi-key
// queries. Range queries are modeled by keys that hold lists: an append inserts a row into the
// range, and a read scans all of its rows.
//
// The levels follow the papers rather than any product. The features in which real databases differ
// are omitted: savepoints, indexes, columns, prepared transactions and partially failed statements.
//
//   store.cpp        transaction lifecycle and crash recovery
//   locking.cpp      lock acquisition and deadlock resolution
//   validation.cpp   commit-time validation
//   versions.hpp     multiversion (MVCC) storage
//   properties.hpp   safety and liveness properties

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/algorithms/isolation/messages.hpp"
#include "protocols/algorithms/isolation/options.hpp"
#include "protocols/algorithms/isolation/versions.hpp"
#include "protocols/lib/lock_table.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::isolation {

/// A transaction's write set: the new value of each key.
using Writes = std::map<std::string, Value>;

/// A write-ahead log record: a commit, or a restart marker if `timestamp` is 0.
struct Record {
  Timestamp timestamp = 0;
  TransactionId transaction;
  Writes writes;
};
BOOST_DESCRIBE_STRUCT(Record, (), (timestamp, transaction, writes))

/// The scope of a lock on a key: its existing rows (an item lock), or the range into which new rows
/// can be inserted (a predicate lock).
enum class LockScope : std::uint8_t { rows, range };
struct Lockable {
  std::string key;
  LockScope scope = LockScope::rows;
  auto operator<=>(const Lockable&) const = default;
};

/// The store's state for one transaction.
struct Transaction {
  Timestamp began = 0;                     ///< start timestamp: the last commit before it began
  Timestamp ended = 0;                     ///< commit timestamp; 0 until it commits
  std::map<std::string, Timestamp> reads;  ///< read set: first version read per key
  Writes writes;
  // Read-write anti-dependencies with committed concurrent transactions. `in_conflict` (Cahill's
  // inConflict): another transaction read a version that this one overwrote. `out_conflict`
  // (outConflict): this transaction read a version that another overwrote.
  bool in_conflict = false;
  bool out_conflict = false;
  // Client session state, for duplicate detection and the idle timeout.
  std::uint64_t last_step = 0;
  Answer last_response;
  sim::Duration last_request_at{};
};

class Store {
 public:
  using Handles = sim::Handles<Begin, Read, Write, Commit, Rollback>;

  /// Recovers the committed state from the write-ahead log and starts a new incarnation.
  Store(sim::Node& node, const Options& options);
  void start();

  TransactionId on(const Begin& begin, sim::NodeId from);
  Answer on(const Read& read, sim::NodeId from);
  Answer on(const Write& write, sim::NodeId from);
  /// Validates the transaction, commits or aborts it, and responds once the log is durable.
  Answer on(const Commit& request, sim::NodeId from);
  void on(const Rollback& rollback, sim::NodeId from);

  // Accessors for properties and diagrams
  const Versions& versions() const { return versions_; }
  const std::map<TransactionId, Transaction>& active() const { return active_; }
  /// Returns the edges of the waits-for graph.
  WaitsFor<TransactionId> waits() const { return locks_.edges(); }

 private:
  Answer perform(const TransactionId& id, std::uint64_t step, const MicroOperation& part);
  Answer execute(const TransactionId& id, const MicroOperation& part);
  Value read_visible(Transaction& transaction, const std::string& key);
  void commit(const TransactionId& id);
  void abort(const TransactionId& id, Status reason);
  void end(const TransactionId& id, Status outcome);
  Transaction* find(const TransactionId& id);
  Status outcome_of(const TransactionId& id) const;
  void idle_timeout_loop();

  // Locking (locking.cpp)
  bool lock(const TransactionId& id, const MicroOperation& part);
  bool acquire(const TransactionId& id, const MicroOperation& part);
  bool acquire(const TransactionId& id, const Lockable& item, bool exclusive,
               LockDuration duration);
  bool resolve_deadlock();

  // Validation (validation.cpp)
  Status validate(Transaction& transaction);
  bool is_latest(const std::string& key, Timestamp version) const;
  bool creates_pivot(Transaction& transaction);

  sim::Node& node_;
  const Options options_;

  RecordFile<Record> log_;  // write-ahead log; the only persistent state
  Versions versions_;
  Timestamp latest_ = 0;
  std::uint64_t incarnation_ = 0;

  std::uint64_t begun_ = 0;
  std::map<TransactionId, Transaction> active_;
  // The outcomes of all ended transactions, including commits of earlier incarnations.
  std::map<TransactionId, Status> outcomes_;
  std::vector<Transaction> committed_;  // committed in this incarnation, in commit order

  LockTable<TransactionId, Lockable> locks_;
  sim::Condition released_;  // signaled when a transaction ends
};

}  // namespace ordeal::protocols::isolation
