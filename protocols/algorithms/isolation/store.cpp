// Implements the transaction lifecycle, from begin to commit or abort, and crash recovery.
#include "protocols/algorithms/isolation/store.hpp"

#include <utility>

#include "protocols/algorithms/isolation/events.hpp"
#include "protocols/lib/micro_operation.hpp"

namespace ordeal::protocols::isolation {

Store::Store(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "log"), released_(node) {
  log_.recover([this](const Record& record) {
    if (record.timestamp == 0) {
      ++incarnation_;
      return;
    }
    latest_ = record.timestamp;
    outcomes_[record.transaction] = Status::done;
    for (const auto& [key, value] : record.writes) {
      versions_.write(record.transaction, key, value);
      versions_.commit(record.transaction, key, latest_);
    }
  });
  node_.emit(Recovered{latest_});
  // Transaction ids include the incarnation number, so a delayed message from an earlier
  // incarnation cannot refer to a transaction of this one.
  ++incarnation_;
  log_.append({});
  log_.sync();
}

void Store::start() {
  if (options_.rules.abort_idle_transactions) {
    node_.spawn("idle-timeout", [this] { idle_timeout_loop(); });
  }
}

TransactionId Store::on(const Begin& begin, sim::NodeId) {
  const TransactionId id{incarnation_, ++begun_};
  Transaction& transaction = active_[id];
  transaction.began = options_.rules.snapshot_is_latest ? latest_ : begin.seen;
  transaction.last_request_at = node_.clock().monotonic();
  return id;
}

// Reads and writes

Answer Store::on(const Read& read, sim::NodeId) {
  return perform(read.transaction, read.step, {MicroFunction::read, read.key, 0});
}

Answer Store::on(const Write& write, sim::NodeId) {
  return perform(write.transaction, write.step, write.part);
}

Answer Store::perform(const TransactionId& id, std::uint64_t step, const MicroOperation& part) {
  // True if the transaction has ended or the request is a duplicate, which must not acquire locks
  // again.
  const auto is_settled = [&] {
    const Transaction* transaction = find(id);
    return transaction == nullptr ||
           (step <= transaction->last_step && options_.rules.deduplicate_statements);
  };
  const bool may_proceed =
      released_.wait(options_.lock_poll_timeout, [&] { return is_settled() || lock(id, part); });
  Transaction* transaction = find(id);
  if (transaction == nullptr) return {outcome_of(id), {}, latest_};
  transaction->last_request_at = node_.clock().monotonic();
  if (!may_proceed) return {Status::waiting, {}, latest_};
  if (!is_settled()) {
    transaction->last_step = step;
    transaction->last_response = execute(id, part);
  }
  const Answer response = transaction->last_response;
  if (response.status != Status::done) abort(id, response.status);
  return response;
}

Answer Store::execute(const TransactionId& id, const MicroOperation& part) {
  Transaction& transaction = active_.at(id);
  Value value;
  if (part.function != MicroFunction::write) value = read_visible(transaction, part.key);
  if (part.function == MicroFunction::read) return {Status::done, value, latest_};
  if (!apply_micro_operation(part, value)) return {Status::overdrawn, {}, latest_};
  if (options_.isolation.view == ReadView::in_place) versions_.write(id, part.key, value);
  transaction.writes[part.key] = std::move(value);
  return {Status::done, {}, latest_};
}

// Returns the value of `key` visible to `transaction`: its own write if there is one, and otherwise
// the version selected by the isolation level.
Value Store::read_visible(Transaction& transaction, const std::string& key) {
  const ReadView view = options_.isolation.view;
  const auto own = transaction.writes.find(key);
  if (own != transaction.writes.end() && view != ReadView::in_place) return own->second;
  const bool uses_snapshot = view == ReadView::snapshot && options_.rules.snapshot_is_fixed;
  const Version* version =
      uses_snapshot ? versions_.as_of(key, transaction.began) : versions_.newest(key);
  if (own == transaction.writes.end()) {
    transaction.reads.try_emplace(key, version == nullptr ? 0 : version->committed);
  }
  return version == nullptr ? Value{} : version->value;
}

// Commit and abort

Answer Store::on(const Commit& request, sim::NodeId) {
  const TransactionId& id = request.transaction;
  Transaction* transaction = find(id);
  const bool has_written = transaction != nullptr && !transaction->writes.empty();
  const Status outcome = transaction == nullptr ? outcome_of(id) : validate(*transaction);
  if (transaction != nullptr) {
    if (outcome == Status::done) {
      commit(id);
    } else {
      abort(id, outcome);
    }
  }
  // A read-only transaction also waits for the sync, because it may have read a commit that is not
  // durable yet.
  const bool waits = has_written || options_.rules.reader_waits_for_disk;
  if (options_.rules.commit_is_synced && waits) log_.sync();
  node_.emit(OutcomeReported{id, outcome});
  return {outcome, {}, latest_};
}

// Commits without yielding, so the next transaction to validate is checked against this one. Other
// transactions can read the writes before they are durable. This is safe because their log records
// come later, and no commit is acknowledged before both records are on disk.
void Store::commit(const TransactionId& id) {
  const Timestamp timestamp = ++latest_;
  if (const Writes& writes = active_.at(id).writes; !writes.empty()) {
    log_.append({timestamp, id, writes});
  }
  if (!options_.rules.atomic_validate_and_commit) log_.sync();
  Transaction* transaction = find(id);
  if (transaction == nullptr) return;
  transaction->ended = timestamp;
  Committed event{id, transaction->began, timestamp, transaction->reads, {}};
  for (auto& [key, value] : transaction->writes) {
    if (options_.isolation.view != ReadView::in_place) versions_.write(id, key, std::move(value));
    versions_.commit(id, key, timestamp);
    event.writes.push_back(key);
  }
  node_.emit(event);
  if (options_.isolation.validation != Validation::none)
    committed_.push_back(std::move(*transaction));
  end(id, Status::done);
}

void Store::abort(const TransactionId& id, Status reason) {
  for (const auto& [key, value] : active_.at(id).writes) versions_.undo(id, key);
  node_.emit(Aborted{id, reason});
  end(id, reason);
}

void Store::end(const TransactionId& id, Status outcome) {
  active_.erase(id);
  outcomes_[id] = outcome;
  locks_.release(id);
  released_.notify_all();
}

void Store::on(const Rollback& rollback, sim::NodeId) {
  if (find(rollback.transaction) != nullptr) abort(rollback.transaction, Status::unknown);
}

// Aborts idle transactions. A client may have failed permanently while other transactions wait for
// its locks.
void Store::idle_timeout_loop() {
  while (true) {
    node_.sleep(options_.idle_timeout / 4);
    const sim::Duration now = node_.clock().monotonic();
    std::vector<TransactionId> idle;
    for (const auto& [id, transaction] : active_) {
      if (now - transaction.last_request_at > options_.idle_timeout) idle.push_back(id);
    }
    for (const TransactionId& id : idle) abort(id, Status::unknown);
  }
}

Transaction* Store::find(const TransactionId& id) {
  const auto found = active_.find(id);
  return found == active_.end() ? nullptr : &found->second;
}

Status Store::outcome_of(const TransactionId& id) const {
  const auto found = outcomes_.find(id);
  const bool is_known = found != outcomes_.end() && options_.rules.outcome_is_remembered;
  return is_known ? found->second : Status::unknown;
}

}  // namespace ordeal::protocols::isolation
