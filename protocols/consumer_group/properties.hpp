#pragma once
// What a consumer group promises.
//
//   one-owner-a-partition (always)   a consumer that still works on it was expelled
//   at-most-once (always)            unless offsets are committed after the output
//   at-least-once (eventually)       unless they are committed before it
//   group-catches-up (eventually)    the offsets reach what was there when the faults ended
//   record-repeated, record-skipped, member-expelled, zombie-fenced (sometimes)

#include <map>
#include <utility>
#include <vector>

#include "protocols/common/watching.hpp"
#include "protocols/consumer_group/broker.hpp"
#include "protocols/consumer_group/facts.hpp"

namespace ordeal::protocols::consumer_group {

class GroupProperties final : public WatchingProperties {
 public:
  GroupProperties(sim::World& world, const Options& options);
  void before_mending() override;
  void finish() override;
  bool had_time_to_converge() const override { return world_.now() >= caught_up_by_; }
  /// Counts the records that were processed once, more often, and never.
  std::vector<Finding> findings() const override;

 private:
  using Place = std::pair<std::uint64_t, Offset>;

  void on_owns(const Owns& fact);
  void on_processed(const Processed& fact);
  const std::vector<Broker::Partition>& input() const;
  std::string text(const Place& place) const;

  const Options options_;
  std::size_t one_owner_;
  std::optional<std::size_t> at_most_once_;
  std::optional<std::size_t> at_least_once_;
  std::size_t catches_up_;
  std::size_t repeated_;
  std::size_t skipped_;
  std::size_t expelled_;
  std::size_t fenced_;

  std::map<Member, Assignment> owned_;
  std::map<Member, Generation> expelled_in_;
  std::map<Place, sim::NodeId> processed_by_;  // first
  sim::Time caught_up_by_{};
  std::vector<Offset> ends_when_mended_;
};

}  // namespace ordeal::protocols::consumer_group
