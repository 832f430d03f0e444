#pragma once
// Implements the Paxos learner (Lamport 2001, sections 2.3 and 3). It learns chosen commands in any
// order and applies them in instance order to the state machine, so every server reaches the same
// state. The state is in memory only; a restarted server learns everything again.

#include <cstdint>
#include <map>
#include <vector>

#include "protocols/algorithms/paxos/messages.hpp"
#include "protocols/lib/replicated_log.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::paxos {

class Learner {
 public:
  Learner(sim::Node& node, rsm::StateMachine& machine) : node_(node), machine_(machine), log_(1) {}

  /// Records the decrees as chosen and applies those that no longer follow a gap. Ignores
  /// duplicates.
  void learn(const std::vector<Decree>& chosen);

  /// Returns the last applied instance, or 0 if none. All earlier instances are applied too.
  Instance applied() const { return log_.size() - 1; }
  /// Returns the applied decrees from instance `first` on.
  std::vector<Decree> applied_from(Instance first) const;
  /// Returns the state machine's result for `decree`, or `unknown` if its instance has not been
  /// applied or another value was chosen for it.
  rsm::Result<sim::Payload> result_of(const Decree& decree) const;
  /// Returns a hash of all decrees up to and including `instance`, in order.
  /// REQUIRES: instance <= applied().
  std::uint64_t fingerprint(Instance instance) const { return log_[instance].fingerprint; }

 private:
  struct AppliedDecree {
    Decree decree;
    sim::Payload result;
    std::uint64_t fingerprint = 0;
  };

  sim::Node& node_;
  rsm::StateMachine& machine_;
  std::vector<AppliedDecree> log_;       // by instance; [0] is a placeholder
  std::map<Instance, Decree> buffered_;  // chosen, but waiting for an earlier instance
};

}  // namespace ordeal::protocols::paxos
