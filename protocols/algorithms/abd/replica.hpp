#pragma once
// Implements one replica of ABD (H. Attiya, A. Bar-Noy, D. Dolev 1995), which provides an atomic
// (linearizable) register for each key. There is no leader and no replicated log, so progress never
// depends on a particular node. Readers and writers drive the protocol (see process.hpp); a replica
// only stores the value with the greatest tag that it has received.
//
// Fault model: fewer than half of the replicas may be down at a time, and a crash loses unsynced
// writes. Messages may be lost, delayed, duplicated or reordered. Clock errors and pauses are
// tolerated.
//
// Not implemented: reconfiguration. Compare-and-set is impossible in a protocol of this kind,
// because it would solve consensus.

#include <map>
#include <string>

#include "protocols/algorithms/abd/messages.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::abd {

/// Each broken variant sets one rule to false. With all true, the protocol is correct ABD.
struct Rules {
  bool read_writes_back = true;   ///< A read writes its value back to a majority before it returns.
  bool write_reads_first = true;  ///< A write picks a tag above all that a majority reports.
  bool quorum_is_majority = true;
  bool newer_is_kept = true;     ///< A replica never replaces its tag with a smaller one.
  bool update_is_synced = true;  ///< An update is durable before it is acknowledged.
};

class Replica {
 public:
  using Handles = sim::Handles<Query, Update>;

  Replica(sim::Node& node, const Rules& rules);

  /// Returns the current tag and value, which may not be durable yet.
  Tagged on(const Query& query, sim::NodeId from);
  /// Stores the update if its tag is greater, and blocks until the register is durable.
  Updated on(const Update& update, sim::NodeId from);

 private:
  sim::Node& node_;
  const Rules rules_;
  RecordFile<Update> file_;
  std::map<std::string, Tagged> registers_;
};

}  // namespace ordeal::protocols::abd
