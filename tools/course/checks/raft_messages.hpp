#pragma once
// Checks Raft's safety rules on the messages of external programs, which need not report any state.
// It reads `RequestVote` and `AppendEntries`, their responses, and the fields that figure 2 of the
// Raft paper names, in any case and with or without underscores. A rule whose fields are absent is
// not checked.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "tools/core/support/json.hpp"

namespace ordeal::tools {

class RaftMessages {
 public:
  enum class Rule : std::uint8_t {
    one_vote,
    one_leader,
    majority_voted,
    log_matching,
    leader_completeness,
    majority_stores
  };
  /// Receives each check of a rule. `describe` may be called only if the rule does not hold.
  using Verdict =
      std::function<void(Rule, bool holds, const std::function<std::string()>& describe)>;

  /// `size` is the number of servers.
  RaftMessages(std::size_t size, Verdict verdict) : size_(size), verdict_(std::move(verdict)) {}

  /// Checks a message that `node` sends. Returns the role and term that it reveals, if any.
  std::optional<std::pair<const char*, std::uint64_t>> on_sent(const std::string& node,
                                                               const std::string& to,
                                                               const Json& body);
  void on_delivered(const std::string& node, const std::string& from, const Json& body);

 private:
  using Term = std::uint64_t;
  using Index = std::uint64_t;
  struct Leadership {
    std::string leader;
    std::map<Index, Term> log;  // as far as its messages show
    /// For each follower, the last entry of this term that it has received and not rejected.
    std::map<std::string, Index> received;
  };
  struct Request {
    Term term = 0;
    bool is_vote = false;
    std::optional<Index> received_before = {};  // the value that a rejection restores
  };

  void on_response(const std::string& node, const std::string& to, const Request& request,
                   const Json& body);
  void on_vote(const std::string& voter, const std::string& candidate, Term term);
  void on_leads(const std::string& node, Term term);
  void on_entries(Term term, const Json& body);
  void on_entry(Term term, Index index, Term entry_term);
  void on_commit(Term term, Index commit);

  const std::size_t size_;
  const Verdict verdict_;
  /// The latest delivered request, by receiver, sender and msg_id, until it is answered.
  std::map<std::tuple<std::string, std::string, std::int64_t>, Request> requests_;
  std::map<std::pair<Term, std::string>, std::string> votes_;  // candidate, by term and voter
  /// The nodes that did not refuse their vote, by term and candidate.
  std::map<std::pair<Term, std::string>, std::set<std::string>> voters_;
  bool are_votes_visible_ = false;
  std::map<Term, Leadership> leaderships_;
  std::map<std::string, Index> longest_;  // the last index that each node has sent or received
  std::map<std::pair<Index, Term>, Term> preceding_;  // the term of the entry before
  std::map<Index, std::pair<Term, Term>> committed_;  // the terms of the entry and of its commit
  Index commit_ = 0;
};

}  // namespace ordeal::tools
