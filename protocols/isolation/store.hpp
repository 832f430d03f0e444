#pragma once
// One transactional store, and many ways to isolate its transactions: two-phase locking with locks
// on ranges (K. Eswaran and others 1976), and its weaker kin; optimistic validation (H. Kung, J.
// Robinson 1981); snapshots (H. Berenson and others 1995); serializable snapshots (M. Cahill, U.
// Roehm, A. Fekete 2008). Which of them it is, is a row of kIsolations: options.hpp.
//
// Tolerates: crashes of the store, with the loss of anything not synced; clients that vanish in the
// middle of a transaction; messages lost, delayed, doubled and out of order; clocks and pauses of
// any kind. Not built: a second machine, checkpoints of the log, old versions that are thrown away,
// queries over many keys. An operation has a range where its key holds a list: each append inserts
// a row there, and a read asks for all of them.
//
// The levels are those of the papers, and no product's. What makes real databases differ is not
// here: savepoints, indexes, columns, prepared transactions, statements that fail in part.
//
//   store.cpp     a transaction from its beginning to its end, and what a crash leaves of it
//   locking.cpp   who has to wait, and who gives up      validation.cpp   who may commit
//   versions.hpp  what each key holds and has held       properties.hpp   what must hold

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/common/lock_table.hpp"
#include "protocols/common/record_file.hpp"
#include "protocols/isolation/messages.hpp"
#include "protocols/isolation/options.hpp"
#include "protocols/isolation/versions.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::isolation {

/// What a transaction leaves in the keys that it changes.
using Writes = std::map<std::string, Value>;

/// An entry of the log: a commit, or a restart, which has no stamp.
struct Record {
  Stamp stamp = 0;
  TransactionId transaction;
  Writes writes;
};
BOOST_DESCRIBE_STRUCT(Record, (), (stamp, transaction, writes))

/// A key holds rows; the range is where more of them may come.
enum class Span : std::uint8_t { rows, range };
struct Lockable {
  std::string key;
  Span span = Span::rows;
  auto operator<=>(const Lockable&) const = default;
};

struct Transaction {
  Stamp began = 0;                     ///< the last commit before it
  Stamp ended = 0;                     ///< its own; 0 until then
  std::map<std::string, Stamp> reads;  ///< by key, the version that it saw first
  Writes writes;
  // Conflicts with those that are committed: somebody read what this one replaced, and this one
  // read what somebody replaced (Cahill's inConflict and outConflict).
  bool is_missed = false;
  bool misses = false;
  // of the conversation
  std::uint64_t last_step = 0;
  Answer last_answer;
  sim::Duration heard{};
};

class Store {
 public:
  using Handles = sim::Handles<Begin, Read, Write, Commit, Rollback>;

  Store(sim::Node& node, const Options& options);
  void start();

  TransactionId on(const Begin& begin, sim::NodeId from);
  Answer on(const Read& read, sim::NodeId from);
  Answer on(const Write& write, sim::NodeId from);
  Answer on(const Commit& request, sim::NodeId from);
  void on(const Rollback& rollback, sim::NodeId from);

  // --- for properties and pictures ---------------------------------------------------------------
  const Versions& versions() const { return versions_; }
  const std::map<TransactionId, Transaction>& active() const { return active_; }
  WaitsFor<TransactionId> waits() const { return locks_.edges(); }

 private:
  Answer perform(const TransactionId& id, std::uint64_t step, const MicroOperation& part);
  Answer execute(const TransactionId& id, const MicroOperation& part);
  Value see(Transaction& transaction, const std::string& key);
  void commit(const TransactionId& id);
  void abort(const TransactionId& id, Status why);
  void end(const TransactionId& id, Status outcome);
  Transaction* find(const TransactionId& id);
  Status outcome_of(const TransactionId& id) const;
  void give_up_the_silent_for_ever();

  // locking.cpp
  bool lock(const TransactionId& id, const MicroOperation& part);
  bool acquire(const TransactionId& id, const MicroOperation& part);
  bool acquire(const TransactionId& id, const Lockable& item, bool exclusive, Held held);
  bool break_a_circle();

  // validation.cpp
  Status validate(Transaction& transaction);
  bool is_last(const std::string& key, Stamp version) const;
  bool makes_a_pivot(Transaction& transaction);

  sim::Node& node_;
  const Options options_;

  RecordFile<Record> log_;  // all that survives a crash
  Versions versions_;
  Stamp latest_ = 0;
  std::uint64_t life_ = 0;

  std::uint64_t begun_ = 0;
  std::map<TransactionId, Transaction> active_;
  std::map<TransactionId, Status>
      outcomes_;                   // of all that have ended; commits of earlier lives too
  std::vector<Transaction> past_;  // committed in this life, in the order of stamps

  LockTable<TransactionId, Lockable> locks_;
  sim::Condition released_;  // a transaction has ended
};

}  // namespace ordeal::protocols::isolation
