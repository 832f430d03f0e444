#pragma once
// Implements the write-ahead log of the broker and of the database. It is stored in `disk_copies`
// files, log1, log2 and so on, which stand for separate disks.

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/messaging/messages.hpp"

namespace ordeal::protocols::messaging {

struct Record {
  /// At the broker, `enqueued` or the reason for a deletion. At the database, `processed`.
  Stage stage = Stage::enqueued;
  Message message;
  sim::Duration time{};            ///< on the writer's wall clock
  std::uint64_t subscription = 0;  ///< unused if `enqueued`, which concerns all subscriptions
  Position position = 0;           ///< broker: the message's position
  Action action = Action::effect;  ///< database: the content of the transaction
  sim::NodeId consumer = {};       ///< database: the sender of the transaction

  bool has_effect() const { return stage == Stage::processed && action != Action::id; }
};
BOOST_DESCRIBE_STRUCT(Record, (), (stage, message, time, subscription, position, action, consumer))

/// Returns the reading of the wall clock of `node`, for Record::time.
inline sim::Duration wall_time(const sim::Node& node) {
  return node.clock().wall().time_since_epoch();
}

class Journal {
 public:
  /// Reads each copy up to its first corrupt record, and repairs all copies from the longest one.
  /// Blocks until they are durable. Stops the node if every copy is damaged.
  Journal(sim::Node& node, std::uint64_t copies);

  void append(const Record& record);
  /// Blocks until all records appended before the call are durable in every copy.
  void sync();
  const std::vector<Record>& records() const { return records_; }
  /// Returns the number of leading records that are known to be durable.
  std::size_t durable() const { return durable_; }

 private:
  std::vector<RecordFile<Record>> files_;  // each holds a prefix of `records_`
  std::vector<Record> records_;
  std::size_t durable_ = 0;
};

}  // namespace ordeal::protocols::messaging
