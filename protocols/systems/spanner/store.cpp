#include "protocols/systems/spanner/store.hpp"

#include <algorithm>

#include "protocols/systems/spanner/events.hpp"

namespace ordeal::protocols::spanner {

Done Store::apply(const ExtendLease& extension) {
  state.closed = std::max(state.closed, extension.closed);
  state.lease_end = std::max(state.lease_end, extension.end);
  return {};
}

Prepared Store::apply(const PrepareRecord& record) {
  const TransactionId& transaction = record.request.part.transaction;
  if (!state.transactions.prepare(transaction, record.request.coordinator)) return {};
  state.prepared.emplace(transaction, record);
  node_.emit(PrepareApplied{transaction, record.timestamp, state.closed});
  state.closed = std::max(state.closed, record.timestamp);
  return {true, record.timestamp};
}

commit::Finished Store::apply(const commit::Finish& outcome) {
  if (!state.transactions.finish(outcome)) return {};
  const PrepareRecord record = std::move(state.prepared.extract(outcome.transaction).mapped());
  OutcomeApplied event{outcome.transaction, outcome.decision, {}};
  for (const auto& [key, access] : record.request.part.accesses) {
    if (!access.value || !outcome.decision.committed) continue;
    state.versions[key].push_back({outcome.decision.timestamp, *access.value});
    event.written.push_back(key);
  }
  state.last_commit = std::max(state.last_commit, outcome.decision.timestamp);
  node_.emit(event);
  return {};
}

Keys Store::query(const ListKeys&) const {
  Keys reply;
  for (const auto& [key, versions] : state.versions) reply.keys.push_back(key);
  return reply;
}

Version Store::version_at(const std::string& key, Timestamp timestamp) const {
  const auto found = state.versions.find(key);
  if (found == state.versions.end()) return {};
  const auto version = std::find_if(found->second.rbegin(), found->second.rend(),
                                    [&](const Version& v) { return v.timestamp <= timestamp; });
  return version == found->second.rend() ? Version{} : *version;
}

// A commit timestamp can equal the prepare timestamp, so a read at exactly the prepare timestamp
// must also wait for the outcome.
bool Store::has_prepared_write(const std::string& key, Timestamp timestamp) const {
  return std::ranges::any_of(state.prepared, [&](const auto& entry) {
    const auto& accesses = entry.second.request.part.accesses;
    const auto access = accesses.find(key);
    return entry.second.timestamp <= timestamp && access != accesses.end() && access->second.value;
  });
}

}  // namespace ordeal::protocols::spanner
