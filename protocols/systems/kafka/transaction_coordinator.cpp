#include "protocols/systems/kafka/transaction_coordinator.hpp"

#include <algorithm>

#include "protocols/systems/kafka/events.hpp"

namespace ordeal::protocols::kafka {

void TransactionCoordinator::reset() {
  states_.clear();
  ongoing_since_.clear();
}

void TransactionCoordinator::replay(const Record& record) {
  const TransactionState& state = states_[record.key] =
      from_content<TransactionState>(record.content);
  if (state.phase == Phase::ongoing) {
    ongoing_since_.try_emplace(record.key, node_.clock().monotonic());
  } else {
    ongoing_since_.erase(record.key);
  }
}

void TransactionCoordinator::store(const std::string& name, const TransactionState& state) {
  node_.emit(TransactionChanged{name, state});
  write({.key = name, .content = to_content(state)});
}

// Waits until the previous transaction of `name` has all its markers. Otherwise one of them could
// end the next transaction in its partition.
Error TransactionCoordinator::await_markers(const std::string& name) {
  if (!catch_up()) return Error::not_leader;
  return await([&] { return states_[name].phase != Phase::prepared; });
}

// Requests

// The epoch is incremented even after an abort has done so, because the previous producer may learn
// the abort's epoch from the response to its own `EndTransaction`.
TransactionStatus TransactionCoordinator::on(const InitProducer& request, sim::NodeId) {
  if (catch_up() && states_[request.name].phase == Phase::ongoing) decide(request.name, false);
  Error error = await_markers(request.name);
  if (error == Error::none && states_[request.name].phase == Phase::ongoing) error = Error::busy;
  if (error != Error::none) return respond<TransactionStatus>(error);
  ProducerId producer = states_[request.name].producer;
  if (producer.id == 0) producer.id = kFirstTransactionalId + replica_.log().end();
  ++producer.epoch;
  store(request.name, {producer});
  return settle(TransactionStatus{Error::none, producer});
}

TransactionStatus TransactionCoordinator::on(const AddPartitions& request, sim::NodeId) {
  if (const Error error = await_markers(request.name); error != Error::none)
    return respond<TransactionStatus>(error);
  TransactionState state = states_[request.name];
  if (state.producer != request.producer) return respond<TransactionStatus>(Error::fenced_producer);
  state.phase = Phase::ongoing;
  for (const Partition partition : request.partitions) {
    if (std::ranges::count(state.partitions, partition) == 0) state.partitions.push_back(partition);
  }
  store(request.name, state);
  return settle(TransactionStatus{Error::none, state.producer});
}

// Reports the decision for the sender's epoch, which may stem from an earlier copy of this request
// or from a timeout. It is no longer known once the transactional id has been used again.
TransactionStatus TransactionCoordinator::on(const EndTransaction& request, sim::NodeId) {
  if (!catch_up()) return respond<TransactionStatus>(Error::not_leader);
  const TransactionState& state = states_[request.name];
  if (state.producer == request.producer) {
    if (state.phase == Phase::prepared) return respond<TransactionStatus>(Error::busy);
    decide(request.name, request.commits);
  }
  const bool is_decided = state.phase == Phase::prepared || state.phase == Phase::complete;
  if (!is_decided ||
      state.producer != ProducerId{request.producer.id, request.producer.epoch + 1}) {
    // A fenced producer gives up its commit. A deposed coordinator may merely not know the
    // transaction, so it must confirm its leadership by committing a record.
    write({.key = request.name, .content = to_content(state)});
    return settle(TransactionStatus{Error::fenced_producer});
  }
  return settle(TransactionStatus{state.commits ? Error::none : Error::aborted, state.producer});
}

// An open transaction blocks the read_committed consumers of its partitions.
void TransactionCoordinator::check_timeouts() {
  if (!options_.rules.abort_on_timeout) return;
  for (const auto& [name, since] : std::map(ongoing_since_)) {
    if (node_.clock().monotonic() - since < options_.transaction_timeout) continue;
    node_.emit(TransactionTimedOut{states_[name].producer});
    decide(name, false);
  }
}

// Two-phase commit

void TransactionCoordinator::decide(const std::string& name, bool commits) {
  TransactionState state = states_[name];
  ++state.producer.epoch;
  state.phase = Phase::prepared;
  state.commits = commits;
  store(name, state);
  start_markers(name);
}

void TransactionCoordinator::on_loaded() {
  if (!options_.rules.resume_prepared_transactions) return;
  for (const auto& [name, state] : states_) {
    if (state.phase == Phase::prepared) start_markers(name);
  }
}

void TransactionCoordinator::start_markers(const std::string& name) {
  node_.spawn("markers", [this, id = name, state = states_[name], epoch = epoch_] {
    write_markers(id, state, epoch);
  });
}

// A decision that is not committed may be lost in a failover, and the next coordinator may decide
// otherwise. No marker may reveal it before then.
void TransactionCoordinator::write_markers(const std::string& name, TransactionState state,
                                           Epoch epoch) {
  if (epoch_ != epoch || (options_.rules.decision_precedes_markers && !await_commit())) return;
  node_.reached("decided");
  const RecordKind marker = state.commits ? RecordKind::commit : RecordKind::abort;
  for (const Partition partition : state.partitions) {
    const WriteMarker request{partition, marker, state.producer};
    do {
      if (epoch_ != epoch) return;
    } while (!brokers_.call("", partition, request, brokers_.after(options_.transaction_timeout)));
    node_.reached("marker_written");
  }
  if (epoch_ == epoch) store(name, {state.producer, Phase::complete, state.commits});
}

}  // namespace ordeal::protocols::kafka
