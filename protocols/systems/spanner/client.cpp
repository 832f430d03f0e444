#include "protocols/systems/spanner/client.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "protocols/lib/micro_operation.hpp"
#include "protocols/systems/spanner/true_time.hpp"

namespace ordeal::protocols::spanner {

SpannerClient::SpannerClient(sim::Node& machine, std::uint64_t session, const ClientOptions& client,
                             const Options& options)
    : machine_(machine), client_(client), options_(options), session_(session) {
  for (const consensus::Group& shard : options_.shards) {
    rsm::RetryPolicy policy = shard.retry_policy();
    policy.attempt_timeout = options_.wait_timeout() + options_.rpc_timeout;
    leaders_.emplace_back(machine.component(shard.component), shard.servers, policy);
    replicas_.push_back(leaders_.back());
  }
}

sim::Duration SpannerClient::left_until(sim::Duration deadline) const {
  return deadline - machine_.clock().monotonic();
}

Outcome SpannerClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the nodes execute transactions");
  const bool only_reads = std::ranges::all_of(operation.parts, [](const MicroOperation& part) {
    return part.function == MicroFunction::read;
  });
  for (rsm::ServiceClient& shard : only_reads ? replicas_ : leaders_) shard.pin(operation.through);
  // Retries keep the priority, so a transaction eventually becomes the oldest and is not wounded.
  const Timestamp began = wall_time(machine_);
  return retry_transaction(machine_, client_, options_.rpc_timeout, [&](sim::Duration deadline) {
    return only_reads ? run_read_only(operation.parts, deadline)
                      : run_read_write(operation.parts, began, deadline);
  });
}

// Clients have no time daemon, so the first replica chooses the read timestamp. With hybrid logical
// clocks, the client does. The timestamp then covers only this client's own observations, and the
// read may miss commits that other clients have seen.
AttemptResult SpannerClient::run_read_only(const std::vector<MicroOperation>& parts,
                                           sim::Duration deadline) {
  const bool is_hybrid = options_.has_hybrid_clocks();
  if (is_hybrid) max_seen_ = std::max(max_seen_, wall_time(machine_));
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : parts) {
    const std::size_t shard = options_.shard_of(part.key);
    const std::vector<sim::NodeId>& servers = options_.shards[shard].servers;
    replicas_[shard].prefer(servers[machine_.draw_below("replica", servers.size())]);
    const ReadAt read{part.key, max_seen_, !is_hybrid && outcome.parts.empty()};
    const auto seen = replicas_[shard].call(read, left_until(deadline));
    if (!seen) return {Outcome::failed("timeout")};
    max_seen_ = seen->read_timestamp;
    outcome.parts.push_back(seen->value);
    outcome.served_by = replicas_[shard].served_by();
  }
  return {std::move(outcome)};
}

AttemptResult SpannerClient::run_read_write(const std::vector<MicroOperation>& parts,
                                            Timestamp began, sim::Duration deadline) {
  Commit request{{session_, ++attempts_}, began, max_seen_, {}};
  AttemptResult result = execute(parts, request, deadline);
  if (result.outcome.type != OutcomeType::ok) {
    release_locks(request);
    return result;
  }
  rsm::ServiceClient& coordinator = leaders_[options_.shard_of(parts.front().key)];
  const std::optional<Decision> decision = coordinator.call(request, left_until(deadline));
  if (!decision) return {Outcome::in_doubt("timeout")};
  if (!decision->committed) return {Outcome::failed("aborted: conflict"), true};
  max_seen_ = std::max(max_seen_, decision->timestamp);
  result.outcome.served_by = coordinator.served_by();
  return result;
}

// Performs the reads of a read-write transaction, and buffers its writes in `request`.
AttemptResult SpannerClient::execute(const std::vector<MicroOperation>& parts, Commit& request,
                                     sim::Duration deadline) {
  std::map<std::string, Row> rows;
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : parts) {
    Access& access = request.accesses[part.key];
    if (!rows.contains(part.key) && part.function != MicroFunction::write) {
      const auto locked = leaders_[options_.shard_of(part.key)].call(
          Read{request.transaction, request.began, part.key}, left_until(deadline));
      if (!locked) return {Outcome::failed("timeout")};
      if (locked->grant == 0) return {Outcome::failed("aborted: conflict"), true};
      access.grant = locked->grant;
      rows[part.key] = locked->value;
    }
    Row& row = rows[part.key];
    if (!apply_micro_operation(part, row)) return {Outcome::refused("aborted: overdrawn")};
    if (part.function != MicroFunction::read) access.value = row;
    outcome.parts.push_back(part.function == MicroFunction::read ? row : Row{});
  }
  return {std::move(outcome)};
}

// Sends no retries, because the locks also expire.
void SpannerClient::release_locks(const Commit& request) {
  std::set<std::size_t> shards;
  for (const auto& [key, access] : request.accesses) shards.insert(options_.shard_of(key));
  for (const std::size_t shard : shards) {
    machine_.component(options_.shards[shard].component)
        .send(leaders_[shard].server(), rsm::make_request(Release{request.transaction}));
  }
}

bool SpannerClient::update_all(MicroOperation statement) {
  constexpr int kAttemptsMax = 3;
  for (rsm::ServiceClient& shard : leaders_) {
    const std::optional<Keys> partition = shard.call(ListKeys{}, client_.timeout);
    if (!partition) return false;
    Operation update{Function::transaction, ""};
    for (const std::string& key : partition->keys) {
      statement.key = key;
      update.parts.push_back(statement);
    }
    for (int attempt = 1; perform(update).type != OutcomeType::ok; ++attempt) {
      if (attempt == kAttemptsMax) return false;
    }
  }
  return true;
}

}  // namespace ordeal::protocols::spanner
