#pragma once
// Holds a server's persistent state: its transaction history, its current epoch, and the last epoch
// that it promised. These are h, f.a and f.p in section 4 of the Zab paper.

#include <cstdint>
#include <vector>

#include "protocols/lib/record_file.hpp"
#include "protocols/systems/zookeeper/messages.hpp"
#include "protocols/systems/zookeeper/rules.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::zookeeper {

/// A record of the write-ahead log. It sets both epochs and replaces the history after zxid `after`
/// with `transactions`.
struct LogRecord {
  Epoch promised = 0;
  Epoch current = 0;
  Zxid after;
  std::vector<Transaction> transactions;
};
BOOST_DESCRIBE_STRUCT(LogRecord, (), (promised, current, after, transactions))

class History {
 public:
  /// Recovers the state that the previous incarnation wrote to disk.
  History(sim::Node& node, const Rules& rules);

  /// Returns the last epoch promised (f.p). Invariant: `summary().epoch <= promised()`.
  Epoch promised() const { return promised_; }
  /// Returns the current epoch (f.a) and the last zxid.
  HistorySummary summary() const { return {current_, last()}; }
  Zxid last() const { return end(size()); }
  std::uint64_t size() const { return transactions_.size() - 1; }
  /// Returns the transaction at position `position`, from 1 to `size()`.
  const Transaction& at(std::uint64_t position) const { return transactions_[position]; }
  /// Returns the zxid at position `position`, or 0.0 for position 0.
  Zxid end(std::uint64_t position) const { return transactions_[position].zxid; }
  /// Returns an order-dependent hash of all transactions up to position `position`.
  std::uint64_t fingerprint(std::uint64_t position) const { return fingerprints_[position]; }
  /// Returns the last position whose zxid is at most `zxid`, or 0 if there is none.
  std::uint64_t position_of(const Zxid& zxid) const;
  /// Returns all transactions whose zxid is greater than `zxid`.
  std::vector<Transaction> after(const Zxid& zxid) const;

  /// Records a promise for `epoch` and blocks until it is durable.
  void promise(Epoch epoch);
  /// Adopts a new leader's history and epoch, and blocks until both are durable.
  void adopt(const NewLeader& start);
  /// Appends `transactions`. They are not durable until `sync()` returns.
  void append(const std::vector<Transaction>& transactions);
  void sync() { file_.sync(); }

 private:
  void write(const LogRecord& record);
  void apply(const LogRecord& record);

  sim::Node& node_;
  const Rules rules_;
  RecordFile<LogRecord> file_;
  Epoch promised_ = 0;
  Epoch current_ = 0;
  std::vector<Transaction> transactions_;    // in zxid order; [0] is a sentinel
  std::vector<std::uint64_t> fingerprints_;  // parallel to `transactions_`
};

}  // namespace ordeal::protocols::zookeeper
