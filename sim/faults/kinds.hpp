// Declares all kinds of fault: a function that creates one, and the FaultSpec of the kind.

#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

// Faults that cut links

/// The maximum number of groups of a partition. One side of a LinkSet is for unlisted nodes.
inline constexpr std::size_t kPartitionGroupsMax = LinkSet::kSidesMax - 1;

/// Drops the messages between `groups` of nodes or clients, in both directions. Unlisted ones keep
/// all their links, so clients can reach every group unless they are listed.
/// REQUIRES: there are 2 to kPartitionGroupsMax groups, and they are disjoint.
FaultPointer partition_fault(NodeGroups groups);
FaultSpec partition_spec();

/// Cuts the target nodes off from all other nodes, including each other, in both directions.
/// Clients can still reach them, which is what makes a deposed leader dangerous.
FaultPointer isolate_fault(Target target);
FaultSpec isolate_spec();

/// An asymmetric partition: drops the messages from the nodes or clients `from` to those in `to`,
/// while messages in the opposite direction still arrive.
/// REQUIRES: no name is in both lists.
FaultPointer one_way_fault(std::vector<std::string> from, std::vector<std::string> to);
FaultSpec one_way_spec();

/// A partition in which every node can reach a majority but no two nodes reach the same one
/// (Jepsen's majorities-ring, Kingsbury 2013). It exposes protocols that assume all nodes see the
/// same majority. `order` lists the nodes around a ring, and each keeps only the links to its
/// nearest neighbors. With three nodes, the link between the first and the last is cut.
/// REQUIRES: at least three nodes.
FaultPointer ring_fault(std::vector<std::string> order);
FaultSpec ring_spec();

// Faults that degrade links

/// Adds latency. The decision `<message>/<fault>/delay` gives each message's extra delay.
FaultPointer slow_fault(Distribution extra_delay, Links links);
FaultSpec slow_spec();

/// Drops some messages, selected by the decision `<message>/<fault>/lost`. A lost message appears
/// in the trace as a `drop` event; the sender is not notified.
FaultPointer loss_fault(Probability share, Links links);
FaultSpec loss_spec();

/// Delivers some messages twice, selected by the decision `<message>/<fault>/duplicated`. The copy
/// has its own delay.
FaultPointer duplicate_fault(Probability share, Links links);
FaultSpec duplicate_spec();

/// Reorders messages by delaying a fraction of them. The decision `<message>/<fault>/reordered`
/// selects the messages, and `<message>/<fault>/held` gives the delay.
FaultPointer reorder_fault(Probability share, Distribution by, Links links);
FaultSpec reorder_spec();

/// Limits bandwidth. Each sender has a single queue for all throttled links, so a heartbeat can
/// wait behind a snapshot sent to another node. A message's size is its encoded size plus 40 bytes
/// of headers. A message is dropped if more than one second of data is queued ahead of it.
/// REQUIRES: bytes_per_second > 0.
FaultPointer throttle_fault(std::uint64_t bytes_per_second, Links links);
FaultSpec throttle_spec();

/// Flips one bit in some messages. The decision `<message>/<fault>/corrupted` selects whether a
/// message is corrupted, and `<message>/<fault>/bit` selects the bit. With a checksum the message
/// is dropped; without one it is delivered corrupted. See J. Stone and C. Partridge, "When the CRC
/// and TCP Checksum Disagree", 2000.
FaultPointer corrupt_fault(Corruption corruption, Links links);
FaultSpec corrupt_spec();

// Faults that stop messages of one type at the receiving end of their link

/// Selects the messages that a `hold` or `drop` fault affects.
struct MessageTarget {
  std::string type;            ///< A message type such as "Prepare", or "all".
  std::optional<Target> from;  ///< The sender, which may be a client; empty matches any.
  std::optional<Target> to;
  /// Affects only the nth match, counted in arrival order from the start of the fault; 0 affects
  /// all.
  std::uint64_t nth = 0;
};

/// Holds matching messages until the fault ends or they are released individually (see
/// Network::release_held()).
FaultPointer hold_fault(MessageTarget selector);
FaultSpec hold_spec();

/// Drops matching messages. Messages that are already being held count first towards `nth`.
FaultPointer drop_fault(MessageTarget selector);
FaultSpec drop_spec();

// Faults of nodes

/// Options for the period after a crash.
struct CrashOptions {
  /// Only the process died, so its host refuses calls instead of letting them time out.
  bool refuses_calls = false;
  /// The version to restart as (see World::add_version()); empty keeps the current one.
  std::string version = {};
};

/// Simulates a power failure. Memory is lost, and unsynced writes are handled according to `rule`.
/// Healing the fault restarts the nodes from the data left on their disks. Skips nodes that are
/// already without power, unless a new version is to be installed.
FaultPointer crash_fault(Target target, UnsyncedWrites rule = UnsyncedWrites::random,
                         CrashOptions options = {});
FaultSpec crash_spec();

/// `kill` (SIGKILL) and `shutdown` (see World::shut_down()) stop a node's program while its machine
/// keeps running. Unsynced writes stay in the page cache, where a later power cut can still lose
/// them. Connections are closed, and new ones are refused. Healing the fault restarts the nodes.
FaultSpec kill_spec();
FaultSpec shutdown_spec();

/// Suspends nodes without their knowledge, unless they are already down or paused. It models a
/// garbage collection pause, during which clocks keep running, or a virtual machine migration,
/// during which they may stop. Messages that arrive meanwhile are handled after the pause. Overdue
/// timers may fire before those messages; in that case ZooKeeper 3.8.0, for example, expires
/// sessions whose heartbeats are still in its socket buffers. With `stagger`, each TCP connection
/// stays silent for up to that much longer; see Transport::stagger().
FaultPointer pause_fault(Target target, ClocksInPause clocks = ClocksInPause::run,
                         ResumeOrder resume_order = ResumeOrder::in_order, Duration stagger = {});
FaultSpec pause_spec();

/// See operate.hpp.
FaultSpec operate_spec();

/// Simulates CPU starvation, unless the node is already slow. Each event on the node (a message, a
/// timer, a sync completion) takes a processing time given by the decision `<fault>/<node>/<k>`,
/// and other events queue behind it. Unlike a slow link, this barely delays an idle node but builds
/// a growing backlog under load.
FaultPointer slow_node_fault(Target target, Distribution processing_time);
FaultSpec slow_node_spec();

/// `slow_work` multiplies the duration of a node's modeled work (see Node::work()), as a cold cache
/// or a bad query plan does. Unlike `slow_node`, it leaves the handling of messages fast, so the
/// node's own queue limits, priorities and load shedding stay effective.
FaultSpec slow_work_spec();

/// Applies a drift, which makes both clocks of a node run fast or slow, a step, which makes its
/// wall clock jump as if the time had been set, or both. Concurrent drifts on a node add up,
/// clamped to Clock::kDriftMaxPpm, and ending a fault removes only its own contribution. A step is
/// permanent: ending the fault does not undo it.
/// REQUIRES: |drift_ppm| <= Clock::kDriftMaxPpm, and `drift_ppm` or `step` is nonzero.
FaultPointer clock_fault(Target target, std::int64_t drift_ppm, Duration step);
FaultSpec clock_spec();

/// `byzantine` makes a node deviate from its protocol; see byzantine.hpp.
FaultSpec byzantine_spec();

// Faults of disks

/// Makes syncs stall, or fail as on a full or broken disk, until the fault ends. A node whose
/// Disk::sync() fails crashes, and is restarted when the fault ends.
FaultPointer disk_fault(Target target, SyncFault sync_fault);
FaultSpec stall_spec();
FaultSpec write_error_spec();
FaultSpec disk_full_spec();

/// Permanently flips one bit of durable data on a node's disk (silent corruption). The node cannot
/// notice until it reads the file again. If `file` is empty, the decision `<fault>/file` picks one
/// of the files that contain durable data. The decision `<fault>/bit` picks the bit.
FaultPointer bit_flip_fault(Target target, std::string file = "");
FaultSpec bit_flip_spec();

}  // namespace ordeal::sim
