#pragma once
// Implements Calvin's sequencer, which orders all transactions in a single log before any of them
// executes. Source: A. Thomson et al., "Calvin: Fast Distributed Transactions for Partitioned
// Database Systems", 2012.
//
// In the paper, the sequencers replicate the log by consensus. This implementation has a single
// sequencer, which relies on its disk to survive crashes.

#include <map>
#include <optional>
#include <vector>

#include "protocols/lib/record_file.hpp"
#include "protocols/systems/calvin/messages.hpp"
#include "protocols/systems/calvin/options.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::calvin {

class Sequencer {
 public:
  using Handles = sim::Handles<Submit, Fetch>;

  /// Recovers the log from disk.
  Sequencer(sim::Node& node, const Options& options);
  void start();

  /// Appends the transaction unless it is a duplicate, and returns its position once it is durable.
  /// Returns nullopt if the session has already submitted a later transaction.
  std::optional<Ordered> on(const Submit& request, sim::NodeId from);
  Batch on(const Fetch& request, sim::NodeId from);

  /// Returns the highest durable log index. Used by property checks.
  Index durable() const { return durable_; }

 private:
  struct LastSubmission {
    std::uint64_t serial = 0;
    Index index = 0;
  };

  void add_entry(const Entry& entry);

  sim::Node& node_;
  const Options options_;
  RecordFile<Entry> log_;
  std::vector<Entry> entries_;                                // log index i is at `entries_[i - 1]`
  std::map<std::uint64_t, LastSubmission> last_submissions_;  // latest transaction of each session
  Index durable_ = 0;
  sim::Condition durable_advanced_;  // signaled when more entries are durable
};

}  // namespace ordeal::protocols::calvin
