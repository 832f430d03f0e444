#pragma once
// Defines the consumer group's configuration and the rules that its broken variants disable.

#include <cstdint>

#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::consumer_group {

/// The correct protocol has every rule enabled. Each broken variant disables one.
struct Rules {
  bool rebalance_waits = true;           ///< partitions are reassigned only after all are revoked
  bool expel_on_session_timeout = true;  ///< a member is removed when its session times out
  bool commit_is_fenced = true;          ///< only members of the current generation can commit
  bool commit_next_offset = true;        ///< the committed offset is the next record to process
  bool resumes_at_commit = true;         ///< a partition's new owner starts at the committed offset
  bool deduplicate_retries = true;       ///< a `Store` with a repeated sequence number is ignored
};

/// Specifies when a consumer commits the offset of a batch, which determines the delivery
/// semantics.
enum class CommitPoint : std::uint8_t {
  before,       ///< before processing the batch: at most once
  after,        ///< after writing the output: at least once
  with_output,  ///< in one transaction with the output: exactly once
};

struct Options {
  sim::NodeId broker;
  std::uint64_t partitions = 3;
  CommitPoint commit = CommitPoint::after;
  std::uint64_t batch_max = 10;                         ///< maximum records per fetch
  sim::Duration work = std::chrono::milliseconds(2);    ///< processing time per record
  sim::Duration poll = std::chrono::milliseconds(100);  ///< poll interval when idle
  /// Session timeout. Must exceed `poll` and the processing time of a batch.
  sim::Duration session = std::chrono::milliseconds(600);
  sim::Duration request_timeout = std::chrono::milliseconds(100);  ///< retry interval
  Rules rules;
};

}  // namespace ordeal::protocols::consumer_group
