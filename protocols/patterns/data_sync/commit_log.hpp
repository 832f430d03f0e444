#pragma once
// Implements the write-ahead log of the database and of the broker. A write's idempotency key is in
// the same record as its change, so a crash keeps both or neither.

#include <map>

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/data_sync/messages.hpp"
#include "protocols/patterns/data_sync/options.hpp"

namespace ordeal::protocols::data_sync {

class CommitLog {
 public:
  /// Recovers the log. All recovered records count as flushed.
  CommitLog(sim::Node& node, const Rules& rules);

  /// Appends `record` without syncing it, and returns the position that it is given.
  std::uint64_t append(Logged record);
  /// Blocks until all records appended before the call are durable.
  void flush();

  const std::vector<Logged>& records() const { return records_; }
  /// Returns the position of the last record that is known to be durable.
  std::uint64_t flushed() const { return flushed_; }
  /// Returns the result of an earlier attempt at this write, which may not be durable yet.
  std::optional<Written> result_of(const WriteId& id) const;

 private:
  void remember(Logged record);

  sim::Node& node_;
  const bool deduplicates_;
  RecordFile<Logged> file_;
  std::vector<Logged> records_;
  std::map<WriteId, Written> results_;
  std::uint64_t flushed_ = 0;
};

}  // namespace ordeal::protocols::data_sync
