#pragma once
// Defines temporary disk faults: syncs either stall, or fail as on a full or broken disk. A node
// whose Disk::sync() fails crashes, and is restarted when the fault ends.

#include <string>
#include <utility>

#include "sim/disk/disk.hpp"
#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

class DiskFault final : public Fault {
 public:
  DiskFault(Target target, SyncFault sync_fault)
      : target_(std::move(target)), sync_fault_(std::move(sync_fault)) {}
  /// Returns "stall", "write_error" or "disk_full".
  std::string kind() const override;
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
  SyncFault sync_fault_;
};

/// Returns the declaration of the fault kind `stall`.
FaultSpec stall_spec();

/// Returns the declaration of the fault kind `write_error`.
FaultSpec write_error_spec();

/// Returns the declaration of the fault kind `disk_full`.
FaultSpec disk_full_spec();

}  // namespace ordeal::sim
