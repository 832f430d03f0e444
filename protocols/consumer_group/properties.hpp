#pragma once
// Checks the guarantees of a consumer group.
//
// - `one-owner-per-partition` (always): a partition has at most one owner, not counting expelled
//   consumers that still work on it.
// - `at-most-once` (always): no record is processed twice. Not checked if offsets are committed
//   after the output.
// - `at-least-once` (eventually): no record is skipped. Not checked if offsets are committed before
//   the output.
// - `group-catches-up` (eventually): the committed offsets cover all records that existed when the
//   faults ended.
// - `record-repeated`, `record-skipped`, `member-expelled`, `zombie-fenced` (sometimes): record
//   whether a run reached these situations.

#include <map>
#include <utility>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "protocols/consumer_group/broker.hpp"
#include "protocols/consumer_group/events.hpp"

namespace ordeal::protocols::consumer_group {

class GroupProperties final : public WorldProperties {
 public:
  GroupProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void finish() override;
  bool had_time_to_converge() const override { return world_.now() >= caught_up_by_; }
  /// Reports how many records were processed, repeated and skipped.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  using RecordId = std::pair<std::uint64_t, Offset>;

  void on_ownership_changed(const OwnershipChanged& event);
  void on_processed(const Processed& event);
  const std::vector<Broker::Partition>& input() const;
  std::string text(const RecordId& id) const;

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
  std::map<RecordId, sim::NodeId> processed_by_;  // first consumer to process each record
  sim::Time caught_up_by_{};
  std::vector<Offset> ends_when_healed_;
};

}  // namespace ordeal::protocols::consumer_group
