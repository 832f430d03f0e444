#pragma once
// Defines a fault that permanently flips one bit on a node's disk (silent corruption). The node
// cannot notice until it reads the file again.

#include <string>
#include <utility>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class BitFlip final : public Fault {
 public:
  /// If `file` is empty, the decision `<fault>/file` picks one of the files that contain durable
  /// data. The decision `<fault>/bit` picks the bit.
  explicit BitFlip(Target target, std::string file = "")
      : target_(std::move(target)), file_(std::move(file)) {}
  std::string kind() const override { return "bit_flip"; }
  FaultFields fields() const override;
  /// Returns null if no node matches the target or its disk has no durable data in the file.
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
  std::string file_;
};

/// Returns the declaration of the fault kind `bit_flip`.
FaultSpec bit_flip_spec();

}  // namespace ordeal::sim
