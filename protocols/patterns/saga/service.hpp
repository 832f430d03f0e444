#pragma once
// Implements a service that takes part in sagas. One local transaction changes the total, records
// the saga's id and takes or releases the semantic lock. In a choreography, the same record is also
// an entry of the service's outbox (Richardson 2018, on sagas and the transactional outbox):
//
//   apply                        ->  Execute to the next service; the last one completes the saga
//   reject, compensate, cancel   ->  Compensate to the previous service
//   complete                     ->  Complete to the previous service
//
// The first service has no predecessor, and answers the client instead.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/saga/messages.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::saga {

class Service {
 public:
  using Handles = sim::Handles<StartSaga, Execute, Compensate, Complete, Read, RejectNext>;

  /// Replays the log, and publishes the events that have not been acknowledged.
  Service(sim::Node& node, const Options& options);

  /// These three wait for another saga's semantic lock, and do not reply if it is still held after
  /// `request_timeout`. A repeated `Execute` gets the original response, even after a compensation.
  std::optional<SagaResult> on(const StartSaga& request, sim::NodeId from);
  std::optional<Response> on(const Execute& request, sim::NodeId from);
  std::optional<Total> on(const Read& request, sim::NodeId from);

  Response on(const Compensate& request, sim::NodeId from);
  Response on(const Complete& request, sim::NodeId from);
  Response on(const RejectNext& request, sim::NodeId from);

 private:
  // The idempotency record of one saga.
  struct Entry {
    explicit Entry(sim::Node& node) : result(node) {}
    Committed last;  // The saga's latest transaction at this service.
    bool was_applied = false;
    bool is_published = false;   // The event of `last` has been acknowledged.
    sim::Future<Result> result;  // Set only at the first service of a choreography.
  };
  struct Row {
    std::int64_t total = 0;
    std::string lock_holder;  // The id of a saga, or empty.
  };

  Entry* find(const std::string& saga);
  Status execute(const Order& order);
  bool rejects(const Order& order);
  void commit(Action action, const Order& order, std::int64_t total);
  Entry& install(const Committed& record);
  bool continues_forward(const Committed& record) const;
  std::optional<Result> result_of(const Committed& record) const;
  void announce(const Committed& record);
  void start_relay(Entry& entry);
  bool publish(const Committed& record);

  sim::Node& node_;
  const Options& options_;
  const Step step_ = options_.step_of(node_.id());

  // Durable. The members after `log_` reflect exactly its synced transactions.
  RecordFile<Committed> log_{node_, "database"};
  std::map<std::string, Entry> entries_;  // by saga
  std::map<std::string, Row> rows_;       // by key
  std::uint64_t last_index_ = 0;

  // Volatile
  sim::Mutex mutex_{node_};  // Held from a transaction's first read until it is durable.
  sim::Condition committed_{node_};
  bool rejects_next_ = false;
};

}  // namespace ordeal::protocols::saga
