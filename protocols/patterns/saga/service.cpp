#include "protocols/patterns/saga/service.hpp"

#include <mutex>
#include <utility>

namespace ordeal::protocols::saga {

Service::Service(sim::Node& node, const Options& options) : node_(node), options_(options) {
  const Entry* newest = nullptr;
  log_.recover([&](const Committed& record) {
    if (record.action != Action::publish) {
      newest = &install(record);
    } else if (Entry* entry = find(record.order.id); entry->last.index == record.index) {
      entry->is_published = true;
    }
  });
  // The crash may have come after the last transaction was written, but before it was emitted.
  if (newest != nullptr) announce(newest->last);
  if (!options_.rules.outbox_is_durable) return;
  for (auto& [saga, entry] : entries_) start_relay(entry);
}

std::optional<SagaResult> Service::on(const StartSaga& request, sim::NodeId from) {
  if (!on(Execute{request.order}, from)) return std::nullopt;
  return SagaResult{find(request.order.id)->result.get()};
}

std::optional<Response> Service::on(const Execute& request, sim::NodeId) {
  const Order& order = request.order;
  const auto can_run = [&] {
    return find(order.id) != nullptr || rows_[order.key].lock_holder.empty();
  };
  const sim::Duration deadline = node_.clock().monotonic() + options_.request_timeout;
  while (committed_.wait(deadline - node_.clock().monotonic(), can_run)) {
    const std::lock_guard guard(mutex_);
    if (can_run()) return Response{execute(order)};  // Another saga may have been faster.
  }
  return std::nullopt;
}

std::optional<Total> Service::on(const Read& request, sim::NodeId) {
  const Row& row = rows_[request.key];
  if (!committed_.wait(options_.request_timeout, [&] { return row.lock_holder.empty(); })) {
    return std::nullopt;
  }
  node_.emit(TotalRead{request.key, row.total});
  return Total{row.total};
}

Response Service::on(const Compensate& request, sim::NodeId) {
  const std::lock_guard guard(mutex_);
  const Order& order = request.order;
  const Rules& rules = options_.rules;
  const Entry* entry = find(order.id);
  const std::int64_t total = rows_[order.key].total;
  if (entry == nullptr && !rules.compensation_checks_step) {
    commit(Action::compensate, order, total - order.amount);
  } else if (entry == nullptr) {
    // The step may still be in the network, and must then find that it comes too late.
    if (rules.compensation_leaves_tombstone) commit(Action::cancel, order, total);
  } else if (entry->last.action == Action::reject) {
    commit(Action::cancel, order, total);  // In a choreography, this passes the rollback on.
  } else if (entry->was_applied &&
             (entry->last.action != Action::compensate || !rules.compensation_is_idempotent)) {
    const std::int64_t base = options_.compensation_restores ? entry->last.total : total;
    commit(Action::compensate, order, base - order.amount);
  }
  return {};
}

Response Service::on(const Complete& request, sim::NodeId) {
  const std::lock_guard guard(mutex_);
  const Order& order = request.order;
  const Entry* entry = find(order.id);
  if (entry != nullptr && entry->last.action != Action::complete) {
    commit(Action::complete, order, rows_[order.key].total);
  }
  return {};
}

Response Service::on(const RejectNext&, sim::NodeId) {
  rejects_next_ = true;
  return {};
}

Service::Entry* Service::find(const std::string& saga) {
  const auto entry = entries_.find(saga);
  return entry == entries_.end() ? nullptr : &entry->second;
}

// REQUIRES: the caller holds `mutex_`.
Status Service::execute(const Order& order) {
  const std::int64_t total = rows_[order.key].total;
  if (const Entry* entry = find(order.id)) {
    if (entry->last.action != Action::apply || options_.rules.step_is_idempotent) {
      return entry->was_applied ? Status::ok : Status::rejected;
    }
  } else if (rejects(order)) {
    // A step after the pivot must succeed eventually, so its failures can only be transient.
    if (options_.follows_pivot(step_)) return Status::unavailable;
    commit(Action::reject, order, total);
    return Status::rejected;
  }
  commit(Action::apply, order, total + order.amount);
  return Status::ok;
}

bool Service::rejects(const Order& order) {
  if (std::exchange(rejects_next_, false)) return true;
  const auto stock = static_cast<std::int64_t>(options_.stock);
  if (step_ == 1 && rows_[order.key].total + order.amount > stock) return true;
  return options_.rejection_percent != 0 &&
         node_.draw_below("rejection", 100) + options_.rejection_percent >= 100;
}

// Blocks until the transaction is durable. REQUIRES: the caller holds `mutex_`.
void Service::commit(Action action, const Order& order, std::int64_t total) {
  const bool locks = action == Action::apply && options_.has_semantic_lock &&
                     step_ <= options_.last_compensatable();
  const Committed record{last_index_ + 1, action, order, total, locks};
  log_.append(record);
  log_.sync();
  Entry& entry = install(record);
  announce(record);
  node_.reached("committed");
  committed_.notify_all();
  start_relay(entry);
}

Service::Entry& Service::install(const Committed& record) {
  last_index_ = record.index;
  Row& row = rows_[record.order.key];
  row.total = record.total;
  if (record.is_locked) {
    row.lock_holder = record.order.id;
  } else if (row.lock_holder == record.order.id) {
    row.lock_holder.clear();
  }
  Entry& entry = entries_.try_emplace(record.order.id, node_).first->second;
  entry.last = record;
  entry.was_applied |= record.action == Action::apply;
  entry.is_published = false;
  if (const auto result = result_of(record)) entry.result.set(*result);
  return entry;
}

bool Service::continues_forward(const Committed& record) const {
  return record.action == Action::apply ||
         (record.action == Action::reject && step_ == options_.optional_step);
}

// Returns the saga's result if this transaction ends a choreography.
std::optional<Result> Service::result_of(const Committed& record) const {
  if (options_.is_orchestrated || step_ != 1 || continues_forward(record)) return std::nullopt;
  return record.action == Action::complete ? Result::completed : Result::rejected;
}

void Service::announce(const Committed& record) {
  node_.emit(record);
  if (const auto result = result_of(record)) node_.emit(Ended{record.order.id, *result});
}

// Publishes the event of the saga's latest transaction until it is acknowledged. A newer
// transaction of the saga proves that the event has arrived. The acknowledgment needs no sync,
// because the receiver ignores duplicates.
void Service::start_relay(Entry& entry) {
  if (options_.is_orchestrated || entry.is_published || result_of(entry.last)) return;
  node_.spawn("relay", [this, &entry, record = entry.last] {
    while (entry.last.index == record.index) {
      if (!publish(record)) continue;
      log_.append({record.index, Action::publish, record.order});
      return;
    }
  });
}

// Makes one attempt to deliver the event of `record`. Returns true if it was acknowledged.
bool Service::publish(const Committed& record) {
  const Order& order = record.order;
  Status status = Status::ok;
  if (record.action == Action::complete) {
    status = attempt(node_, options_, step_ - 1, Complete{order});
  } else if (!continues_forward(record)) {
    status = attempt(node_, options_, step_ - 1, Compensate{order});
  } else if (step_ != options_.last_step()) {
    status = attempt(node_, options_, step_ + 1, Execute{order});
  } else {
    on(Complete{order}, node_.id());
  }
  return status != Status::unavailable;
}

}  // namespace ordeal::protocols::saga
