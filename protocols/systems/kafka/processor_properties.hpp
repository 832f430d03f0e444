#pragma once
// Checks the guarantees of a consumer group. A record counts as processed once its copy in the
// output partition is committed, and so is its transaction, if it has one.
//
// - `one-owner-per-partition` (always): a partition has at most one owner, not counting expelled
//   consumers that still work on it.
// - `at-most-once` (always): no record is processed twice. Not checked if offsets are committed
//   after the output.
// - `at-least-once` (eventually): no record is skipped. Not checked if offsets are committed before
//   the output.
// - `group-catches-up` (eventually): the committed offsets cover all records that existed when the
//   faults ended, or are still advancing.
// - `record-repeated`, `record-skipped`, `member-expelled`, `zombie-fenced` (sometimes): record
//   whether a run reached these situations.

#include <map>
#include <utility>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/kafka/events.hpp"
#include "protocols/systems/kafka/processor.hpp"

namespace ordeal::protocols::kafka {

class ProcessorProperties final : public WorldProperties {
 public:
  ProcessorProperties(sim::World& world, const ProcessorOptions& options);
  void before_healing() override;
  void before_final_reads() override { has_final_reads_ = true; }
  void check_liveness() override;
  void finish() override;
  /// Returns true if a client has read the complete output, or the group has stalled.
  bool had_time_to_converge() const override;
  /// Reports how many records were processed, repeated and skipped.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  using RecordId = std::pair<Partition, Offset>;
  struct Input {
    std::vector<std::int64_t> values;  ///< indexed by offset
    Offset committed = 0;              ///< the group's highest committed offset
    Offset end_when_healed = 0;
  };

  void on_ownership_changed(const OwnershipChanged& event);
  void on_record(Partition partition, Offset offset, const Record& record);
  void take_effect(Partition partition, const Record& record);
  bool has_stalled() const;
  bool is_output_open() const;
  std::string record_text(const RecordId& id) const;

  const ProcessorOptions options_;
  bool has_final_reads_ = false;
  const std::size_t one_owner_ = declare("one-owner-per-partition", PropertyKind::always);
  const std::size_t catches_up_ = declare("group-catches-up", PropertyKind::eventually);
  const std::size_t repeated_ = declare("record-repeated", PropertyKind::sometimes);
  const std::size_t skipped_ = declare("record-skipped", PropertyKind::sometimes);
  const std::size_t expelled_ = declare("member-expelled", PropertyKind::sometimes);
  const std::size_t fenced_ = declare("zombie-fenced", PropertyKind::sometimes);
  std::optional<std::size_t> at_most_once_;
  std::optional<std::size_t> at_least_once_;

  std::map<Member, OwnershipChanged> owned_;
  std::map<Member, Generation> expelled_in_;
  std::vector<Input> inputs_;
  // The records of open transactions, by partition and producer id.
  std::map<std::pair<Partition, std::uint64_t>, std::vector<Record>> open_;
  std::map<RecordId, sim::NodeId> processed_by_;  // first consumer to process each record
  Offset output_end_ = 0;
  std::map<std::string, Offset> unread_;  // by key: the end of output that no client has read
  sim::Time progress_at_{};  // when the faults ended, or a committed offset last advanced
};

}  // namespace ordeal::protocols::kafka
