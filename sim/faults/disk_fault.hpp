#pragma once
// Defines temporary disk faults: syncs either stall, or fail as on a full or broken disk. A node
// whose Disk::sync() fails crashes, and is restarted when the fault ends.

#include <string>
#include <utility>

#include "sim/disk/disk.hpp"
#include "sim/faults/fault.hpp"

namespace ordeal::sim {

class DiskFault final : public Fault {
 public:
  DiskFault(Target target, SyncFaults trouble)
      : target_(std::move(target)), trouble_(std::move(trouble)) {}
  /// Returns "stall" or "write_error".
  std::string kind() const override;
  FaultFields words() const override;
  std::unique_ptr<ActiveFault> aim(FaultContext& stage, const std::string& name,
                                   std::string& text) const override;

 private:
  Target target_;
  SyncFaults trouble_;
};

}  // namespace ordeal::sim
