#pragma once
// Implements the view service, which decides the primary and the backups. It is the "master" of van
// Renesse and Schneider (2004, section 3) and, as in their prototype, is replicated by consensus.
//
// The current view is replicated state. Failure detection is not: only the service's leader
// receives heartbeats, and a new leader starts its timeouts afresh. If the primary's heartbeats
// stop for too long, the leader fences it by stopping the other members of its view, and then
// promotes one of them. An operator can also choose the new primary.
//
// A failover has no replicated state until its view is committed. If the leader fails before that,
// either its successor repeats the failover, or the primary is alive and removes the stopped
// backups, which then rejoin.

#include <map>
#include <optional>
#include <vector>

#include "protocols/algorithms/primary_backup/messages.hpp"
#include "protocols/algorithms/primary_backup/server.hpp"
#include "protocols/lib/replica.hpp"

namespace ordeal::protocols::primary_backup {

/// The replicated state of the view service.
struct Views {
  using Commands = sim::Handles<Propose>;
  using Queries = sim::Handles<GetView>;

  Views(sim::Node& host, const View& first) : node(host), state(first) {}
  /// The first proposal for the next view number wins. Returns the current view.
  View apply(const Propose& proposal);
  View query(const GetView&) const { return state; }

  sim::Node& node;  ///< only for trace events
  View state;
};

class ViewService {
 public:
  ViewService(sim::Node& machine, const Options& options, const consensus::Group& group);
  void start() { replica_.start(); }

 private:
  struct Candidate {
    sim::NodeId server;
    Standing standing;
  };

  void watch_primary(rsm::Epoch epoch);
  rsm::Result<View> on_heartbeat(sim::NodeId from);
  rsm::Result<Promoted> promote(const Promote& request);
  void replace_primary(rsm::Epoch epoch, std::optional<sim::NodeId> successor);
  std::vector<Candidate> stop(const View& view);
  const View& view() const { return replica_.machine().state; }

  sim::Node& node_;  // the service's component
  const Options options_;
  rsm::Replica<Views> replica_;

  // The leader's volatile state, which is reset for each epoch
  std::map<sim::NodeId, sim::Duration> last_contact_;
  View announced_early_;  // empty if Rules::view_is_committed_first holds
};

}  // namespace ordeal::protocols::primary_backup
