#pragma once
// Implements the client of a replicated service (Ongaro and Ousterhout 2014, section 8). It follows
// the servers' hints to find the leader, and resends a request until it gets a reply or times out.
// It is a library: a workload's client and the server of another system can both own one.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/lib/service_messages.hpp"

namespace ordeal::protocols::rsm {

struct RetryPolicy {
  sim::Duration timeout = std::chrono::seconds(1);  ///< The default for a request with its retries.
  sim::Duration attempt_timeout = std::chrono::milliseconds(100);  ///< For one attempt.
  sim::Duration backoff = std::chrono::milliseconds(50);  ///< Pause while no leader is known.
  bool retries = true;  ///< If false, a request that may have taken effect is not sent again.
};

class ServiceClient {
 public:
  /// Sends through `node`, which must be the handle of the service's component, if it has one.
  /// A `process` below kPreassignedSessions has a session from the start, and must be unique among
  /// the service's clients. Any other client registers a session in its first execute(). REQUIRES:
  /// `servers` is not empty.
  ServiceClient(sim::Node& node, std::vector<sim::NodeId> servers, RetryPolicy policy,
                std::optional<ProcessNumber> process = std::nullopt);

  /// Sends a command that takes effect at most once, however often it is retried. Blocks until
  /// there is a reply, or returns nullopt after `timeout` or if the session has expired. The
  /// command may then have taken effect, or may still do so, but not after this client's next
  /// command. After an expiry, the next command registers a new session. REQUIRES: no other
  /// execute() of this client is in progress.
  template <class M>
  std::optional<ReplyTo<M>> execute(M command, std::optional<sim::Duration> timeout = {}) {
    const sim::Duration deadline = deadline_after(timeout);
    if (last_id_.session == 0 && !register_session(deadline)) return std::nullopt;
    ++last_id_.serial;
    return exchange(std::move(command), last_id_, deadline, policy_.retries);
  }
  /// Like execute(), for a query or an idempotent request, which may be processed several times.
  /// Several fibers may call it concurrently.
  template <class M>
  std::optional<ReplyTo<M>> call(M request, std::optional<sim::Duration> timeout = {}) {
    return exchange(std::move(request), {}, deadline_after(timeout), policy_.retries);
  }
  /// Returns the reason for Outcome::error after execute() has returned nullopt.
  std::string failure_reason() const { return has_expired_ ? "session expired" : "timeout"; }

  /// Sends all further requests only to the server named `name`, as Operation::through demands. Any
  /// other name, such as the empty one, restores failover.
  void pin(const std::string& name);
  bool is_pinned() const { return is_pinned_; }
  /// Returns the server that will be contacted next: after a reply, the one that sent it.
  sim::NodeId server() const { return servers_[target_]; }
  /// Contacts `server` next. Does nothing if it is not one of the servers, or the client is pinned.
  void prefer(sim::NodeId server);
  /// Describes the sender of the latest reply for Outcome::served_by: "n3, leader of term 5".
  std::string served_by(std::string_view term_name = "term") const;

 private:
  template <class M>
  std::optional<ReplyTo<M>> exchange(M request, RequestId id, sim::Duration deadline,
                                     bool retries) {
    if constexpr (require_request<M>()) {
      const sim::Payload reply = send(make_request(std::move(request), id), deadline, retries);
      if (reply) return reply.get<typename M::Reply>();
    }
    return std::nullopt;
  }
  sim::Duration deadline_after(std::optional<sim::Duration> timeout) const;
  bool register_session(sim::Duration deadline);
  sim::Payload send(sim::Payload request, sim::Duration deadline, bool retries);
  bool follow_hint(std::size_t rejecting, const Response& rejection);
  void fail_over(std::size_t failed);

  sim::Node& node_;
  std::vector<sim::NodeId> servers_;
  RetryPolicy policy_;
  std::size_t target_;  // index of the server to contact next
  bool is_pinned_ = false;
  std::uint64_t process_;
  RequestId last_id_;         // Its session is 0 while the client has none.
  bool has_expired_ = false;  // The latest execute() was refused.
  struct {
    sim::NodeId server;
    std::uint64_t term = 0;
    bool is_leader = false;
  } last_reply_;
};

}  // namespace ordeal::protocols::rsm
