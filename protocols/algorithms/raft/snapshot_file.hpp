#pragma once
// Stores a server's latest snapshot (Ongaro and Ousterhout 2014, section 7).

#include <memory>
#include <string>
#include <vector>

#include "protocols/algorithms/raft/messages.hpp"
#include "protocols/lib/frames.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::raft {

/// The state that results from applying the log prefix `covers`. It replaces those entries.
struct Snapshot {
  Prefix covers;
  std::vector<sim::NodeId> members;  // configuration at the last covered entry
  std::string machine;               // from rsm::StateMachine::snapshot()

  /// Serializes the snapshot.
  std::string bytes() const;
  /// Deserializes a snapshot. REQUIRES: `bytes` was produced by bytes().
  static Snapshot of(const std::string& bytes);
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (covers, members, machine))

/// The snapshot on disk. It is replaced atomically, and never by an older snapshot.
class SnapshotFile {
 public:
  static constexpr const char* kName = "snapshot";

  /// Loads the snapshot saved by a previous incarnation, if any. Stops the node if it is damaged.
  explicit SnapshotFile(sim::Node& node);

  /// Returns the prefix that the latest durable snapshot covers. Empty if there is no snapshot.
  const Prefix& covers() const { return covers_; }
  /// Returns the serialized snapshot, or null if there is none. A later save() does not modify the
  /// returned bytes.
  std::shared_ptr<const std::string> bytes() const { return bytes_; }

  /// Blocks until `snapshot`, or a newer snapshot, is durable.
  void save(const Snapshot& snapshot);

 private:
  sim::Disk& disk_;
  FrameCodec codec_;
  sim::Mutex saving_;
  Prefix covers_;
  std::shared_ptr<const std::string> bytes_;
};

}  // namespace ordeal::protocols::raft
