#include "protocols/systems/spanner/client.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "protocols/lib/call_with_retries.hpp"
#include "protocols/lib/micro_operation.hpp"
#include "protocols/systems/spanner/true_time.hpp"

namespace ordeal::protocols::spanner {

SpannerClient::SpannerClient(sim::Node& machine, int process, const ClientOptions& client,
                             const Options& options)
    : machine_(machine),
      client_(client),
      options_(options),
      session_(static_cast<std::uint64_t>(process) + 1) {}

Outcome SpannerClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the nodes execute transactions");
  const bool only_reads = std::ranges::all_of(operation.parts, [](const MicroOperation& part) {
    return part.function == MicroFunction::read;
  });
  return retry_transaction(machine_, client_, options_.rpc_timeout, [&](sim::Duration deadline) {
    return only_reads ? run_read_only(operation.parts, deadline)
                      : run_read_write(operation.parts, deadline);
  });
}

// Runs a read-only transaction at TT.now().latest, which exceeds the timestamp of every commit
// acknowledged earlier. With hybrid logical clocks, the read timestamp only covers this client's
// own observations, so the read may miss commits that other clients have seen.
AttemptResult SpannerClient::run_read_only(const std::vector<MicroOperation>& parts,
                                           sim::Duration deadline) {
  max_seen_timestamp_ =
      std::max(max_seen_timestamp_, true_time(machine_, options_.uncertainty).latest);
  const Timestamp read_timestamp = max_seen_timestamp_;
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : parts) {
    const auto version =
        call_with_retries(machine_, options_.owner_of(part.key), ReadAt{part.key, read_timestamp},
                          deadline, 2 * options_.rpc_timeout);
    if (!version) return {Outcome::failed("timeout")};
    outcome.parts.push_back(version->value);
  }
  return {std::move(outcome)};
}

AttemptResult SpannerClient::run_read_write(const std::vector<MicroOperation>& parts,
                                            sim::Duration deadline) {
  Commit request{{session_, ++attempts_}, 0, max_seen_timestamp_, {}};
  std::map<std::string, Value> values;
  Outcome outcome = Outcome::ok();
  const sim::NodeId coordinator = options_.owner_of(parts.front().key);
  for (const MicroOperation& part : parts) {
    if (!values.contains(part.key)) {
      const auto version = call_with_retries(machine_, options_.owner_of(part.key), Read{part.key},
                                             deadline, options_.rpc_timeout);
      if (!version) return {Outcome::failed("timeout")};
      if (values.empty()) request.incarnation = version->incarnation;
      request.accesses[part.key].read_version = version->timestamp;
      values[part.key] = version->value;
    }
    Value& value = values[part.key];
    outcome.parts.emplace_back();
    if (part.function == MicroFunction::read) {
      outcome.parts.back() = value;
      continue;
    }
    if (!apply_micro_operation(part, value)) return {Outcome::refused("aborted: overdrawn")};
    request.accesses[part.key].value = value;
  }
  const auto response =
      call_with_retries(machine_, coordinator, request, deadline, 4 * options_.rpc_timeout);
  if (!response) return {Outcome::in_doubt("timeout")};
  if (response->status != Status::committed) return {Outcome::failed("aborted: conflict"), true};
  max_seen_timestamp_ = std::max(max_seen_timestamp_, response->timestamp);
  return {std::move(outcome)};
}

}  // namespace ordeal::protocols::spanner
