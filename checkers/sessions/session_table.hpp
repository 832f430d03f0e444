#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/history/occurrence.hpp"
#include "checkers/sessions/session_sources.hpp"

namespace ordeal::checkers {

/// A read or write of one register by one process. A cas is represented as a read node followed by
/// a write node.
struct SessionNode {
  OperationId id = 0;
  std::uint32_t session = 0;
  std::uint32_t position = 0;  ///< index within the session
  std::uint32_t key = 0;
  bool is_write = false;
  NodeId writer = kNoNode;  ///< for a read, its source; `kNoNode` for the initial value
};

/// A register history or sub-history, grouped by process, with exactly one source for every read.
///
/// The table holds ok writes, ok reads with a known source, and indeterminate (info) operations
/// that were observed; each of the latter is the last operation of its process. An indeterminate
/// write that was not observed explains no read and can be omitted.
class SessionTable {
 public:
  /// REQUIRES: `members` is sorted by id, every source is itself a member, and both arguments
  /// outlive the table. Unless `describes_nodes` is set, the descriptions below are empty, which
  /// saves time if the reasons of a violation will not be read.
  SessionTable(const History& history, std::span<const SessionMember> members,
               bool describes_nodes = true);

  const History& history() const { return history_; }
  std::span<const SessionMember> members() const { return members_; }
  /// Returns true if the member at `position` is known to have taken effect: it is ok or was
  /// observed.
  bool has_happened(std::uint32_t position) const { return observer_[position] != kNoNode; }
  /// Returns the first operation that took effect and read a value that was never written, or
  /// `kNoNode` if there is none.
  OperationId unwritten() const { return unwritten_; }
  /// Appends, for each indeterminate operation in `operations`, the chain of reads that proves that
  /// it took effect.
  void add_observers(std::vector<OperationId>& operations) const;

  /// Returns the number of nodes. Nodes are numbered session by session, in process order.
  NodeId size() const { return begins_.back(); }
  const SessionNode& node(NodeId id) const { return nodes_[id]; }
  /// Returns the first node of `session`, or `size()` if `session` equals `session_count()`.
  NodeId begin(std::uint32_t session) const { return begins_[session]; }
  std::uint32_t session_count() const { return static_cast<std::uint32_t>(begins_.size() - 1); }
  /// Returns the write nodes of each key, in ascending order.
  const std::vector<std::vector<NodeId>>& writes_by_key() const { return writes_by_key_; }
  /// Returns the process-order edges and the wr edges. If `only_reader` is given, includes only the
  /// wr edges into that session.
  std::vector<Edge> edges(std::uint32_t only_reader = kNoNode) const;

  /// These describe a node for use at the start, in the middle or at the end of a sentence:
  ///   opening: "The read by c1, which returned 1,"
  ///   inside:  "the read by c1, which returned 1,"
  ///   ending:  "the read by c1, which returned 1."
  Sentence opening(NodeId id) const;
  Sentence inside(NodeId id) const;
  Sentence ending(NodeId id) const;

 private:
  void find_observers();
  void build_nodes();
  std::string result(NodeId id, const char* comma) const;

  const History& history_;
  std::span<const SessionMember> members_;
  bool describes_nodes_;
  // By position: a member that read from this member, or the member itself if it is ok.
  std::vector<std::uint32_t> observer_;
  OperationId unwritten_ = kNoNode;
  std::vector<SessionNode> nodes_;
  std::vector<NodeId> begins_ = {0};  // first node of each session, then the node count
  std::vector<std::vector<NodeId>> writes_by_key_;
};

}  // namespace ordeal::checkers
