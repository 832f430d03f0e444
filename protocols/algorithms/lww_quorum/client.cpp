#include "protocols/algorithms/lww_quorum/client.hpp"

#include <algorithm>

#include "protocols/algorithms/lww_quorum/events.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols::lww_quorum {
namespace {

constexpr const char* kNoQuorum = "too few replicas answered";

// Reconciles siblings by taking the union of their elements, as the shopping cart does.
std::vector<std::int64_t> merged_elements(const Siblings& siblings) {
  std::vector<std::int64_t> all;
  for (const Version& version : siblings)
    all.insert(all.end(), version.elements.begin(), version.elements.end());
  if (!std::is_sorted(all.begin(), all.end())) std::stable_sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

}  // namespace

Outcome StoreClient::perform(const Operation& operation) {
  if (operation.function == Function::remove) return remove(operation.key, operation.through);
  begin(operation.key, operation.through);
  switch (operation.function) {
    case Function::read:
      return read(operation.key);
    case Function::write:
      return put(operation.key, {operation.value}, false, contexts_[operation.key]);
    case Function::add:
      return add(operation.key, operation.value);
    default:
      break;
  }
  return Outcome::failed("not supported");
}

Outcome StoreClient::remove(const std::string& key, const std::string& through) {
  begin(key, through);
  return put(key, {}, true, contexts_[key]);
}

// Sets the deadline and the candidate coordinators. The client knows the ring and contacts the
// key's replicas directly; different clients start at different replicas. Fallbacks come last.
void StoreClient::begin(const std::string& key, const std::string& through) {
  start_timeout();
  coordinator_index_ = 0;
  const sim::Node* named = machine_.world().find(through);
  if (named != nullptr) {
    coordinators_ = {named->id()};
    return;
  }
  coordinators_ = ring_.replicas_of(key);
  const auto first = static_cast<std::ptrdiff_t>(id_ % coordinators_.size());
  std::rotate(coordinators_.begin(), coordinators_.begin() + first, coordinators_.end());
  if (!options_.sloppy_quorum) return;
  for (const sim::NodeId node : options_.nodes) {
    if (!ring_.is_replica(node, key)) coordinators_.push_back(node);
  }
}

std::optional<Siblings> StoreClient::get(const std::string& key) {
  while (has_time()) {
    const sim::Duration left = time_left();
    const sim::Duration response_timeout = 3 * options_.rpc_timeout + options_.fallback_time();
    const auto reply =
        machine_.call(coordinators_[coordinator_index_], Get{key, options_.read_quorum},
                      client_.retries ? std::min(left, response_timeout) : left);
    if (reply && reply->status == Status::ok) return reply->siblings;
    if (!client_.retries) return std::nullopt;
    coordinator_index_ = (coordinator_index_ + 1) % coordinators_.size();
    if (reply) machine_.sleep(options_.rpc_timeout);
  }
  return std::nullopt;
}

Outcome StoreClient::put(const std::string& key, std::vector<std::int64_t> elements, bool deleted,
                         const KeyContext& key_context) {
  const Put request{{id_, ++serial_},     key,
                    std::move(elements),  deleted,
                    key_context.context,  key_context.timestamp,
                    options_.write_quorum};
  machine_.emit(
      WriteInvoked{key, request.id, {key_context.writes.begin(), key_context.writes.end()}});
  const auto reply = machine_.call(coordinators_[coordinator_index_], request, time_left());
  if (!reply) return Outcome::in_doubt("timeout");
  if (reply->status == Status::no_quorum) {
    const std::string why = "on " + std::to_string(reply->replicas) + " of " +
                            std::to_string(options_.write_quorum) + " replicas";
    Outcome outcome =
        options_.rules.no_quorum_is_indeterminate ? Outcome::in_doubt(why) : Outcome::failed(why);
    outcome.served_by = served_by();
    return outcome;
  }
  // Pitfall: adding its own dot to the context would also claim the coordinator's earlier dots,
  // which the client may not have seen. The reply therefore returns all siblings, so that it has
  // seen them.
  KeyContext& mine = contexts_[key];
  // The new write already follows all that the client had seen.
  if (&key_context == &mine) mine.writes = {request.id};
  observe(mine, reply->siblings);
  mine.written = reply->siblings;
  Outcome outcome = Outcome::ok();
  outcome.served_by = served_by();
  return outcome;
}

Outcome StoreClient::read(const std::string& key) {
  const std::optional<Siblings> siblings = get(key);
  if (!siblings) return Outcome::failed(kNoQuorum);
  observe(contexts_[key], *siblings);
  Outcome outcome = Outcome::ok();
  outcome.served_by = served_by();
  outcome.values = merged_elements(*siblings);
  // A register read returns the greatest element, so all clients resolve siblings the same way.
  if (!outcome.values.empty()) outcome.value = outcome.values.back();
  return outcome;
}

// Adds `element` to a set. The new version supersedes only the versions that this read returned,
// even if the client saw others earlier.
Outcome StoreClient::add(const std::string& key, std::int64_t element) {
  std::optional<Siblings> siblings = get(key);
  if (!siblings) return Outcome::failed(kNoQuorum);
  // Pitfall: with one vector entry per client, a client's write always supersedes its earlier
  // writes. It must therefore include their elements, even if the replicas that replied lack them.
  if (options_.order == Order::clients) {
    precedence_.merge(*siblings, contexts_[key].written);
  }
  KeyContext seen;
  observe(seen, *siblings);
  std::vector<std::int64_t> elements = merged_elements(*siblings);
  elements.push_back(element);
  return put(key, std::move(elements), false, seen);
}

void StoreClient::observe(KeyContext& key_context, const Siblings& siblings) {
  include(key_context.context, context_of(siblings));
  for (const Version& version : siblings) {
    key_context.timestamp = std::max(key_context.timestamp, version.timestamp);
    key_context.writes.insert(version.id);
  }
}

std::string StoreClient::served_by() const {
  return machine_.world().node(coordinators_[coordinator_index_]).name() + ", coordinator";
}

}  // namespace ordeal::protocols::lww_quorum
