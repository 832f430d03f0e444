// Implements the transaction lifecycle, from begin to commit or abort, and crash recovery.
#include "protocols/isolation/store.hpp"

#include <utility>

#include "protocols/isolation/facts.hpp"
#include "protocols/lib/apply_part.hpp"

namespace ordeal::protocols::isolation {

Store::Store(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "log"), released_(node) {
  log_.recover([this](const Record& record) {
    if (record.stamp == 0) {
      ++incarnation_;
      return;
    }
    latest_ = record.stamp;
    outcomes_[record.transaction] = Status::done;
    for (const auto& [key, value] : record.writes) {
      versions_.write(record.transaction, key, value);
      versions_.commit(record.transaction, key, latest_);
    }
  });
  node_.note(Recovered{latest_});
  // Transaction ids include the incarnation number, so a delayed message from an earlier
  // incarnation cannot refer to a transaction of this one.
  ++incarnation_;
  log_.append({});
  log_.sync();
}

void Store::start() {
  if (options_.rules.silence_ends) {
    node_.spawn("silence", [this] { give_up_the_silent_for_ever(); });
  }
}

TransactionId Store::on(const Begin& begin, sim::NodeId) {
  const TransactionId id{incarnation_, ++begun_};
  Transaction& transaction = active_[id];
  transaction.began = options_.rules.snapshot_is_latest ? latest_ : begin.seen;
  transaction.heard = node_.clock().monotonic();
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
           (step <= transaction->last_step && options_.rules.step_is_done_once);
  };
  const bool may_go_on =
      released_.wait(options_.lock_patience, [&] { return is_settled() || lock(id, part); });
  Transaction* transaction = find(id);
  if (transaction == nullptr) return {outcome_of(id), {}, latest_};
  transaction->heard = node_.clock().monotonic();
  if (!may_go_on) return {Status::waiting, {}, latest_};
  if (!is_settled()) {
    transaction->last_step = step;
    transaction->last_answer = execute(id, part);
  }
  const Answer answer = transaction->last_answer;
  if (answer.status != Status::done) abort(id, answer.status);
  return answer;
}

Answer Store::execute(const TransactionId& id, const MicroOperation& part) {
  Transaction& transaction = active_.at(id);
  Value value;
  if (part.function != MicroFunction::write) value = see(transaction, part.key);
  if (part.function == MicroFunction::read) return {Status::done, value, latest_};
  if (!apply_part(part, value)) return {Status::overdrawn, {}, latest_};
  if (options_.isolation.view == View::in_place) versions_.write(id, part.key, value);
  transaction.writes[part.key] = std::move(value);
  return {Status::done, {}, latest_};
}

// Returns the value of `key` visible to `transaction`: its own write if there is one, and otherwise
// the version selected by the isolation level.
Value Store::see(Transaction& transaction, const std::string& key) {
  const View view = options_.isolation.view;
  const auto own = transaction.writes.find(key);
  if (own != transaction.writes.end() && view != View::in_place) return own->second;
  const bool is_of_old = view == View::snapshot && options_.rules.snapshot_is_kept;
  const Version* version =
      is_of_old ? versions_.as_of(key, transaction.began) : versions_.newest(key);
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
  node_.note(Told{id, outcome});
  return {outcome, {}, latest_};
}

// Commits without yielding, so the next transaction to validate is checked against this one. Other
// transactions can read the writes before they are durable. This is safe because their log records
// come later, and no commit is acknowledged before both records are on disk.
void Store::commit(const TransactionId& id) {
  const Stamp stamp = ++latest_;
  if (const Writes& writes = active_.at(id).writes; !writes.empty()) {
    log_.append({stamp, id, writes});
  }
  if (!options_.rules.validation_is_commit) log_.sync();
  Transaction* transaction = find(id);
  if (transaction == nullptr) return;
  transaction->ended = stamp;
  Committed fact{id, transaction->began, stamp, transaction->reads, {}};
  for (auto& [key, value] : transaction->writes) {
    if (options_.isolation.view != View::in_place) versions_.write(id, key, std::move(value));
    versions_.commit(id, key, stamp);
    fact.writes.push_back(key);
  }
  node_.note(fact);
  if (options_.isolation.validation != Validation::none) past_.push_back(std::move(*transaction));
  end(id, Status::done);
}

void Store::abort(const TransactionId& id, Status why) {
  for (const auto& [key, value] : active_.at(id).writes) versions_.undo(id, key);
  node_.note(Aborted{id, why});
  end(id, why);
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
void Store::give_up_the_silent_for_ever() {
  while (true) {
    node_.sleep(options_.silence_max / 4);
    const sim::Duration now = node_.clock().monotonic();
    std::vector<TransactionId> silent;
    for (const auto& [id, transaction] : active_) {
      if (now - transaction.heard > options_.silence_max) silent.push_back(id);
    }
    for (const TransactionId& id : silent) abort(id, Status::unknown);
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
