#pragma once
// Defines the application's message, the requests that carry it, and the trace events.

#include "protocols/api/operation.hpp"
#include "protocols/patterns/messaging/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::messaging {

/// A command to add to a key, to write it or to delete it. Only the addition is not idempotent.
struct Message {
  std::string id;  ///< "CLIENT-PROCESS-SEQUENCE", chosen by the producer
  Function function = Function::add;
  std::string key;
  std::int64_t value = 0;
  std::uint32_t checksum = 0;  ///< of the fields above
  std::uint8_t parity = 0;     ///< the check bits of a Hamming code for `value`

  /// Returns the id and the command, e.g. "c1-0-1 (add x 5)".
  std::string text() const;
  friend void add_to_text(std::string& out, const Message& message, sim::NodeNames names) {
    sim::add_quoted(out, message.text(), names);
  }
};
BOOST_DESCRIBE_STRUCT(Message, (), (id, function, key, value, checksum, parity))

/// Returns `message` with the checksum and the check bits of its current content.
Message sealed(Message message);
/// Returns `message` as an intermediary sends it on: with a new checksum only if that is per hop.
Message forwarded(const Options& options, Message message);
/// Returns a received message, corrected if necessary and possible, or nullopt if it is corrupt.
/// Emits Progress on `node` if the checksum does not match.
std::optional<Message> verified(sim::Node& node, const Options& options, Message message);

// Requests

enum class Status : std::uint8_t { ok, duplicate, corrupt, queue_full, failed };
BOOST_DESCRIBE_ENUM(Status, ok, duplicate, corrupt, queue_full, failed)

/// Returns true if the receiver has taken responsibility for the message.
inline bool is_accepted(Status status) {
  return status == Status::ok || status == Status::duplicate;
}

struct Confirm {
  Status status = Status::ok;
};
BOOST_DESCRIBE_STRUCT(Confirm, (), (status))

/// Sent by a producer to the broker or, with `transport: direct`, to a consumer.
struct Publish {
  using Reply = Confirm;
  Message message;
};
BOOST_DESCRIBE_STRUCT(Publish, (), (message))

/// The index of a message in the broker's log. A message that is stored twice has two positions.
using Position = std::uint64_t;

struct Delivery {
  std::optional<Message> message = {};  ///< empty if the long poll has ended
  Position position = 0;
};
BOOST_DESCRIBE_STRUCT(Delivery, (), (message, position))

/// Requests the next message of the sender's subscription.
struct Receive {
  using Reply = Delivery;
};
BOOST_DESCRIBE_STRUCT(Receive, (), ())

/// Deletes a delivered message. The id keeps a corrupted position from deleting another message.
struct Ack {
  std::string id;
  Position position = 0;
};
BOOST_DESCRIBE_STRUCT(Ack, (), (id, position))

/// Restarts the visibility timeout of a delivered message.
struct Heartbeat {
  std::string id;
  Position position = 0;
};
BOOST_DESCRIBE_STRUCT(Heartbeat, (), (id, position))

/// The content of a database transaction. All but `effect` first look up the message's id, and do
/// nothing if it is known.
enum class Action : std::uint8_t { effect_and_id, effect, id, lookup };
BOOST_DESCRIBE_ENUM(Action, effect_and_id, effect, id, lookup)

struct Applied {
  Status status = Status::ok;
};
BOOST_DESCRIBE_STRUCT(Applied, (), (status))

/// One transaction on the tables of the sender's subscription.
struct Apply {
  using Reply = Applied;
  Message message;
  Action action = Action::effect_and_id;
};
BOOST_DESCRIBE_STRUCT(Apply, (), (message, action))

/// The state of a key, as a write or a deletion without an id.
struct Row {
  Message state;
};
BOOST_DESCRIBE_STRUCT(Row, (), (state))

/// Reads a key in the table of the subscription to which `consumer` belongs.
struct Query {
  using Reply = Row;
  sim::NodeId consumer;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Query, (), (consumer, key))

/// Makes the receiver corrupt the next message in its memory, after it has verified the checksum.
struct FlipBit {
  using Reply = Confirm;
};
BOOST_DESCRIBE_STRUCT(FlipBit, (), ())

// Trace events

/// The milestones of a message:
/// - `sent` and `confirmed` at the producer;
/// - `enqueued`, and one of `acknowledged` to `expired` for each queue, at the broker;
/// - `received` at a consumer;
/// - `processed` at the database, when the effect is durable;
/// - `deduplicated`, `rejected` (as corrupt) and `corrected` at any receiver.
enum class Stage : std::uint8_t {
  sent,
  confirmed,
  enqueued,
  acknowledged,
  deleted_on_delivery,
  dead_lettered,
  overflowed,
  expired,
  received,
  processed,
  deduplicated,
  rejected,
  corrected,
};
BOOST_DESCRIBE_ENUM(Stage, sent, confirmed, enqueued, acknowledged, deleted_on_delivery,
                    dead_lettered, overflowed, expired, received, processed, deduplicated, rejected,
                    corrected)

/// A message has reached a milestone.
struct Progress {
  Stage stage = Stage::sent;
  Message message;
  std::uint64_t subscription = 0;  ///< from 0; also 0 if the stage concerns all subscriptions
};
BOOST_DESCRIBE_STRUCT(Progress, (), (stage, message, subscription))

/// The broker or the database has replayed a log that is not empty.
struct Recovered {
  std::uint64_t records = 0;
};
BOOST_DESCRIBE_STRUCT(Recovered, (), (records))

}  // namespace ordeal::protocols::messaging
