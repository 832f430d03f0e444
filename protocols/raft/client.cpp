#include "protocols/raft/client.hpp"

#include <algorithm>

#include "sim/world.hpp"

namespace ordeal::protocols::raft {
namespace {

// Servers never expire a session, and every snapshot holds all of them. Therefore only the first
// processes of a run get a session of their own. Later processes share one session per machine and
// put their number into the upper half of the serial number, like the epoch of a Kafka producer. A
// command that an earlier process abandoned can then take effect only until the next command does.
constexpr std::uint64_t kOwnSessionsMax = 256;

}  // namespace

RaftClient::RaftClient(const Cluster& cluster, sim::Node& machine, int process,
                       const ClientOptions& options, RetryPolicy retry_policy)
    : machine_(machine),
      options_(options),
      retry_policy_(retry_policy),
      servers_(cluster.nodes),
      target_(static_cast<std::size_t>(process) % cluster.nodes.size()),
      home_(target_),
      session_(static_cast<std::uint64_t>(process) + 1) {
  if (session_ > kOwnSessionsMax) {
    serial_ = session_ << 32;
    session_ = kOwnSessionsMax + 1 + machine.id().value;
  }
  for (const sim::NodeId server : servers_) names_.push_back(cluster.world.node(server).name());
}

Outcome RaftClient::perform(const Operation& operation) {
  select_server(operation.through);
  const bool is_read = operation.function == Function::read;
  const std::size_t leader = target_;
  const bool reads_from_home = is_read && retry_policy_.read_from_home_server && !is_pinned_;
  if (reads_from_home) target_ = home_;
  const auto reply =
      is_read ? send_request(Read{operation.key})
              : send_request(Command{session_, ++serial_, operation.function, operation.key,
                                     operation.value, operation.expected});
  const std::string server = reply ? served_by(*reply) : "";
  if (reads_from_home) target_ = leader;
  if (!reply) return is_read ? Outcome::failed("timeout") : Outcome::in_doubt("timeout");
  Outcome outcome = reply->status == Status::mismatch ? Outcome::refused("not the expected value")
                                                      : Outcome::ok(reply->value);
  outcome.served_by = server;
  return outcome;
}

// Pins the operation to the server called `server_name`. If there is no such server, unpins it and
// keeps the previous target.
void RaftClient::select_server(const std::string& server_name) {
  const auto found = std::find(names_.begin(), names_.end(), server_name);
  is_pinned_ = found != names_.end();
  if (is_pinned_) target_ = static_cast<std::size_t>(found - names_.begin());
}

// Sends `message` until a server handles it. Returns the reply and leaves `target_` at that server.
// Returns nullopt on timeout, or after an indeterminate attempt if retries are disabled.
template <class Message>
std::optional<ClientReply> RaftClient::send_request(const Message& message) {
  const sim::Duration deadline = machine_.clock().monotonic() + options_.timeout;
  bool redirected = false;
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return std::nullopt;
    const auto reply =
        machine_.call(servers_[target_], message, std::min(left, retry_policy_.request_timeout));
    if (!reply || reply->status == Status::deposed) {
      // The request may have taken effect, so sending it again counts as a retry.
      if (!options_.retries) return std::nullopt;
      try_next_server();
    } else if (reply->status == Status::not_leader) {
      // Follow a hint immediately, but back off after two hints in a row: two servers may each
      // believe that the other is the leader.
      redirected = redirect(*reply) && !redirected;
      if (!redirected) machine_.sleep(retry_policy_.backoff);
    } else {
      return reply;
    }
  }
}

// Switches to the leader named in `rejection` and returns true. If the reply names no other server,
// moves on to the next server and returns false. A pinned operation keeps its target.
bool RaftClient::redirect(const ClientReply& rejection) {
  if (is_pinned_) return false;
  const auto hint = rejection.leader
                        ? std::find(servers_.begin(), servers_.end(), *rejection.leader)
                        : servers_.end();
  if (hint == servers_.end() || *hint == servers_[target_]) {
    try_next_server();
    return false;
  }
  target_ = static_cast<std::size_t>(hint - servers_.begin());
  return true;
}

void RaftClient::try_next_server() {
  if (!is_pinned_) target_ = (target_ + 1) % servers_.size();
}

std::string RaftClient::served_by(const ClientReply& reply) const {
  const bool leads = reply.leader == servers_[target_];
  return names_[target_] + (leads ? ", leader of term " : ", follower in term ") +
         std::to_string(reply.term);
}

}  // namespace ordeal::protocols::raft
