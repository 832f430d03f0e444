#pragma once
// Implements the consumers of the `consumer_group` protocol: an application of the client libraries
// that consumes input partitions as a member of a group, and copies each record to an output
// partition (consume-transform-produce). Sources: Kreps, Narkhede and Rao 2011, section 3.3; Wang
// et al. 2021.

#include "protocols/systems/kafka/consumer.hpp"
#include "protocols/systems/kafka/producer.hpp"

namespace ordeal::protocols::kafka {

/// Specifies when a consumer commits the offset of a batch, which determines the delivery
/// semantics.
enum class CommitPoint : std::uint8_t {
  before,       ///< before processing the batch: at most once
  after,        ///< after writing the output: at least once
  with_output,  ///< in one transaction with the output: exactly once
};
BOOST_DESCRIBE_ENUM(CommitPoint, before, after, with_output)

struct ProcessorOptions {
  Options kafka = {.is_flushed = true, .request_timeout = std::chrono::milliseconds(100)};
  std::uint64_t inputs = 3;  ///< the input partitions; the output is the next one
  CommitPoint commit = CommitPoint::after;
  std::uint64_t batch_max = 10;                         ///< maximum records per fetch
  sim::Duration work = std::chrono::milliseconds(2);    ///< processing time per record
  sim::Duration poll = std::chrono::milliseconds(100);  ///< poll interval when idle
  GroupRules rules;

  Partition output() const { return inputs; }
};

/// The `content` of an output record: the input record and the consumer that processed it.
struct Origin {
  Partition partition = 0;
  Offset offset = 0;
  sim::NodeId processor;
};
BOOST_DESCRIBE_STRUCT(Origin, (), (partition, offset, processor))

/// A client has read the output of `key` up to the offset `end`.
struct OutputRead {
  std::string key;
  Offset end = 0;
};
BOOST_DESCRIBE_STRUCT(OutputRead, (), (key, end))

class StreamTask {
 public:
  StreamTask(sim::Node& node, const ProcessorOptions& options);
  /// Joins the group and processes records, rejoining after each rebalance or failure. Never
  /// returns.
  void start();

 private:
  void consume();
  bool process(const Batch& batch);
  bool write_in_transaction(const std::vector<Record>& output, const Positions& offsets);
  Deadline deadline() const { return connection_.after(options_.kafka.transaction_timeout); }

  sim::Node& node_;
  const ProcessorOptions options_;
  Connection connection_;
  GroupConsumer consumer_;
  Producer producer_;
  std::optional<TransactionalProducer> transactional_;  // for CommitPoint::with_output
};

}  // namespace ordeal::protocols::kafka
