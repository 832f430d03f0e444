#include "protocols/isolation/properties.hpp"

#include <algorithm>

#include "protocols/isolation/store.hpp"

namespace ordeal::protocols::isolation {
namespace {

std::string name(const TransactionId& id) {
  return "transaction " + std::to_string(id.life) + "." + std::to_string(id.number);
}

const Store& store(const sim::Node& node) { return *node.program<Store>(); }

}  // namespace

IsolationProperties::IsolationProperties(sim::World& world, const Options& options)
    : WatchingProperties(world),
      options_(options),
      one_moment_is_seen_(declare("one-moment-is-seen", PropertyKind::always)),
      no_update_is_lost_(declare("no-update-is-lost", PropertyKind::always)),
      no_dirty_writes_(declare("nobody-writes-over-the-uncommitted", PropertyKind::always)),
      reported_outcome_is_stable_(declare("what-was-told-stays", PropertyKind::always)),
      commit_is_reported_(declare("who-committed-hears-so", PropertyKind::always)),
      no_deadlock_(declare("nobody-waits-in-a-circle", PropertyKind::always)),
      silent_ones_are_ended_(declare("silent-ones-are-ended", PropertyKind::eventually)),
      waited_for_a_lock_(declare("waited-for-a-lock", PropertyKind::sometimes)),
      deadlock_was_broken_(declare("deadlock-was-broken", PropertyKind::sometimes)),
      conflict_was_found_(declare("conflict-was-found", PropertyKind::sometimes)),
      pivot_was_found_(declare("pivot-was-found", PropertyKind::sometimes)) {
  world.watch<Committed>(
      [this](const Committed& fact, sim::Node& node) { on_committed(fact, node); });
  world.watch<Told>([this](const Told& fact, sim::Node&) { on_told(fact); });
  world.watch<Recovered>([this](const Recovered& fact, sim::Node&) { on_recovered(fact); });
  world.watch<Blocked>([this](const Blocked& fact, sim::Node& node) { on_blocked(fact, node); });
  world.watch<Aborted>([this](const Aborted& fact, sim::Node&) {
    ++ended_[fact.why];
    if (fact.why == Status::deadlock) held(deadlock_was_broken_);
    if (fact.why == Status::conflict) held(conflict_was_found_);
    if (fact.why == Status::pivot) held(pivot_was_found_);
  });
}

// Under two-phase locking and optimistic validation, the serial order is the commit order, so a
// transaction must have read the latest versions as of its commit. Under snapshot isolation, it
// must have read the latest versions as of its start.
void IsolationProperties::on_committed(const Committed& fact, const sim::Node& node) {
  ++ended_[Status::done];
  const Isolation& isolation = options_.isolation;
  const bool has_snapshot = isolation.view == View::snapshot;
  const bool is_serial =
      isolation.read_range == Held::to_the_end || isolation.view == View::committed;
  Deed deed{!fact.writes.empty(), fact.writes.empty() ? 0 : fact.ended};
  for (const auto& [key, version] : fact.reads) {
    if (version != kUncommitted) deed.needs = std::max(deed.needs, version);
    if (!has_snapshot && !is_serial) continue;
    const Stamp right = last_write(key, has_snapshot ? fact.began : fact.ended);
    expect(one_moment_is_seen_, version == right, [&, &key = key, version = version] {
      return name(fact.transaction) + " read " + key + " from commit " +
             (version == kUncommitted ? "(none)" : std::to_string(version)) +
             " instead of commit " + std::to_string(right) + ", the last before it " +
             (has_snapshot ? "began" : "committed");
    });
  }
  committed_[fact.transaction] = deed;
  for (const std::string& key : fact.writes) {
    if (has_snapshot) {
      const Stamp last = last_write(key, fact.ended);
      expect(no_update_is_lost_, last <= fact.began, [&] {
        return name(fact.transaction) + " overwrites the write of commit " + std::to_string(last) +
               " to " + key + " without having seen it";
      });
    }
    const std::vector<Version>& versions = store(node).versions().all().at(key);
    const auto own = std::find_if(versions.rbegin(), versions.rend(), [&](const Version& version) {
      return version.writer == fact.transaction;
    });
    const auto below = own + 1;
    const bool is_over_another = below != versions.rend() && below->committed == kUncommitted;
    expect(no_dirty_writes_, !is_over_another, [&] {
      return name(fact.transaction) + " has written " + key + " over the write of " +
             name(below->writer) + ", which has not ended";
    });
    writes_[key].push_back(fact.ended);
  }
}

void IsolationProperties::on_told(const Told& fact) {
  const auto committed = committed_.find(fact.transaction);
  const bool has_committed = committed != committed_.end();
  if (fact.outcome == Status::done && has_committed) {
    must_stay_ = std::max(must_stay_, committed->second.needs);
  }
  expect(commit_is_reported_, fact.outcome == Status::done || !has_committed, [&] {
    return name(fact.transaction) + " has committed, and its client is told that it has not";
  });
}

// A crash may lose commits that were never exposed to a client. Read-only transactions are not
// logged, so the store need not remember their outcomes.
void IsolationProperties::on_recovered(const Recovered& fact) {
  expect(reported_outcome_is_stable_, fact.latest >= must_stay_, [&] {
    return "after the crash the last commit is " + std::to_string(fact.latest) +
           ", but a client has seen the writes of commit " + std::to_string(must_stay_);
  });
  for (auto& [key, stamps] : writes_) {
    std::erase_if(stamps, [&](Stamp stamp) { return stamp > fact.latest; });
  }
  std::erase_if(committed_, [&](const auto& deed) {
    return !deed.second.has_written || deed.second.needs > fact.latest;
  });
  must_stay_ = std::min(must_stay_, fact.latest);
}

void IsolationProperties::on_blocked(const Blocked& fact, const sim::Node& node) {
  ++blocked_;
  held(waited_for_a_lock_);
  expect(no_deadlock_, !is_youngest_in_a_circle(store(node).waits(), fact.transaction), [&] {
    return name(fact.transaction) + " is deadlocked: it waits for transactions that wait for it";
  });
}

Stamp IsolationProperties::last_write(const std::string& key, Stamp moment) const {
  const auto found = writes_.find(key);
  if (found == writes_.end()) return 0;
  const auto later = std::ranges::upper_bound(found->second, moment);
  return later == found->second.begin() ? 0 : *(later - 1);
}

void IsolationProperties::finish() {
  const sim::Node& node = world_.node(sim::NodeId{0});
  if (node.program<Store>() == nullptr) return;
  const sim::Duration now = node.clock().monotonic();
  for (const auto& [id, transaction] : store(node).active()) {
    expect(silent_ones_are_ended_, now - transaction.heard < 2 * options_.silence_max,
           [&, &id = id] {
             return name(id) +
                    " is still active, although its client has been silent for more than twice "
                    "silence_max";
           });
  }
}

std::vector<Finding> IsolationProperties::findings() const {
  static const std::map<Status, std::string> words = {
      {Status::done, "committed"},
      {Status::overdrawn, "aborted: an account would be overdrawn"},
      {Status::deadlock, "aborted: deadlock victim"},
      {Status::conflict, "aborted: another transaction committed first"},
      {Status::pivot, "aborted: would have made a pivot"},
      {Status::unknown, "aborted: the client was silent, or gave up"},
  };
  Finding finding{"How transactions ended", {}};
  for (const auto& [status, count] : ended_) {
    finding.lines.push_back(std::to_string(count) + " " + words.at(status));
  }
  if (blocked_ > 0) finding.lines.push_back(std::to_string(blocked_) + " waits for a lock");
  return {finding};
}

}  // namespace ordeal::protocols::isolation
