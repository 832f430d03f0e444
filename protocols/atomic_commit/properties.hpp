#pragma once
// What makes an atomic commitment protocol (P. Bernstein, V. Hadzilacos, N. Goodman 1987, section
// 7.3), watched from outside all machines: everybody comes to the same end, nobody changes it,
// nobody commits without every yes, and everybody comes to an end. And who was blocked meanwhile.

#include <boost/container/flat_map.hpp>
#include <boost/container/flat_set.hpp>
#include <boost/container/small_vector.hpp>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/atomic_commit/facts.hpp"
#include "protocols/common/room.hpp"
#include "protocols/common/watching.hpp"

namespace ordeal::protocols::atomic_commit {

/// "c1/1.3": the third transaction of process 1, on c1.
std::string transaction_name(const sim::World& world, const TransactionId& transaction);

class CommitProperties final : public WatchingProperties {
 public:
  /// Watches the machines of `world`, from before they start.
  explicit CommitProperties(sim::World& world);
  void before_mending() override { mended_ = world_.now(); }
  void finish() override;
  /// Lists the longest doubts: the participant, the keys that it kept locked, and how many
  /// transactions it turned away meanwhile.
  std::vector<Finding> findings() const override;

 private:
  /// A shorter doubt is the protocol at work.
  static constexpr sim::Duration kLong = std::chrono::milliseconds(200);
  /// An end is claimed only of a run that had so long after its faults.
  static constexpr sim::Duration kSettling = std::chrono::seconds(2);
  static constexpr std::size_t kTold = 6;  ///< doubts that are told

  static constexpr std::size_t kFew = 4;  ///< machines of one transaction, as a rule
  template <class Known>
  using ByNode = boost::container::small_flat_map<sim::NodeId, Known, kFew>;

  struct Doubt {
    sim::Time since;
    std::optional<sim::Time> until;
    std::vector<std::string> keys;
    std::set<TransactionId> turned_away;
  };
  /// One transaction, as a record that no machine can lose.
  struct Shadow {
    TransactionId transaction;
    std::vector<sim::NodeId> participants;
    boost::container::small_flat_set<sim::NodeId, kFew> yes;
    ByNode<bool> ends;  // what each came to first, the coordinator too
    ByNode<Doubt> doubts;
    std::set<sim::NodeId> leaders;  // who have taken over
  };

  Shadow& shadow_of(const TransactionId& transaction);
  void on_end(const TransactionId& transaction, bool commit, const sim::Node& node);

  std::size_t agreement_;
  std::size_t no_reversal_;
  std::size_t commit_needs_every_yes_;
  std::size_t everybody_comes_to_an_end_;
  std::size_t committed_over_many_;
  std::size_t commit_was_found_;
  std::size_t abort_was_found_;
  std::size_t several_took_over_;
  std::size_t somebody_was_blocked_;
  std::deque<Shadow> shadows_;         // in the order in which the transactions began
  ByTransaction<std::size_t> places_;  // in shadows_
  sim::Time mended_{};
};

}  // namespace ordeal::protocols::atomic_commit
