#pragma once
// Defines the settings available to scenarios, and the rules that the variants omit.

#include <chrono>

#include "protocols/systems/kafka/api.hpp"

namespace ordeal::protocols::flink {

/// The component in which the JobManagers replicate the job's state.
inline constexpr const char* kHaComponent = "ha";

struct Rules {
  /// An input is blocked from its barrier until the barriers of all other inputs have arrived.
  bool barrier_blocks_input = true;
  /// An unaligned checkpoint contains the records that its barriers overtook.
  bool store_in_flight = true;
  /// The sink commits a transaction only once its checkpoint is complete.
  bool commit_awaits_checkpoint = true;
  /// The JobManager stores a checkpoint before it announces the completion.
  bool store_before_notify = true;
  /// A restored sink commits the transaction that its checkpoint names.
  bool commit_on_recovery = true;
  /// A restored sink aborts all other transactions of its predecessor.
  bool abort_on_recovery = true;
  /// A worker accepts only a deployment that is addressed to its current incarnation.
  bool deploy_checks_incarnation = true;
  /// An operator's watermark is the minimum of those of its active inputs.
  bool watermark_is_minimum = true;
  /// Watermarks are restored from the checkpoint.
  bool restore_watermark = true;
};

/// How an operator treats the records that arrive between the first and the last barrier.
enum class Checkpoints : std::uint8_t { aligned, unaligned, at_least_once };
BOOST_DESCRIBE_ENUM(Checkpoints, aligned, unaligned, at_least_once)
enum class WindowBy : std::uint8_t { event_time, processing_time, count };
BOOST_DESCRIBE_ENUM(WindowBy, event_time, processing_time, count)
/// The origin of event timestamps: the producer's clock, the record's value or the source's clock.
enum class Timestamps : std::uint8_t { producer, value, ingestion };
BOOST_DESCRIBE_ENUM(Timestamps, producer, value, ingestion)

struct Options {
  /// The transaction timeout must exceed the longest outage; see sink.hpp.
  kafka::Options kafka = {.is_flushed = true, .transaction_timeout = std::chrono::seconds(60)};
  consensus::Group job_managers = {kHaComponent, {}};
  std::vector<sim::NodeId> workers;

  std::uint64_t sources = 2;    ///< one per input partition; the output is the next partition
  std::uint64_t operators = 2;  ///< parallel instances of the window operator and its sink
  Checkpoints checkpoints = Checkpoints::aligned;
  sim::Duration checkpoint_interval = std::chrono::milliseconds(200);
  sim::Duration checkpoint_timeout = std::chrono::seconds(2);
  sim::Duration worker_timeout = std::chrono::milliseconds(600);
  sim::Duration work = std::chrono::milliseconds(1);  ///< processing time per record

  WindowBy window_by = WindowBy::event_time;
  sim::Duration window = std::chrono::milliseconds(500);
  std::uint64_t window_records = 3;
  Timestamps timestamps = Timestamps::producer;
  sim::Duration out_of_orderness = std::chrono::milliseconds(100);
  sim::Duration idle_timeout = std::chrono::milliseconds(500);  ///< 0: a source is never idle
  sim::Duration allowed_lateness{};
  bool drops_late = false;  ///< otherwise late records go to a side output
  Rules rules;

  kafka::Partition output() const { return sources; }
};

}  // namespace ordeal::protocols::flink
