#pragma once
// Stores the writes that a node must hand off to replicas that missed them, apart from the node's
// own data (DeCandia et al. 2007, section 4.6). The file is never compacted.

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "protocols/algorithms/lww_quorum/version.hpp"
#include "protocols/lib/record_file.hpp"

namespace ordeal::protocols::lww_quorum {

/// One record of the file: the new contents of a hint. Empty siblings mean that it was delivered.
struct HintRecord {
  sim::NodeId replica;
  std::string key;
  Siblings siblings;
};
BOOST_DESCRIBE_STRUCT(HintRecord, (), (replica, key, siblings))

class Hints {
 public:
  using Id =
      std::pair<sim::NodeId, std::string>;  ///< the replica that missed writes, and their key

  /// If `is_durable`, recovers the hints from disk and may block. Otherwise uses only memory.
  Hints(sim::Node& node, const Precedence& precedence, bool is_durable);

  const std::map<Id, Siblings>& all() const { return hints_; }
  /// Merges `siblings` into the hint, creating it if needed. Not durable until sync().
  void add(const Id& id, const Siblings& siblings);
  /// Removes the hint. Until sync(), a crash may bring it back.
  void remove(const Id& id);
  /// Blocks until all changes made before the call are durable.
  void sync() {
    if (file_) file_->sync();
  }

 private:
  const Precedence precedence_;
  std::optional<RecordFile<HintRecord>> file_;
  std::map<Id, Siblings> hints_;
};

}  // namespace ordeal::protocols::lww_quorum
