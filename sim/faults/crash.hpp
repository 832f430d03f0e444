#pragma once
// Defines the crash fault, which simulates a power failure. Memory is lost, and unsynced writes are
// handled according to an UnsyncedWrites policy. Healing the fault restarts the nodes from the data
// left on their disks.

#include <string>
#include <utility>

#include "sim/disk/disk.hpp"
#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

/// Options for the period after a crash.
struct CrashOptions {
  /// Only the process died, so its host refuses calls instead of letting them time out.
  bool refuses_calls = false;
  /// The version to restart as (see World::add_version()); empty keeps the current one.
  std::string version = {};
};

class Crash final : public Fault {
 public:
  explicit Crash(Target target, UnsyncedWrites rule = UnsyncedWrites::random,
                 CrashOptions options = {})
      : target_(std::move(target)), rule_(rule), options_(std::move(options)) {}
  std::string kind() const override { return "crash"; }
  FaultFields fields() const override;
  /// Returns null if no node matches the target, or if all targets are already without power and no
  /// new version is to be installed.
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  Target target_;
  UnsyncedWrites rule_;
  CrashOptions options_;
};

/// Returns the scenario keyword for `rule`: "random", "lose-unsynced", "keep-unsynced",
/// "tear-unsynced" or "wipe".
std::string unsynced_writes_text(UnsyncedWrites rule);

/// Returns the declaration of the fault kind `crash`.
FaultSpec crash_spec();

}  // namespace ordeal::sim
