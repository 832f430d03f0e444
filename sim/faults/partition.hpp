#pragma once
// Defines a network partition: nodes are split into groups, and messages between groups are dropped
// in both directions.

#include <string>
#include <utility>
#include <vector>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class Partition final : public Fault {
 public:
  /// The maximum number of groups. One side of the LinkSet is reserved for unlisted nodes.
  static constexpr std::size_t kGroupsMax = LinkSet::kSidesMax - 1;

  /// `groups` contains names of nodes or clients. Unlisted ones keep all their links, so clients
  /// can reach every group unless they are listed.
  /// REQUIRES: there are 2 to kGroupsMax groups, and they are disjoint.
  explicit Partition(std::vector<std::vector<std::string>> groups) : groups_(std::move(groups)) {}
  std::string kind() const override { return "partition"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  std::vector<std::vector<std::string>> groups_;
};

/// Returns the declaration of the fault kind `partition`.
FaultSpec partition_spec();

}  // namespace ordeal::sim
