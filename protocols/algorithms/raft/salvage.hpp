#pragma once
// Sets aside a server's damaged files and keeps their intact entries for the repair (repair.cpp).

#include <map>
#include <optional>

#include "protocols/algorithms/raft/vote_file.hpp"
#include "protocols/lib/replicated_log.hpp"

namespace ordeal::protocols::raft {

/// A set of log entries by position. It may have gaps, and entries of abandoned branches of the
/// log.
class Salvage {
 public:
  /// An entry, and the position of the entry before it.
  struct Link {
    Position previous;
    Entry entry;
  };

  /// If `can_repair` and the log or the snapshot is damaged: durably raises `vote.lost_end()`, and
  /// renames the log, and the snapshot if it is damaged, to NAME.damaged.N. Then loads the intact
  /// entries of all such files. May block.
  Salvage(sim::Node& node, const rsm::CommandCodec& codec, VoteFile& vote, bool can_repair);

  /// Returns null if the entry is not in the set.
  const Link* find(const Position& position) const;
  void add(const Link& link) {
    links_.try_emplace({link.entry.term, link.previous.index + 1}, link);
  }
  /// Follows the entries back from `end`. Returns the first position that is not in the set, or
  /// that is at or before the index `known`.
  Position first_missing(Position end, LogIndex known) const;
  /// Empties the set and deletes the renamed files. Blocks until that is durable.
  void discard();

 private:
  void set_aside_damage(VoteFile& vote);

  sim::Node& node_;
  const rsm::CommandCodec& codec_;
  std::map<Position, Link> links_;
};

}  // namespace ordeal::protocols::raft
