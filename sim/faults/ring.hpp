#pragma once
// Defines a partition in which every node can reach a majority but no two nodes reach the same one
// (Jepsen's majorities-ring, Kingsbury 2013). The nodes form a ring, and each keeps only the links
// to its nearest neighbors. This exposes protocols that assume all nodes see the same majority.

#include <string>
#include <utility>
#include <vector>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class Ring final : public Fault {
 public:
  /// `order` lists the nodes around the ring. With three nodes, which are all neighbors, the link
  /// between the first and the last is cut.
  /// REQUIRES: at least three nodes.
  explicit Ring(std::vector<std::string> order) : order_(std::move(order)) {}
  std::string kind() const override { return "ring"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  std::vector<std::string> order_;
};

/// Returns the declaration of the fault kind `ring`.
FaultSpec ring_spec();

}  // namespace ordeal::sim
