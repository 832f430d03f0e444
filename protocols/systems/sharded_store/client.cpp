#include "protocols/systems/sharded_store/client.hpp"

#include <algorithm>

#include "protocols/systems/sharded_store/events.hpp"

namespace ordeal::protocols::sharded_store {
namespace {

// The operator stops waiting after this long. A move that has begun continues regardless.
constexpr sim::Duration kCommandTimeout = std::chrono::seconds(10);

std::vector<Step> steps_of(const Operation& operation) {
  std::vector<Step> steps;
  for (const MicroOperation& part : operation.parts) steps.push_back({part});
  if (operation.function == Function::transaction) return steps;
  const bool reads = operation.function == Function::read;
  Step step{{reads ? MicroFunction::read : MicroFunction::write, operation.key, operation.value}};
  if (operation.function == Function::cas) step.expected = operation.expected;
  step.deletes = operation.function == Function::remove;
  return {step};
}

bool only_reads(const std::vector<Step>& steps) {
  return std::ranges::all_of(
      steps, [](const Step& step) { return step.operation.function == MicroFunction::read; });
}

// Converts the reads of a successful operation, which are in shard order, into its outcome.
Outcome outcome_of(const Operation& operation, const RangeMap& ranges,
                   std::vector<Elements> reads) {
  Outcome outcome = Outcome::ok();
  if (operation.function != Function::transaction) {
    if (!reads.front().empty()) outcome.value = reads.front().front();
    return outcome;
  }
  std::vector<std::pair<ShardIndex, std::size_t>> positions;
  for (const MicroOperation& part : operation.parts)
    positions.emplace_back(ranges.owner(part.key), positions.size());
  std::ranges::sort(positions);
  outcome.parts.resize(positions.size());
  for (std::size_t i = 0; i < positions.size(); ++i)
    outcome.parts[positions[i].second] = std::move(reads[i]);
  return outcome;
}

}  // namespace

RoutingClient::RoutingClient(sim::Node& machine, ProcessNumber process, const ClientOptions& client,
                             const Layout& layout, const Options& options)
    : ProtocolClient(machine, process, options, client),
      map_(layout.map.client(machine)),
      last_transaction_{id_ + 1, 0} {
  for (const consensus::Group& group : layout.shards) {
    rsm::RetryPolicy policy = group.retry_policy();
    policy.attempt_timeout *= 2;  // A commit takes two consecutive log entries.
    policy.retries = client.retries;
    shards_.emplace_back(machine.component(group.component), group.servers, policy, process);
  }
}

Outcome RoutingClient::perform(const Operation& operation) {
  return retry_transaction(machine_, client_, options_.consensus.rpc_timeout,
                           [&](sim::Duration deadline) {
                             deadline_ = deadline;
                             return attempt(operation);
                           });
}

AttemptResult RoutingClient::attempt(const Operation& operation) {
  if (!ranges_ || is_stale_) {
    // If the map is unavailable, the cached copy may still be right for these keys.
    const sim::Duration timeout = std::min(time_left(), options_.commit.request_timeout);
    if (auto map = map_.call(GetMap{}, timeout)) ranges_ = std::move(map->ranges);
    if (!ranges_) return {Outcome::failed("the shard map is unavailable"), true};
    is_stale_ = false;
  }
  const std::vector<Step> steps = steps_of(operation);
  Parts parts;
  for (const Step& step : steps) parts[ranges_->owner(step.operation.key)].push_back(step);
  if (parts.empty()) return {Outcome::ok()};
  const ShardIndex first = parts.begin()->first;
  shards_[first].pin(operation.through);
  if (!operation.through.empty() && !shards_[first].is_pinned())
    return {Outcome::failed(operation.through + " has no replica of " + shard_name(first))};
  std::optional<Executed> result = send(parts);
  if (!result)
    return {only_reads(steps) ? Outcome::failed("timeout") : Outcome::in_doubt("timeout")};
  if (result->verdict == Verdict::aborted) return {Outcome::failed("aborted"), true};
  if (result->verdict == Verdict::moved) {
    machine_.emit(Redirected{});
    is_stale_ = true;
    return {Outcome::failed("the range has moved"), true};
  }
  const bool is_cas = operation.function == Function::cas;
  Outcome outcome = result->verdict == Verdict::ok
                        ? outcome_of(operation, *ranges_, std::move(result->reads))
                        : Outcome::refused(is_cas ? "not the expected value" : "overdrawn");
  outcome.served_by = shard_name(first) + " on " + shards_[first].served_by();
  return {std::move(outcome)};
}

// Returns the result of the transaction, or nullopt if it is unknown.
std::optional<Executed> RoutingClient::send(const Parts& parts) {
  if (parts.size() > 1 && options_.rules.commit_is_atomic) {
    ++last_transaction_.number;
    return shards_[parts.begin()->first].call(Commit{last_transaction_, parts}, time_left());
  }
  Executed total;
  for (const auto& [shard, steps] : parts) {
    const std::optional<Executed> result = send_to(shard, steps);
    if (!result || result->verdict != Verdict::ok) return result;
    total.reads.insert(total.reads.end(), result->reads.begin(), result->reads.end());
  }
  return total;
}

std::optional<Executed> RoutingClient::send_to(ShardIndex shard, const std::vector<Step>& steps) {
  return only_reads(steps) ? shards_[shard].call(Read{steps}, time_left())
                           : shards_[shard].execute(Execute{steps}, time_left());
}

CommandStatus run_command(sim::Node& admin, const Layout& layout, const Command& command) {
  rsm::ServiceClient directory = layout.map.client(admin);
  const std::string& key = command.args.at("key");
  if (command.name == "split")
    return directory.call(Split{key}, kCommandTimeout) ? CommandStatus()
                                                       : "the shard map is unavailable";
  const std::string& name = command.args.at("to");
  const auto target = std::ranges::find(layout.shards, name, &consensus::Group::component);
  if (target == layout.shards.end()) {
    return "there is no shard \"" + name + "\": `to` must be one of shard1 to " +
           layout.shards.back().component;
  }
  const auto to = static_cast<ShardIndex>(target - layout.shards.begin());
  const sim::Duration deadline = admin.clock().monotonic() + kCommandTimeout;
  while (admin.clock().monotonic() < deadline) {
    const std::optional<ShardMap> map = directory.call(GetMap{});
    const bool is_leaving = map && map->moving && map->moving->range.contains(key);
    if (map && !is_leaving && map->ranges.owner(key) == to) return {};
    if (map && !map->moving) directory.call(BeginMove{key, to});
    admin.sleep(layout.map.options.heartbeat);
  }
  return "the range of " + key + " did not reach " + name +
         " in time: a move needs a majority of the map, the source and the target";
}

}  // namespace ordeal::protocols::sharded_store
