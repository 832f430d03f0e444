#include "protocols/api/fuzz_spec.hpp"

#include <algorithm>

#include "sim/core/failure.hpp"

namespace ordeal::protocols {
namespace {

std::vector<FuzzFault>::iterator fault_named(std::vector<FuzzFault>& faults,
                                             const std::string& name) {
  const auto found = std::ranges::find(faults, name, &FuzzFault::name);
  sim::require(found != faults.end(), "a FuzzSpec can restrict only the faults that it has");
  return found;
}

}  // namespace

// The weights favor the faults that change which node leads or what a node remembers.
std::vector<FuzzFault> default_faults() {
  return {
      {"crash", "crash", 6},
      {"lossy_crash", "crash", 10, {{"disk", "lose-unsynced"}}},
      {"kill", "kill"},
      {"write_error", "write_error"},
      {"stall", "stall", 3},
      {"pause", "pause", 10, {{"clocks", "run"}}},
      {"frozen_pause", "pause", 4, {{"clocks", "freeze"}}},
      {"slow_node", "slow_node"},
      {"clock_step", "clock", 4, {{"clock", "step"}}},
      {"clock_drift", "clock", 1, {{"clock", "drift"}}},
      {"partition", "partition", 8, {{"shape", "partition"}}},
      {"isolate", "isolate", 18},
      {"one_way", "one_way", 4},
      {"ring", "ring", 5},
      {"hold", "hold", 12},
      {"drop", "drop", 8},
      {"slow", "slow", 8, {}, false, 4},  // Delays add up, and must not outlast the recovery.
      {"loss", "loss", 3},
      {"duplicate", "duplicate"},
      {"reorder", "reorder"},
      {"throttle", "throttle"},
      {"corrupt", "corrupt"},
      {"client_crash", "crash", 1, {}, true},
      {"client_pause", "pause", 3, {{"clocks", "run"}}, true},
      {"client_frozen_pause", "pause", 2, {{"clocks", "freeze"}}, true},
      {"client_isolate", "isolate", 2, {}, true},
      {"client_clock", "clock", 1, {}, true},
  };
}

void FuzzSpec::restrict_faults(const std::vector<std::string>& names,
                               const FuzzCondition& condition) {
  for (const std::string& name : names) fault_named(faults, name)->when.push_back(condition);
}

void FuzzSpec::remove_faults(const std::vector<std::string>& names) {
  for (const std::string& name : names) faults.erase(fault_named(faults, name));
}

void FuzzSpec::favor_faults(const std::vector<std::string>& names, int factor) {
  for (const std::string& name : names) fault_named(faults, name)->weight *= factor;
}

void FuzzSpec::restrict_faults_except(const std::vector<std::string>& names,
                                      const FuzzCondition& condition) {
  for (FuzzFault& fault : faults) {
    if (std::ranges::count(names, fault.name) == 0) fault.when.push_back(condition);
  }
}

}  // namespace ordeal::protocols
