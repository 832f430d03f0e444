// Declares the configurations and faults under which `sim fuzz` expects the views to converge. Dual
// writes, unchecked fills and unconditional appends are unsafe, so they are drawn only on request.
#include "protocols/api/fuzz_spec.hpp"

#include "protocols/patterns/data_sync/spec.hpp"

namespace ordeal::protocols::data_sync {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {3};  // the only group that can have a minority
  const FuzzCondition has_database = {"sync", "!event_sourcing"};
  fuzz.settings = {
      {"sync", {"outbox", "cdc", "event_sourcing"}},
      {"capture", {"visible", "flushed"}, {{"sync", "cdc"}}},
      {"reads", {"cache", "cache", "database", "index", "search"}},
      {"session_tokens", {"off", "on"}, {{"reads", "!database"}}},
      {"session_tokens", {"off", "on"}, {{"sync", "event_sourcing"}}},
      {"cache", {"invalidate", "update"}},
      // A lease does not help if the cache hears of a change before the database shows it.
      {"cache_fill", {"versioned", "leased"}, {has_database, {"capture", "visible"}}},
      {"cache_ttl", {"0s", "0s", "0s", "200ms"}},
      {"transaction_time", {"0s..2ms", "0s..40ms"}},
      {"standby_delay", {"0s", "0s", "0s..40ms"}},
      {"poll_interval", {"50ms", "10ms"}},
      {"checkpoint_interval", {"1s", "200ms"}},
      {"batch_max", {"100", "100", "3"}},
      {"snapshot_every", {"10", "1", "50"}},
  };
  const FuzzConditions has_sessions = {{"session_tokens", "on"}};
  fuzz.workloads = {
      {"register", kEventualConsistency, {}, "real-time"},
      {"register", "linearizable", {has_database, {"reads", "database"}}},
      {"register", "read-your-writes", has_sessions, {}, {"cas", "delete"}},
      {"register", "monotonic-reads", has_sessions, {}, {"cas", "delete"}},
  };
  fuzz.run_time = std::chrono::seconds(5);
  fuzz.recovery_time = std::chrono::seconds(2);
  fuzz.served_within = std::chrono::seconds(3);
  return fuzz;
}

}  // namespace ordeal::protocols::data_sync
