// Declares the top-level keys of a scenario, and those of its environment and workload.
#include <limits>

#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/value_types.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

// Returns a map whose keys depend on its `kind`. Without a kind, they depend on the protocol.
ValueType any_workload_type() {
  const KeySet first = ScenarioKeys::workload(workload_table().front());
  std::vector<ValueType> parts = {types::open_map({*first.find("kind")})};
  for (const WorkloadSpec& spec : workload_table()) {
    parts.push_back(types::when(types::having("kind", types::choice({std::string(spec.name)})),
                                ScenarioKeys::workload_type(spec)));
  }
  return types::all_of(parts);
}

// Only the schema needs the type, so a scenario without a graph does not load that backend.
KeySpec graph_section(const std::string& name, const char* about) {
  const auto type = [name]() -> ValueType {
    return make_service_graph_backend(nullptr)->keys(KeyScope::scenario).find(name)->type;
  };
  return {name, types::named(name, type), about};
}

}  // namespace

KeySet ScenarioKeys::scenario() {
  using types::named;
  return {
      {"sim", types::choice({"1"}), "the version of the format", kRequiredKey},
      {"scenario", types::name(), "the name of the scenario; default: the file name"},
      {"about", types::text(), "a free-text description"},
      {"nodes", named("nodes", nodes_type), "the nodes and the protocol or program that they run"},
      graph_section("services", "a call graph of services, by name; it replaces `nodes`"),
      graph_section("requests", "the classes of requests that clients send to `services`, by name"),
      {"clients", named("clients", [] { return types::map(keys_of_all_backends(clients)); }),
       "the clients, each of which runs one operation at a time"},
      {"network", named("network", [] { return types::map(network()); }),
       "the behavior of the network in the absence of faults"},
      {"disk", types::map(disk()), "the behavior of the disks in the absence of faults"},
      {"clocks", types::list(types::map(clock()), 0), "the clocks that are wrong from the start"},
      {"workload", named("workload", any_workload_type), "the operations that clients issue"},
      {"time", types::map(time()), "the duration of the run, in simulated time"},
      {"faults", types::list(named("fault", fault_type), 0), "faults and generators of faults"},
      {"steps", types::list(named("step", step_type)), "a script, whose steps run in order"},
      {"check", types::list(named("check", check_type)),
       "the checks; default: the workload's checker and the protocol's invariants"},
      {"expect", types::any_of({types::choice(expected_verdicts()), types::map(expect())}),
       "the expected verdict"},
      {"guards", named("guards", [] { return types::map(guards(true)); }),
       "for a regression: the failure that it guards against"},
      {"seeds", types::count_range(), "the seeds to run: a range, or N for 1..N"},
      {"randomness", types::choice({"seeded", "none"}),
       "with none, every decision that is not overridden takes its default value"},
      {"override", types::dictionary(types::text()),
       "fixed values of decisions, such as {faults/2/happens: false}"},
      {"limits", types::map(limits()), "the limits at which a run is stopped"}};
}

KeySet ScenarioKeys::network() {
  return {
      {"latency", distribution_type(), "the latency of a message"},
      {"loss", types::fraction(), "the fraction of messages that are lost"},
      {"duplicate", types::fraction(), "the fraction of messages that are duplicated"},
      {"reorder", types::fraction(), "the fraction of messages that are reordered"},
      {"reorder_by", distribution_type(), "the additional delay of a reordered message"},
      {"fifo", types::boolean(), "whether every link delivers messages in the order of sending"},
      {"in_flight", types::choice({"lost", "arrives"}),
       "the fate of a message that is in flight when its link is cut"},
      {"between_zones", types::any_of({distribution_type(), types::list(types::map(zone_pair()))}),
       "the latency between all zones, or between each listed pair"}};
}

KeySet ScenarioKeys::zone_pair() {
  return {{"zones", types::list(types::text(), 2), "two zones", kRequiredKey},
          {"latency", distribution_type(), "the latency in both directions", kRequiredKey}};
}

KeySet ScenarioKeys::disk() {
  return {{"sync", distribution_type(), "the duration of a sync"},
          {"semantics", types::choice({"posix", "ext4"}),
           "the guarantees for unsynced changes at a power cut"}};
}

KeySet ScenarioKeys::clock() {
  return {{"node", types::text(), "a node or client", kRequiredKey},
          {"drift", types::drift(), "the error of the clock's rate"},
          {"offset", types::offset(), "the initial error of the wall clock"}};
}

KeySet ScenarioKeys::time() {
  return {{"run", types::duration(), "the phase in which clients work and faults are injected"},
          {"recover", types::duration_range(),
           "the following phase, in which all faults are healed; within a range, it lasts until "
           "liveness is decided"}};
}

KeySet ScenarioKeys::limits() {
  const ValueType events = types::count(1, std::numeric_limits<std::int64_t>::max());
  return {{"events", events, "the number of events in a run"},
          {"events_per_instant", events, "the number of events at one instant of simulated time"},
          {"stack", types::size(), "the stack size of a fiber"}};
}

KeySet ScenarioKeys::distribution(const std::string& kind) {
  const std::vector<std::string> kinds = {"constant", "uniform", "exponential", "lognormal"};
  if (kind.empty()) {
    std::vector<KeySet> sets;
    for (const std::string& each : kinds) sets.push_back(distribution(each));
    return KeySet::merged(sets);
  }
  const KeySpec selector = {"kind", types::choice(kinds), "the kind of distribution", kRequiredKey};
  const auto required = [](const char* key, const char* about) {
    return KeySpec{key, types::duration(), about, kRequiredKey};
  };
  const KeySpec shift = {"min", types::duration(), "a duration that is added to each sample"};
  if (kind == "constant") return {selector, required("value", "the value of every sample")};
  if (kind == "uniform") {
    return {selector, required("min", "the lower bound"), required("max", "the upper bound")};
  }
  if (kind == "exponential") return {selector, required("mean", "the mean"), shift};
  return {selector,
          required("median", "the median"),
          {"sigma", types::decimal(0, 4), "the standard deviation of the logarithm", kRequiredKey},
          shift};
}

ValueType ScenarioKeys::distribution_type() {
  return types::named("distribution", [] {
    const KeySpec selector = *distribution("").find("kind");
    std::vector<ValueType> parts = {types::open_map({selector})};
    for (const std::string& kind : selector.type.choices) {
      parts.push_back(types::when(types::having("kind", types::choice({kind})),
                                  types::map(distribution(kind))));
    }
    return types::time_or(types::duration_range(), types::all_of(parts));
  });
}

KeySet ScenarioKeys::workload(const WorkloadSpec& spec) {
  KeySet keys = {{"kind", types::text(), "the workload; default: the protocol's first one"},
                 {"rate", types::rate(), "the mean rate of operations per client"},
                 {"arrivals", types::named("arrivals", [] { return types::map(arrivals()); }),
                  "open-loop load: requests arrive whether or not earlier ones have finished"}};
  for (const WorkloadParameterSpec& number : spec.numbers) {
    keys.add({std::string(number.name),
              types::count(static_cast<std::uint64_t>(number.least),
                           static_cast<std::uint64_t>(number.greatest)),
              std::string(number.about)});
  }
  if (spec.name == kCommandsWorkload) {
    keys.add({"commands", types::list(types::text()), "the requests to draw from"});
  } else if (!spec.mix.empty()) {
    keys.add({"mix", types::map(mix(spec)), "the fraction of each operation; the sum is 100%"});
  }
  const auto popularity = [] {
    return types::any_of({types::choice(key_distribution_names()), types::map(key_distribution())});
  };
  keys.add_all(
      {{"operations", types::count(0, 1'000'000'000), "the number of operations of all clients"},
       {"final_reads", types::choice({"none", "one", "all"}),
        "the clients that read all data after the faults are healed"},
       {"distribution", types::named("key_distribution", popularity), "the popularity of keys"}});
  if (spec.accepts_text_values) {
    keys.add({"values", types::choice({"integer", "text"}), "the type of the written values"});
  }
  return keys;
}

ValueType ScenarioKeys::workload_type(const WorkloadSpec& spec) {
  return types::named("workload." + std::string(spec.name),
                      [&spec] { return types::map(workload(spec)); });
}

KeySet ScenarioKeys::arrivals() {
  return {
      {"rate", types::rate(), "the mean rate of requests, in total over all clients"},
      {"profile", types::list(types::map(profile_point())), "a rate that changes over time"},
      {"bursts", types::list(types::map(burst())), "additional requests that arrive at once"},
      {"process", types::choice({"poisson", "uniform"}), "random or equal gaps between requests"},
      {"concurrency", types::count(1, kConcurrencyMax),
       "the limit on outstanding operations; further requests wait"}};
}

KeySet ScenarioKeys::profile_point() {
  return {{"at", types::duration(), "the time from which the rate applies", kRequiredKey},
          {"rate", types::rate(), "the mean rate of requests", kRequiredKey},
          {"ramp", types::boolean(), "whether the rate changes linearly from the previous point"}};
}

KeySet ScenarioKeys::burst() {
  return {{"at", types::duration(), "the time of the burst", kRequiredKey},
          {"count", types::count(1, 10'000'000), "the number of requests", kRequiredKey}};
}

KeySet ScenarioKeys::mix(const WorkloadSpec& spec) {
  KeySet keys;
  for (const MixSpec& part : spec.mix) {
    keys.add({std::string(part.name), types::fraction(), "the fraction of this operation"});
  }
  return keys;
}

std::vector<std::string> ScenarioKeys::key_distribution_names() {
  return {"uniform", "zipf", "hotspot"};
}

KeySet ScenarioKeys::key_distribution() {
  return {{"zipf", types::decimal(0, 10), "the exponent s: the k-th key has the weight 1 / k^s"},
          {"hotspot", types::map(hotspot()), "a few keys receive most operations"}};
}

KeySet ScenarioKeys::hotspot() {
  return {{"keys", types::count(1, 10'000), "the number of hot keys"},
          {"share", types::fraction(), "the fraction of operations that use the hot keys"}};
}

}  // namespace ordeal::tools
