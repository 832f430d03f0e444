#pragma once
// Persists currentTerm and votedFor (Ongaro and Ousterhout 2014, figure 2).

#include <optional>

#include "protocols/lib/stable_file.hpp"
#include "protocols/raft/messages.hpp"

namespace ordeal::protocols::raft {

struct TermAndVote {
  Term term = 0;
  std::optional<sim::NodeId> voted_for;  ///< empty if no vote was cast in `term`
};
BOOST_DESCRIBE_STRUCT(TermAndVote, (), (term, voted_for))

/// A small file that is rewritten on every change. It fits in one disk sector, so writes are
/// atomic.
class VoteFile {
 public:
  /// Loads the term and vote saved by a previous incarnation, if any.
  explicit VoteFile(sim::Node& node);

  Term term() const { return saved_.term; }
  std::optional<sim::NodeId> voted_for() const { return saved_.voted_for; }

  /// Advances to the later term `term` and clears the vote. Not durable until sync().
  void enter(Term term) { save({term, std::nullopt}); }
  /// Records a vote for `candidate` in the current term. Not durable until sync().
  void vote(sim::NodeId candidate) { save({saved_.term, candidate}); }
  /// Blocks until the term and vote are durable.
  void sync() { file_.sync(); }

 private:
  void save(const TermAndVote& saved);

  StableFile file_;
  TermAndVote saved_;
};

}  // namespace ordeal::protocols::raft
