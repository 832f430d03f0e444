// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::isolation {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {1};
  fuzz.settings = {
      {"isolation",
       {"read_uncommitted", "read_committed", "repeatable_read", "two_phase_locking",
        "optimistic_by_version", "optimistic_by_time", "snapshot", "serializable_snapshot"}},
      {"idle_timeout", {"1s", "300ms"}},
  };
  const FuzzCondition serializable = {
      "isolation",
      "two_phase_locking|optimistic_by_version|optimistic_by_time|serializable_snapshot"};
  for (const char* kind : {"list-append", "rw-register"}) {
    fuzz.workloads.insert(fuzz.workloads.end(),
                          {{kind, "strict-serializable", {serializable}},
                           {kind, "read-uncommitted", {{"isolation", "read_uncommitted"}}},
                           {kind, "strong-snapshot-isolation", {{"isolation", "snapshot"}}},
                           {kind, "read-committed", {{"isolation", "read_committed"}}}});
  }
  // Read uncommitted forbids only write cycles, so another checker looks at the values that are
  // read.
  fuzz.workloads.push_back(
      {"list-append", kEventualConsistency, {{"isolation", "read_uncommitted"}}, "weak"});
  // Repeatable read allows phantoms (Berenson et al. 1995), and an appended element is one.
  const FuzzCondition repeatable = {"isolation", "repeatable_read"};
  fuzz.workloads.push_back({"rw-register", "repeatable-read", {repeatable}});
  fuzz.workloads.push_back({"list-append", "read-committed", {repeatable}});
  fuzz.workloads.push_back({"bank", "bank", {serializable}});
  return fuzz;
}

}  // namespace ordeal::protocols::isolation
