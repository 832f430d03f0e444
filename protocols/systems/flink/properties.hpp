#pragma once
// Checks the job from end to end, against the records that Kafka has committed. A result counts as
// output once its transaction has a commit marker.
//
// - `checkpoint-is-consistent` (always): the operators' state and the records in flight cover
//   exactly the input below the sources' offsets.
// - `at-most-once` (always): no input record is output twice.
// - `window-fires-once` (always): a time window has at most one on-time result.
// - `only-disorder-is-late` (always): a late record trails an earlier one of its own partition by
//   more than `out_of_orderness`. Checked only if sources are never idle.
// - `at-least-once` (eventually): each record below the last checkpoint's offsets is in the output,
//   in an open transaction or in that checkpoint, unless it was dropped as late.
// - `job-catches-up` (eventually): checkpoints cover the input from before the faults ended, or
//   are still advancing.
// - `recovery-ends-transactions` (eventually): no transaction that a failed attempt had begun
//   stays open.
// - `job-restored`, `record-late`, `record-in-flight` (sometimes): record whether a run reached
//   these situations.
//
// With `checkpoints: at_least_once`, the first, second and fourth are not checked.

#include <set>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/flink/messages.hpp"

namespace ordeal::protocols::flink {

class JobProperties final : public WorldProperties {
 public:
  JobProperties(sim::World& world, const Options& options);
  void before_healing() override;
  sim::Duration extend_run() override;
  void check_liveness() override;
  void finish() override;
  /// Returns true if all input has been output, and clients have read all output.
  bool had_time_to_converge() const override;

 private:
  bool has_stalled() const;
  using RecordId = std::pair<std::uint64_t, kafka::Offset>;
  struct Input {
    std::vector<std::int64_t> values;  ///< by offset
    std::vector<Timestamp> latest;     ///< by offset: the highest timestamp up to that record
    kafka::Offset end_when_healed = 0;
  };

  void on_record(kafka::Partition partition, const kafka::Record& record);
  void on_output(const WindowResult& result);
  void on_checkpoint(const Checkpoint& checkpoint);
  void on_late(const RecordLate& late);
  std::set<RecordId> records_in_progress() const;
  std::string record_text(const RecordId& id) const;

  const Options options_;
  std::optional<std::size_t> consistent_;
  std::optional<std::size_t> at_most_once_;
  std::optional<std::size_t> fires_once_;
  std::optional<std::size_t> only_disorder_;
  const std::size_t at_least_once_ = declare("at-least-once", PropertyKind::eventually);
  const std::size_t catches_up_ = declare("job-catches-up", PropertyKind::eventually);
  const std::size_t ends_ = declare("recovery-ends-transactions", PropertyKind::eventually);
  const std::size_t restored_ = declare("job-restored", PropertyKind::sometimes);
  const std::size_t late_ = declare("record-late", PropertyKind::sometimes);
  const std::size_t in_flight_ = declare("record-in-flight", PropertyKind::sometimes);

  std::vector<Input> inputs_;
  std::map<std::uint64_t, std::vector<WindowResult>> open_;  // transactions, by producer id
  std::map<RecordId, Attempt> output_by_;
  std::set<RecordId> dropped_;
  std::map<std::pair<std::string, Timestamp>, Attempt> fired_by_;
  // By key: the number of values in the output, and the most that a client has read.
  std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> counts_;
  Checkpoint checkpoint_;  // the latest completed one
  int extensions_ = 0;
  sim::Time progress_at_{};   // when the faults ended, or a checkpoint last covered more input
  sim::Time recovered_at_{};  // when the faults ended, or an attempt took its first checkpoint
};

}  // namespace ordeal::protocols::flink
