// Declares the configurations and faults under which `sim fuzz` expects `messaging` to be correct.
// It draws a guarantee first, and then only designs that provide it.
#include "protocols/api/fuzz_spec.hpp"

#include "protocols/patterns/messaging/spec.hpp"

namespace ordeal::protocols::messaging {

FuzzSpec fuzz_spec() {
  const FuzzCondition exactly_once{"guarantee", "exactly_once"};
  const FuzzCondition at_least_once{"guarantee", "at_least_once"};
  const FuzzCondition at_most_once{"guarantee", "at_most_once"};
  const FuzzCondition queue{"transport", "queue"};
  const FuzzCondition direct{"transport", "direct"};
  FuzzSpec fuzz;
  fuzz.nodes = {1, 2, 2, 3, 4};
  fuzz.settings = {
      {"guarantee", {"exactly_once", "exactly_once", "at_least_once", "at_most_once"}},
      {"transport", {"queue", "queue", "queue", "direct"}},
      {"ack", {"before_processing", "before_processing", "after_processing"}, {at_most_once}},
      {"dedup", {"off", "consumer", "broker", "both"}, {queue, at_least_once}},
      {"dedup", {"broker", "broker", "both"}, {queue, {"ack", "before_processing"}}},
      {"dedup", {"consumer", "both"}, {queue}},
      {"dedup", {"consumer", "off"}, {at_least_once}},
      {"id_recorded", {"with_effect", "before_effect"}, {at_most_once}},
      {"id_recorded", {"with_effect", "after_effect"}, {at_least_once}},
      {"dedup_window", {"0s", "100ms"}, {at_least_once}},
      {"dedup_ids", {"1000000000", "2"}, {at_least_once}},
      {"subscriptions", {"1", "1", "2"}},
      {"ordering", {"none", "per_key"}},
      {"require_order", {"on"}, {exactly_once, direct}},
      {"require_order", {"on", "on", "off"}, {exactly_once, {"ordering", "per_key"}}},
      {"work", {"5ms", "0s", "30ms"}},
      {"request_timeout", {"200ms", "100ms"}},
      {"visibility_timeout", {"500ms", "100ms", "20ms"}},
      {"heartbeat", {"0s", "0s", "50ms"}},
      {"requeue", {"original", "front", "back"}},
      {"max_deliveries", {"1000000000", "1000000000", "2"}, {{"require_order", "off"}}},
      {"capacity", {"1000000000", "1000000000", "5"}},
      {"overflow", {"reject", "drop_newest", "drop_oldest"}, {at_most_once}},
      {"retention", {"0s", "300ms"}, {at_most_once}},
      {"checksum", {"end_to_end", "end_to_end", "per_hop", "none"}},
      {"error_correction", {"off", "on"}},
      {"disk_copies", {"1", "1", "2"}},
  };
  fuzz.workloads = {
      {"counter", "counter", {exactly_once, direct}},
      {"register", "linearizable", {exactly_once, direct}},
      {"counter", "counter", {exactly_once, {"max_deliveries", "1000000000"}}, "eventual"},
      {"counter", kEventualConsistency, {{"guarantee", "!at_least_once"}}, "weak"},
      {"register",
       kEventualConsistency,
       {{"guarantee", "!at_most_once"}, {"max_deliveries", "1000000000"}}},
      {"register",
       kEventualConsistency,
       {{"guarantee", "!at_most_once"}, {"max_deliveries", "2"}},
       "weak"},
      {"register", kEventualConsistency, {at_most_once}, "weak"},
  };
  fuzz.commands = {{"flip_bit", {}, {{"checksum", "end_to_end"}, {"error_correction", "on"}}}};
  fuzz.faults.push_back({.name = "unchecked_corrupt",
                         .kind = "corrupt",
                         .weight = 4,
                         .choices = {{"checksum", "false"}},
                         .when = {{"checksum", "!none"}}});
  // Without an id in the same transaction, the database applies a duplicated request twice.
  fuzz.restrict_faults({"duplicate"}, {"guarantee", "!at_most_once"});
  fuzz.favor_faults({"stall", "kill"}, 3);
  fuzz.run_time = std::chrono::seconds(5);
  fuzz.recovery_time = std::chrono::seconds(6);
  return fuzz;
}

}  // namespace ordeal::protocols::messaging
