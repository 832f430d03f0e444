#pragma once
// Implements a stateless proxy, like twemproxy or mongos, that caches the layout.

#include "protocols/patterns/partitioning/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::partitioning {

class Router {
 public:
  using Handles = sim::Handles<Access, Poison>;

  Router(sim::Node& node, const Options& options) : node_(node), options_(options) {}

  /// Forwards the operation to the owner of its key. Does not reply while the router hangs.
  std::optional<Accessed> on(const Access& access, sim::NodeId from);
  Done on(const Poison& poison, sim::NodeId from);

 private:
  sim::Node& node_;
  const Options options_;
  Placement placement_{options_};
  sim::Duration hangs_until_ = sim::Duration::min();  // on the monotonic clock
};

}  // namespace ordeal::protocols::partitioning
