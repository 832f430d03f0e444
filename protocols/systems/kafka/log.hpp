#pragma once
// Implements one broker's copy of a partition: the records in offset order, each producer's
// last batch, and an index of the transactions. Leader epochs never decrease along a log, so two
// logs with the same epoch at the same offset are identical up to that offset.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/lib/record_file.hpp"
#include "protocols/systems/kafka/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::kafka {

/// An entry of the on-disk file: truncates the log to `end`, then appends `records`.
struct LogChange {
  Offset end = 0;
  std::vector<Record> records;
};
BOOST_DESCRIBE_STRUCT(LogChange, (), (end, records))

class Log {
 public:
  /// The last record of a producer's latest epoch.
  struct ProducerState {
    Epoch epoch = 0;
    std::uint64_t sequence = 0;
    Offset offset = 0;
    std::vector<Offset> open = {};  ///< the records of its open transaction
  };

  /// Recovers the log from the file `name`. If `is_flushed`, `flush()` syncs the file. Otherwise
  /// writes reach the disk at an unspecified time, and a power failure loses those that have not.
  Log(sim::Node& node, const std::string& name, bool is_flushed);

  /// Returns the log end offset, which the next record will receive.
  Offset end() const { return records_.size(); }
  /// Returns the offset below which records may be acknowledged. Equals `end()` if flushing is
  /// disabled.
  Offset flushed_end() const { return is_flushed_ ? flushed_end_ : end(); }
  const Record& at(Offset offset) const { return records_[offset]; }
  /// Returns the records with offsets in [from, to). Empty if `from >= to`.
  std::vector<Record> read(Offset from, Offset to) const;
  Epoch last_epoch() const { return records_.empty() ? 0 : records_.back().epoch; }
  /// Returns the latest epoch in this log that is at most `epoch`, with its end offset. Both are 0
  /// if there is none.
  EpochEnd end_of(Epoch epoch) const;
  /// Returns the last record of `producer`, or null if the log has none.
  const ProducerState* last_of(std::uint64_t producer) const;
  /// Returns true if the record at `offset` is followed by an abort marker of its transaction.
  bool is_aborted(Offset offset) const { return aborted_.contains(offset); }
  /// Returns the last stable offset: the first record of a transaction that has no marker below
  /// `high_watermark`, or else `high_watermark`.
  /// REQUIRES: `high_watermark` decreases between calls only if the log was truncated.
  Offset stable_end(Offset high_watermark);
  /// Returns true if some transaction has records in this log, but no marker yet.
  bool has_open_transaction() const;

  void append(const std::vector<Record>& records);
  /// Discards the records from offset `end` onward.
  void truncate(Offset end);
  /// Blocks until all records appended before the call are durable. Returns immediately if flushing
  /// is disabled.
  void flush();

 private:
  void apply(const LogChange& change);
  void index(Offset offset);

  const bool is_flushed_;
  RecordFile<LogChange> file_;
  std::vector<Record> records_;
  std::map<std::uint64_t, ProducerState> producers_;  // by producer id
  Offset flushed_end_ = 0;                            // <= end()
  // The first offset of each transaction that may be unstable, and the offset of its marker.
  std::map<Offset, std::optional<Offset>> unstable_;
  std::set<Offset> aborted_;
  std::uint64_t truncations_ = 0;
};

}  // namespace ordeal::protocols::kafka
