#pragma once
// Implements the source of truth of all designs except event sourcing. A transaction locks its row,
// takes an outbox id, flushes its log record, waits for the standby, and then becomes visible.
//
// The relay reads a feed of changes. The outbox table is ordered by ids, which transactions take
// before they commit. A replication slot follows the log, which is in commit order.

#include <set>

#include "protocols/patterns/data_sync/commit_log.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::data_sync {

class Database {
 public:
  using Handles = sim::Handles<Write, Read, Poll, Confirm>;

  Database(sim::Node& node, const Options& options);
  void start();
  Written on(const Write& write, sim::NodeId from);
  Found on(const Read& read, sim::NodeId from) const;
  Changes on(const Poll& poll, sim::NodeId from);
  Ack on(const Confirm& confirm, sim::NodeId from);

 private:
  struct FeedEntry {
    Row row;
    std::uint64_t position = 0;
  };

  Written commit(const Write& write);
  Row row_of(const std::string& key) const;
  void add_to_feed(const Logged& record);
  void remove_from_feed(const Confirm& confirm);
  Changes read_feed() const;

  sim::Node& node_;
  const Options& options_;

  // Durable state
  CommitLog log_;
  RecordFile<Confirm> confirmations_;

  // Derived from the durable state
  std::map<std::string, Row> rows_;          // visible; a deleted row keeps its version
  std::map<std::uint64_t, FeedEntry> feed_;  // not confirmed; by outbox id or log position
  std::uint64_t cursor_ = 0;                 // the feed is read above this id
  std::uint64_t last_outbox_id_ = 0;

  // Volatile state
  std::set<std::string> locked_;
  sim::Condition changed_{node_};
};

}  // namespace ordeal::protocols::data_sync
