#include "protocols/algorithms/isolation/properties.hpp"

#include <algorithm>

#include "protocols/algorithms/isolation/store.hpp"

namespace ordeal::protocols::isolation {
namespace {

std::string name(const TransactionId& id) {
  return "transaction " + std::to_string(id.incarnation) + "." + std::to_string(id.number);
}

const Store& store(const sim::Node& node) { return *node.program<Store>(); }

}  // namespace

IsolationProperties::IsolationProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options) {
  watch(&IsolationProperties::on_committed);
  watch(&IsolationProperties::on_outcome_reported);
  watch(&IsolationProperties::on_recovered);
  watch(&IsolationProperties::on_blocked);
  watch<Aborted>([this](const Aborted& event) {
    ++ended_[event.reason];
    if (event.reason == Status::deadlock) held(deadlock_was_broken_);
    if (event.reason == Status::conflict) held(conflict_was_found_);
    if (event.reason == Status::pivot) held(pivot_was_found_);
  });
}

// Under two-phase locking and optimistic validation, the serial order is the commit order, so a
// transaction must have read the latest versions as of its commit. Under snapshot isolation, it
// must have read the latest versions as of its start.
void IsolationProperties::on_committed(const Committed& event, const sim::Node& node) {
  ++ended_[Status::done];
  const Isolation& isolation = options_.isolation;
  const bool has_snapshot = isolation.view == ReadView::snapshot;
  const bool is_serial =
      isolation.read_range == LockDuration::transaction || isolation.view == ReadView::committed;
  CommitInfo info{!event.writes.empty(), event.writes.empty() ? 0 : event.ended};
  for (const auto& [key, version] : event.reads) {
    if (version != kUncommitted) info.depends_on = std::max(info.depends_on, version);
    if (!has_snapshot && !is_serial) continue;
    const Timestamp expected = last_write(key, has_snapshot ? event.began : event.ended);
    expect(consistent_reads_, version == expected, [&, &key = key, version = version] {
      return name(event.transaction) + " read " + key + " from commit " +
             (version == kUncommitted ? "(none)" : std::to_string(version)) +
             " instead of commit " + std::to_string(expected) + ", the last before it " +
             (has_snapshot ? "began" : "committed");
    });
  }
  committed_[event.transaction] = info;
  for (const std::string& key : event.writes) {
    if (has_snapshot) {
      const Timestamp last = last_write(key, event.ended);
      expect(no_lost_updates_, last <= event.began, [&] {
        return name(event.transaction) + " overwrites the write of commit " + std::to_string(last) +
               " to " + key + " without having seen it";
      });
    }
    const std::vector<Version>& versions = store(node).versions().all().at(key);
    const auto own = std::find_if(versions.rbegin(), versions.rend(), [&](const Version& version) {
      return version.writer == event.transaction;
    });
    const auto below = own + 1;
    const bool is_dirty_write = below != versions.rend() && below->committed == kUncommitted;
    expect(no_dirty_writes_, !is_dirty_write, [&] {
      return name(event.transaction) + " has written " + key + " over the write of " +
             name(below->writer) + ", which has not ended";
    });
    writes_[key].push_back(event.ended);
  }
}

void IsolationProperties::on_outcome_reported(const OutcomeReported& event) {
  const auto committed = committed_.find(event.transaction);
  const bool has_committed = committed != committed_.end();
  if (event.outcome == Status::done && has_committed) {
    latest_exposed_ = std::max(latest_exposed_, committed->second.depends_on);
  }
  expect(commit_is_reported_, event.outcome == Status::done || !has_committed, [&] {
    return name(event.transaction) +
           " has committed, but the store reported an abort to its client";
  });
}

// A crash may lose commits that were never exposed to a client. Read-only transactions are not
// logged, so the store need not remember their outcomes.
void IsolationProperties::on_recovered(const Recovered& event) {
  expect(reported_outcome_is_stable_, event.latest >= latest_exposed_, [&] {
    return "after the crash the last commit is " + std::to_string(event.latest) +
           ", but a client has seen the writes of commit " + std::to_string(latest_exposed_);
  });
  for (auto& [key, timestamps] : writes_) {
    std::erase_if(timestamps, [&](Timestamp timestamp) { return timestamp > event.latest; });
  }
  std::erase_if(committed_, [&](const auto& info) {
    return !info.second.has_written || info.second.depends_on > event.latest;
  });
  latest_exposed_ = std::min(latest_exposed_, event.latest);
}

void IsolationProperties::on_blocked(const Blocked& event, const sim::Node& node) {
  ++blocked_;
  held(waited_for_a_lock_);
  expect(no_deadlock_, !is_deadlock_victim(store(node).waits(), event.transaction), [&] {
    return name(event.transaction) + " is deadlocked: it waits for transactions that wait for it";
  });
}

Timestamp IsolationProperties::last_write(const std::string& key, Timestamp timestamp) const {
  const auto found = writes_.find(key);
  if (found == writes_.end()) return 0;
  const auto later = std::ranges::upper_bound(found->second, timestamp);
  return later == found->second.begin() ? 0 : *(later - 1);
}

void IsolationProperties::finish() {
  const sim::Node& node = world_.node(sim::NodeId{0});
  if (node.program<Store>() == nullptr) return;
  const sim::Duration now = node.clock().monotonic();
  if (store(node).active().empty()) held(idle_transactions_abort_);
  for (const auto& [id, transaction] : store(node).active()) {
    if (now - transaction.last_request_at < 2 * options_.idle_timeout) continue;
    expect(idle_transactions_abort_, false, [&, &id = id] {
      return name(id) +
             " is still active, although its client has been silent for more than twice "
             "idle_timeout";
    });
  }
}

std::vector<Diagnostic> IsolationProperties::diagnostics() const {
  static const std::map<Status, std::string> labels = {
      {Status::done, "committed"},
      {Status::overdrawn, "aborted: an account would be overdrawn"},
      {Status::deadlock, "aborted: deadlock victim"},
      {Status::conflict, "aborted: another transaction committed first"},
      {Status::pivot, "aborted: would have made a pivot"},
      {Status::unknown, "aborted: the client was silent, or gave up"},
  };
  Diagnostic finding{"How transactions ended", {}};
  for (const auto& [status, count] : ended_) {
    finding.lines.push_back(std::to_string(count) + " " + labels.at(status));
  }
  if (blocked_ > 0) finding.lines.push_back(std::to_string(blocked_) + " waits for a lock");
  return {finding};
}

}  // namespace ordeal::protocols::isolation
