#pragma once
// Stores one partition: all versions of its keys, and the results of its transactions. Execution
// never waits for the disk, because the sequencers' log can reproduce everything. Checkpoints only
// shorten the replay after a crash (Thomson et al. 2012, section 5).

#include <map>
#include <string>
#include <vector>

#include "protocols/lib/record_file.hpp"
#include "protocols/systems/calvin/messages.hpp"
#include "protocols/systems/calvin/options.hpp"

namespace ordeal::protocols::calvin {

/// The effects of one transaction on the partition.
struct Change {
  Executed result;
  Values writes;
};
BOOST_DESCRIBE_STRUCT(Change, (), (result, writes))

/// An incremental checkpoint: the changes after the previous checkpoint, up to position `through`.
struct Checkpoint {
  Index through = 0;
  std::map<Index, Change> changes;
};
BOOST_DESCRIBE_STRUCT(Checkpoint, (), (through, changes))

class Storage {
 public:
  /// Restores the checkpoints on the disk of `node`.
  Storage(sim::Node& node, const Rules& rules);

  /// Records the effects of the transaction at `index`.
  void apply(Index index, Change change);
  /// Returns the value of `key` after the transaction at `position`.
  Value value_at(const std::string& key, Index position) const;
  /// Returns the result of the transaction at `index`, or null if there is none yet.
  const Executed* result_of(Index index) const;
  /// Returns the current values of all keys that are set.
  Values current() const;

  /// Writes a checkpoint, and syncs it in the background.
  /// REQUIRES: all transactions up to `through` have finished.
  void checkpoint(Index through);
  Index checkpointed() const { return checkpointed_; }

 private:
  sim::Node& node_;
  const Rules rules_;
  RecordFile<Checkpoint> file_;
  Index checkpointed_ = 0;
  std::map<Index, Change> changes_;
  std::map<std::string, std::vector<Index>> versions_;  // the changes that wrote a key, in order
};

}  // namespace ordeal::protocols::calvin
