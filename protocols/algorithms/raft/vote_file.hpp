#pragma once
// Persists currentTerm and votedFor (Ongaro and Ousterhout 2014, figure 2).

#include <limits>
#include <optional>

#include "protocols/algorithms/raft/messages.hpp"
#include "protocols/lib/frames.hpp"
#include "protocols/lib/stable_file.hpp"

namespace ordeal::protocols::raft {

/// The index of VoteFile::lost_end() if only the term of the lost entries is bounded.
inline constexpr LogIndex kUnknownIndex = std::numeric_limits<LogIndex>::max();

struct TermAndVote {
  Term term = 0;
  std::optional<sim::NodeId> voted_for;  ///< empty if no vote was cast in `term`
  std::optional<Position> lost_end;      ///< see VoteFile::lost_end()
};
BOOST_DESCRIBE_STRUCT(TermAndVote, (), (term, voted_for, lost_end))

/// A small file that is rewritten on every change. It fits in one disk sector, so writes are
/// atomic. No other server can restore it, so it holds two checksummed copies.
class VoteFile {
 public:
  /// Loads the term and vote saved by a previous incarnation, if any. Blocks while it repairs a
  /// damaged copy, and stops the node if both are damaged.
  explicit VoteFile(sim::Node& node);

  Term term() const { return saved_.term; }
  std::optional<sim::NodeId> voted_for() const { return saved_.voted_for; }
  /// During a repair, returns an upper bound on the last position of the log before the damage.
  std::optional<Position> lost_end() const { return saved_.lost_end; }

  /// Advances to the later term `term` and clears the vote. Not durable until sync().
  void enter(Term term) { save({term, std::nullopt, saved_.lost_end}); }
  /// Records a vote for `candidate` in the current term. Not durable until sync().
  void vote(sim::NodeId candidate) { save({saved_.term, candidate, saved_.lost_end}); }
  /// Not durable until sync().
  void set_lost_end(std::optional<Position> end) { save({saved_.term, saved_.voted_for, end}); }
  /// Blocks until the term and vote are durable.
  void sync() { file_.sync(); }

 private:
  void save(const TermAndVote& saved);

  StableFile file_;
  FrameCodec codec_;
  TermAndVote saved_;
};

}  // namespace ordeal::protocols::raft
