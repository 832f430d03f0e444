#include "protocols/systems/etcd/store.hpp"

#include <algorithm>
#include <compare>
#include <iterator>
#include <limits>

#include "protocols/systems/etcd/events.hpp"

namespace ordeal::protocols::etcd {
namespace {

// Reading at this revision also sees the changes of the running transaction.
constexpr Revision kLatest = std::numeric_limits<Revision>::max();

// Returns the first version that is newer than `revision`.
auto first_after(const std::vector<KeyValue>& versions, Revision revision) {
  return std::ranges::upper_bound(versions, revision, {}, &KeyValue::mod_revision);
}

// Returns the version that was current at `revision`, or null if the key did not exist.
const KeyValue* version_at(const std::vector<KeyValue>& versions, Revision revision) {
  const auto next = first_after(versions, revision);
  return next == versions.begin() || next[-1].is_deletion() ? nullptr : &next[-1];
}

bool changes_key_twice(const std::vector<RequestOp>& branch) {
  return std::ranges::any_of(branch, [&](const RequestOp& first) {
    return first.put && std::ranges::any_of(branch, [&](const RequestOp& second) {
             if (second.delete_range) return second.delete_range->keys.contains(first.put->key);
             return &second != &first && second.put && second.put->key == first.put->key;
           });
  });
}

std::strong_ordering compare_field(const KeyValue& kv, const Compare& compare) {
  switch (compare.target) {
    case Target::value:
      break;
    case Target::version:
      return kv.version <=> compare.number;
    case Target::create_revision:
      return kv.create_revision <=> compare.number;
    case Target::mod_revision:
      return kv.mod_revision <=> compare.number;
    case Target::lease:
      return kv.lease <=> compare.number;
  }
  return kv.value <=> compare.value;
}

}  // namespace

KeyRange KeyRange::with_prefix(const std::string& prefix) {
  std::string end = prefix.substr(0, prefix.find_last_not_of('\xff') + 1);
  if (!end.empty()) end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1);
  return {prefix, end};
}

bool KeyRange::contains(const std::string& candidate) const {
  return end ? candidate >= key && (end->empty() || candidate < *end) : candidate == key;
}

// Reading

const KeyValue* Store::find(const std::string& key) const {
  const auto found = state.versions.find(key);
  return found == state.versions.end() ? nullptr : version_at(found->second, kLatest);
}

Error Store::check_readable(Revision revision) const {
  if (revision > state.revision) return Error::future_revision;
  const bool is_compacted = revision > 0 && revision < state.compacted;
  return is_compacted && options_.rules.compacted_read_fails ? Error::compacted : Error::none;
}

RangeResponse Store::range(const Range& request) const {
  RangeResponse response{check_readable(request.revision), state.revision};
  if (response.error != Error::none) return response;
  for (auto key = state.versions.lower_bound(request.keys.key);
       key != state.versions.end() && request.keys.contains(key->first); ++key) {
    const KeyValue* kv = version_at(key->second, request.revision > 0 ? request.revision : kLatest);
    if (kv == nullptr) continue;
    response.more = request.limit != 0 && response.kvs.size() == request.limit;
    if (response.more) break;
    response.kvs.push_back(*kv);
  }
  return response;
}

WatchResponse Store::events(const KeyRange& keys, Revision start) const {
  if (start < state.compacted && options_.rules.compacted_watch_fails)
    return {Error::compacted, state.compacted};
  WatchResponse response{Error::none, state.revision};
  std::uint64_t revisions = 0;
  for (auto next = state.changes.lower_bound(start); next != state.changes.end(); ++next) {
    if (revisions == options_.watch_batch_max) {
      // The watcher resumes after this revision, so it must not cover events that were left out.
      if (options_.rules.progress_follows_events) response.revision = next->first - 1;
      break;
    }
    const std::size_t before = response.events.size();
    std::ranges::copy_if(next->second, std::back_inserter(response.events),
                         [&](const KeyValue& change) { return keys.contains(change.key); });
    if (response.events.size() > before) ++revisions;
  }
  return response;
}

// Writing. Changes are added at the next revision, which commit() makes the current one.

void Store::add_version(KeyValue version) {
  version.mod_revision = state.revision + 1;
  state.changes[version.mod_revision].push_back(version);
  state.versions[version.key].push_back(version);
}

void Store::write(const Put& put) {
  const KeyValue* old = find(put.key);
  add_version({.key = put.key,
               .value = put.value,
               .create_revision = old != nullptr ? old->create_revision : state.revision + 1,
               .version = old != nullptr ? old->version + 1 : 1,
               .lease = put.lease});
}

// Deletes `keys`, or only those attached to `lease`, and returns their number.
std::int64_t Store::erase(const KeyRange& keys, std::optional<LeaseId> lease) {
  std::int64_t deleted = 0;
  for (const KeyValue& kv : range({keys}).kvs) {
    if (lease && kv.lease != *lease) continue;
    add_version({kv.key});
    ++deleted;
  }
  return deleted;
}

// Ends a request and returns the revision, which stays the same if no key has changed.
Revision Store::commit() {
  const auto changes = state.changes.find(state.revision + 1);
  if (changes != state.changes.end())
    node_.emit(RevisionApplied{++state.revision, changes->second});
  return state.revision;
}

Error Store::check(const RequestOp& operation) const {
  if (operation.range) return check_readable(operation.range->revision);
  if (!operation.put) return Error::none;
  if (operation.put->key.empty()) return Error::empty_key;
  const LeaseId lease = operation.put->lease;
  return lease == 0 || state.leases.contains(lease) ? Error::none : Error::lease_not_found;
}

WriteResponse Store::apply(const Put& put) {
  const Error error = check({.put = put});
  if (error == Error::none) write(put);
  return {error, commit()};
}

WriteResponse Store::apply(const DeleteRange& request) {
  const std::int64_t deleted = erase(request.keys);
  return {Error::none, commit(), deleted};
}

bool Store::holds(const Compare& compare) const {
  const KeyValue* kv = find(compare.key);
  if (kv == nullptr && compare.target == Target::value) return false;
  const std::strong_ordering order = compare_field(kv != nullptr ? *kv : KeyValue{}, compare);
  if (compare.relation == Relation::less) return std::is_lt(order);
  if (compare.relation == Relation::greater) return std::is_gt(order);
  return std::is_eq(order) == (compare.relation == Relation::equal);
}

// The whole branch is checked before its first change, because changes cannot be undone.
TxnResponse Store::apply(const Txn& txn) {
  if (changes_key_twice(txn.success) || changes_key_twice(txn.failure))
    return {Error::duplicate_key, state.revision};
  TxnResponse response;
  response.succeeded = std::ranges::all_of(txn.compare, [&](const auto& c) { return holds(c); });
  const std::vector<RequestOp>& branch = response.succeeded ? txn.success : txn.failure;
  for (const RequestOp& operation : branch) {
    if (const Error error = check(operation); error != Error::none) return {error, state.revision};
  }
  for (const RequestOp& operation : branch) {
    if (operation.range) response.ranges.push_back(range(*operation.range));
    if (operation.put) write(*operation.put);
    if (operation.delete_range) erase(operation.delete_range->keys);
  }
  response.revision = commit();
  return response;
}

WriteResponse Store::apply(const Compact& request) {
  if (request.revision <= state.compacted) return {Error::compacted, state.revision};
  if (request.revision > state.revision) return {Error::future_revision, state.revision};
  state.compacted = request.revision;
  for (auto& [key, versions] : state.versions) {
    const bool exists = version_at(versions, state.compacted) != nullptr;
    versions.erase(versions.begin(), first_after(versions, state.compacted) - (exists ? 1 : 0));
  }
  std::erase_if(state.versions, [](const auto& key) { return key.second.empty(); });
  state.changes.erase(state.changes.begin(), state.changes.lower_bound(state.compacted));
  // No read needs a deletion at the compaction revision, but a watch may still start there.
  if (!options_.rules.compaction_keeps_deletion && state.changes.contains(state.compacted))
    std::erase_if(state.changes[state.compacted], std::mem_fn(&KeyValue::is_deletion));
  node_.emit(HistoryCompacted{state.compacted});
  return {Error::none, state.revision};
}

LeaseResponse Store::apply(const LeaseGrant& request) {
  state.leases[++state.last_lease] = request.ttl;
  node_.emit(LeaseGranted{state.last_lease, request.ttl});
  return {Error::none, state.revision, state.last_lease};
}

WriteResponse Store::apply(const LeaseRevoke& request) {
  if (state.leases.erase(request.lease) == 0) return {Error::lease_not_found, state.revision};
  node_.emit(LeaseEnded{request.lease, request.has_expired});
  const std::int64_t deleted = erase(KeyRange::with_prefix(""), request.lease);
  return {Error::none, commit(), deleted};
}

}  // namespace ordeal::protocols::etcd
