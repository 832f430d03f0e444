#pragma once
// Implements the view service, which decides the primary and the backups. It is the "master" of van
// Renesse and Schneider (2004, section 3) and, as in the paper, is assumed never to fail and to be
// always reachable.
//
// If the primary's heartbeats stop for too long, the service fences it by stopping the other
// members of its view, and then promotes one of them. An operator can also choose the new primary.

#include <map>
#include <optional>
#include <vector>

#include "protocols/primary_backup/messages.hpp"
#include "protocols/primary_backup/server.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::primary_backup {

class ViewService {
 public:
  using Handles = sim::Handles<Alive, Propose, Promote>;

  ViewService(sim::Node& node, const Options& options);
  void start();

  View on(const Alive& request, sim::NodeId from);
  View on(const Propose& proposal, sim::NodeId from);
  Promoted on(const Promote& request, sim::NodeId from);

 private:
  struct Candidate {
    sim::NodeId server;
    Standing standing;
  };

  void watch_leader();
  void replace_leader(std::optional<sim::NodeId> successor);
  std::vector<Candidate> stop(const View& view);

  sim::Node& node_;
  const Options options_;
  View view_;
  std::map<sim::NodeId, sim::Duration> last_contact_;
};

}  // namespace ordeal::protocols::primary_backup
