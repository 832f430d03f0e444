#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/sessions/session_sources.hpp"

namespace ordeal::checkers {

// A read or a write of one register by one process; a cas is a read followed by a write.
struct SessionNode {
  OperationId id = 0;
  std::uint32_t session = 0;
  std::uint32_t place = 0;  // in its session
  std::uint32_t key = 0;
  bool is_write = false;
  NodeId writer = kNoNode;  // of a read: its source; kNoNode for the initial value
};

// A register history, or a part of it, by process and with one source for every read. It holds ok
// writes, ok reads with a known source, and the operations in doubt that were observed (each is the
// last of its process). A write that was not observed explains nothing and may be left out.
class SessionTable {
 public:
  // Requires: the ids ascend, every source is a member, and both arguments outlive the table.
  SessionTable(const History& history, std::span<const SessionMember> members);

  const History& history() const { return history_; }
  std::span<const SessionMember> members() const { return members_; }
  // Whether the member at this position is ok or was observed.
  bool has_happened(std::uint32_t position) const { return observer_[position] != kNoNode; }
  // The first operation that happened and read what nobody wrote; kNoNode if there is none.
  OperationId unwritten() const { return unwritten_; }
  // Adds, for each operation in doubt, the chain of reads that proves that it happened.
  void add_observers(std::vector<OperationId>& operations) const;

  // The nodes are numbered by session, each in process order.
  NodeId size() const { return begins_.back(); }
  const SessionNode& node(NodeId id) const { return nodes_[id]; }
  NodeId begin(std::uint32_t session) const { return begins_[session]; }
  std::uint32_t session_count() const { return static_cast<std::uint32_t>(begins_.size() - 1); }
  // The writes of each key, ascending.
  const std::vector<std::vector<NodeId>>& writes_by_key() const { return writes_by_key_; }
  // The edges of process order, and from sources to the reads of all sessions, or of only one.
  std::vector<Edge> edges(std::uint32_t only_reader = kNoNode) const;

  // A node in a sentence: "The read by c1, which returned 1," where it begins, "the read by c1,
  // which returned 1," inside of it, and "the read by c1, which returned 1." where it ends.
  std::string opening(NodeId id) const;
  std::string inside(NodeId id) const;
  std::string ending(NodeId id) const;

 private:
  void find_what_happened();
  void build_nodes();
  std::string result(NodeId id, const char* comma) const;

  const History& history_;
  std::span<const SessionMember> members_;
  std::vector<std::uint32_t> observer_;  // by position: a reader of it, or itself if it is ok
  OperationId unwritten_ = kNoNode;
  std::vector<SessionNode> nodes_;
  std::vector<NodeId> begins_ = {0};  // of each session; one more at the end
  std::vector<std::vector<NodeId>> writes_by_key_;
};

}  // namespace ordeal::checkers
