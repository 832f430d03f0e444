#pragma once
// Implements a materialized view, which follows the broker's log or is updated by dual writes.
//
// The index, and the database in event sourcing, store incremental snapshots. After a restart they
// restore these and replay the rest of the log. The cache has no disk. It replays the whole log,
// because it needs each key's version to recognize a late duplicate or a stale fill.

#include <map>

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/data_sync/messages.hpp"
#include "protocols/patterns/data_sync/options.hpp"

namespace ordeal::protocols::data_sync {

/// The rows that were applied since the previous snapshot, and the offset of the next event.
struct Snapshot {
  std::uint64_t offset = 0;
  std::vector<Row> rows;
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (offset, rows))

class View {
 public:
  using Handles = sim::Handles<Read, Put, Fill>;

  View(sim::Node& node, const Options& options);
  void start();
  Found on(const Read& read, sim::NodeId from);
  Ack on(const Put& put, sim::NodeId from);
  void on(const Fill& fill, sim::NodeId from);

  /// Returns the row that a read of `key` gets now, or nullopt for a cache miss.
  std::optional<Row> lookup(const std::string& key) const;

 private:
  struct Entry {
    Version version = 0;
    std::optional<std::int64_t> value;
    // For the cache only
    bool is_valid = false;      // if false, `version` is only a lower bound for fills
    sim::Duration stored_at{};  // on the monotonic clock
    std::uint64_t lease = 0;    // 0 if the entry has changed since the last miss
  };

  void apply(const Row& row, bool checks_version);
  void store(const Row& row, bool is_valid);
  void save(const Snapshot& snapshot);

  sim::Node& node_;
  const Options& options_;
  const bool is_cache_;
  RecordFile<Snapshot> snapshots_;
  std::map<std::string, Entry> entries_;  // reflect the events below `offset_`
  std::uint64_t offset_ = 0;
  std::vector<Row> unsaved_;
  std::uint64_t last_lease_;  // starts at the clock's reading, above those of earlier incarnations
};

}  // namespace ordeal::protocols::data_sync
