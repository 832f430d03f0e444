#pragma once
// Implements the part that the group coordinator and the transaction coordinator share. Each is the
// leader of an internal partition, and its state is the result of replaying that partition's log.
// It fails over whenever the partition does. Source: Kafka 4, CoordinatorRuntime.
//
// A handler calls catch_up(), checks and writes without blocking, and ends with settle(). The state
// therefore includes uncommitted records, but no response reveals them.

#include "protocols/systems/kafka/replica.hpp"

namespace ordeal::protocols::kafka {

class Coordinator {
 public:
  virtual ~Coordinator() = default;

 protected:
  /// REQUIRES: `options` and `replica` outlive this object.
  Coordinator(sim::Node& component, const Options& options, Replica& replica,
              bool loads_to_log_end = true);

  /// Discards all state, before the log is replayed from its start.
  virtual void reset() = 0;
  virtual void replay(const Record& record) = 0;
  /// Called once the log has been replayed in a new leader epoch. Must not block.
  virtual void on_loaded() {}
  /// Called periodically while this broker is the coordinator. Must not block.
  virtual void check_timeouts() = 0;

  /// Replays the records that are new. Returns false if this broker is not the coordinator.
  bool catch_up();
  /// Appends `record` and replays it; see Replica::append(). REQUIRES: this is the coordinator.
  Error write(Record record);
  /// Blocks until the whole log is committed. Returns false if the leadership ends first.
  bool await_commit() { return replica_.await_commit(replica_.log().end(), epoch_); }
  /// Returns `reply` once the state on which it is based is committed, or else a redirect.
  template <class Reply>
  Reply settle(Reply reply) {
    if (!await_commit()) return respond<Reply>(Error::not_leader);
    reply.leader = node_.id();
    return reply;
  }
  template <class Reply>
  Reply respond(Error error) const {
    return {.error = error, .leader = replica_.state().leader};
  }
  /// Blocks until `holds()`, for at most half of the request timeout. Returns `none`, `busy` or
  /// `not_leader`.
  template <class Predicate>
  Error await(Predicate holds) {
    const Epoch epoch = epoch_;
    changed_.wait(options_.request_timeout / 2, [&] { return epoch_ != epoch || holds(); });
    if (epoch_ != epoch || !catch_up()) return Error::not_leader;
    return holds() ? Error::none : Error::busy;
  }

  sim::Node& node_;
  const Options& options_;
  Replica& replica_;
  Epoch epoch_ = 0;  // the leader epoch in which this broker is the coordinator, or 0

 private:
  void follow_leadership();
  void load();

  const bool loads_to_log_end_;
  Offset replayed_ = 0;
  sim::Condition changed_;
};

}  // namespace ordeal::protocols::kafka
