#pragma once
// Checks the safety of Paxos (Lamport 2001, section 2.2) from outside the servers. The main
// invariant is P2b, "if a proposal with value v is chosen, then every higher-numbered proposal has
// value v"; the acceptor obligations that it depends on are checked too. Every acceptance is kept
// in a shadow record that no crash can affect.

#include <boost/unordered/unordered_flat_set.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/watching.hpp"
#include "protocols/paxos/facts.hpp"
#include "protocols/paxos/paxos.hpp"

namespace ordeal::protocols::paxos {

class PaxosProperties final : public WatchingProperties {
 public:
  /// Watches the servers of `world`. REQUIRES: the servers have not started yet.
  PaxosProperties(sim::World& world, std::size_t accept_quorum);
  void before_healing() override;
  void finish() override;

 private:
  /// After this long without faults, every server must have learned all earlier chosen values.
  static constexpr sim::Duration kCatchUp = std::chrono::seconds(2);

  /// One ballot's proposal for an instance, and the acceptors that accepted it.
  struct Bid {
    Proposal proposal;
    std::vector<sim::NodeId> voters;
  };
  struct Decision {
    std::vector<Bid> bids;
    std::optional<Proposal> chosen;  // the first proposal that a quorum accepted
    std::uint64_t fingerprint = 0;   // from the first server to apply this instance
  };
  /// The promises and acceptances that an acceptor has reported.
  struct Word {
    Ballot promised;
    Ballot voted;
    Instance voted_for = 0;  // highest instance accepted
  };

  void on_began(const Began& fact, sim::Node& node);
  void on_promised(const Promised& fact, sim::Node& node);
  void on_accepting(const Accepting& fact, sim::Node& node);
  void on_proposed(const Proposed& fact, sim::Node& node);
  void on_voted(const Voted& fact, sim::Node& node);
  void on_applied(const Applied& fact, sim::Node& node);

  void choose(Decision& decision, const Bid& bid);
  void check_later_bid(const Proposal& chosen, const Proposal& later);
  Decision& decision_of(Instance instance);
  std::string text(const Ballot& ballot) const;
  std::string text(const Proposal& proposal) const;
  static const Paxos& server(const sim::Node& node) { return *node.program<Paxos>(); }

  const std::size_t accept_quorum_;
  std::size_t one_value_is_chosen_;
  std::size_t chosen_value_stays_;
  std::size_t value_was_asked_for_;
  std::size_t ballots_are_unique_;
  std::size_t promises_are_kept_;
  std::size_t votes_are_remembered_;
  std::size_t chosen_is_applied_;
  std::size_t states_agree_;
  std::size_t all_learn_;
  std::size_t leader_changed_;
  std::size_t proposer_outranked_;
  std::size_t value_taken_over_;
  std::size_t gap_filled_;
  std::size_t command_chosen_twice_;
  std::size_t read_under_lease_;

  boost::unordered_flat_set<std::uint64_t> asked_;  // hashes of the commands received
  std::map<Ballot, sim::NodeId> begun_;
  std::map<sim::NodeId, Word> words_;
  std::vector<Decision> decisions_;  // by instance
  Instance last_chosen_ = 0;
  sim::Time healed_at_;
  Instance chosen_when_healed_ = 0;
};

}  // namespace ordeal::protocols::paxos
