#pragma once
// Implements a node's full replica of the data. Client updates spread in two ways (A. Demers et
// al., "Epidemic Algorithms for Replicated Database Maintenance", 1987). Rumor mongering is fast,
// but a rumor may die out before it reaches every node. Anti-entropy, in which two nodes reconcile
// their entire state, is slow but reliable.

#include <map>
#include <vector>

#include "protocols/algorithms/gossip/events.hpp"
#include "protocols/algorithms/gossip/members.hpp"
#include "protocols/algorithms/gossip/messages.hpp"
#include "protocols/lib/record_file.hpp"

namespace ordeal::protocols::gossip {

class Replica {
 public:
  /// Recovers this node's own updates from disk. Updates made elsewhere are received again by
  /// gossip.
  Replica(sim::Node& node, const Options& options, const Members& members);
  /// Spawns the rumor-mongering and anti-entropy fibers, if enabled.
  void start();

  Updated on(const Update& update, sim::NodeId from);
  Shown on(const Read& read, sim::NodeId from);
  Heard on(const Rumour& rumour, sim::NodeId from);
  Contents on(const Compare& request, sim::NodeId from);
  void on(const Contents& theirs, sim::NodeId from);

  const Store& store() const { return store_; }
  DataType type() const { return options_.type; }
  /// Returns the client-visible form of `value`.
  static Shown visible_value(const Value& value, DataType type);

 private:
  /// A hot rumor: an update that this node is still spreading.
  struct HotRumor {
    Delta delta;
    std::uint64_t known = 0;  ///< recipients that already had it
  };

  Value make_delta(const Update& update, const Dot& dot);
  void gossip_loop();
  void gossip_to(sim::NodeId other);
  void begin_gossip(const Delta& delta);
  void anti_entropy_loop();
  void compare(sim::NodeId other);
  Contents contents();
  void merge_contents(const Contents& theirs, sim::NodeId from);

  sim::Node& node_;
  const Options options_;
  const Members& members_;
  RecordFile<Record> file_;

  // State recovered from disk after a crash
  Store store_;
  std::uint64_t update_count_ = 0;                   // number of updates made at this node
  std::map<std::uint64_t, std::uint64_t> requests_;  // last serial applied per process

  // Volatile state
  std::vector<HotRumor> hot_rumors_;
};

}  // namespace ordeal::protocols::gossip
