#include "protocols/primary_backup/client.hpp"

#include <algorithm>

#include "sim/world.hpp"

namespace ordeal::protocols::primary_backup {

PrimaryBackupClient::PrimaryBackupClient(const Cluster& cluster, sim::Node& machine, int process,
                                         const Options& options, const ClientOptions& client)
    : machine_(machine),
      options_(options),
      client_(client),
      reader_(static_cast<std::size_t>(process) % cluster.nodes.size()),
      writer_(reader_),
      session_(static_cast<std::uint64_t>(process) + 1) {}

Outcome PrimaryBackupClient::perform(const Operation& operation) {
  static constexpr sim::Duration kRetryDelay = std::chrono::milliseconds(10);
  const bool is_read = operation.function == Function::read;
  const Command command{session_,      ++serial_,       operation.function,
                        operation.key, operation.value, operation.expected};
  const sim::Node* through = machine_.world().find(operation.through);
  Target& target = is_read ? reader_ : writer_;
  const sim::Duration deadline = machine_.clock().monotonic() + client_.timeout;
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) break;
    const sim::NodeId server = through != nullptr ? through->id() : options_.servers[target];
    const auto reply = machine_.call(server, command, std::min(left, 2 * options_.round_timeout));
    const bool is_served =
        reply && (reply->status == Status::ok || reply->status == Status::mismatch);
    if (is_served) return outcome_of(*reply);
    const bool is_refused = reply && reply->status == Status::redirect;
    // may have taken effect, so resending counts as a retry
    if (!is_refused && !client_.retries) break;
    choose_next(target, reply);
    if (reply) machine_.sleep(kRetryDelay);
  }
  return is_read ? Outcome::failed("timeout") : Outcome::in_doubt("timeout");
}

// Follows the redirect if it names a different server, and otherwise moves on to the next server.
void PrimaryBackupClient::choose_next(Target& target,
                                      const std::optional<ClientReply>& refusal) const {
  const Target next = (target + 1) % options_.servers.size();
  if (!refusal || !refusal->server || *refusal->server == options_.servers[target]) {
    target = next;
    return;
  }
  const auto named = std::ranges::find(options_.servers, *refusal->server);
  target = static_cast<Target>(named - options_.servers.begin());
}

Outcome PrimaryBackupClient::outcome_of(const ClientReply& reply) const {
  Outcome outcome = reply.status == Status::mismatch ? Outcome::refused("not the expected value")
                                                     : Outcome::ok(reply.value);
  outcome.served_by =
      machine_.world().node(*reply.server).name() + " in view " + std::to_string(reply.view);
  return outcome;
}

}  // namespace ordeal::protocols::primary_backup
