#pragma once
// Declares the keys of the scenario format: their names, types and descriptions. The parsers check
// maps against these declarations, and `sim schema` prints them. A backend declares its own keys in
// NodeBackend::keys().
//
// To add a key, add it to the function for its map. To add a map, add a function, and use
// types::map() of it as the type of the key that holds the map.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/scenario/key_set.hpp"

namespace ordeal::checkers {
struct CheckerSpec;
}
namespace ordeal::protocols {
struct CommandSpec;
struct ProtocolSpec;
}  // namespace ordeal::protocols
namespace ordeal::sim {
struct FaultSpec;
}

namespace ordeal::tools {

class NodeBackend;
struct WorkloadSpec;

inline constexpr std::uint64_t kNodesMax = 1'000;
inline constexpr std::uint64_t kClientsMax = 1'000;

/// How a fault starts: at a time or trigger, periodically, or as a step of the script.
enum class FaultStart : std::uint8_t { planned, repeated, step };

/// Each function returns the keys of one kind of map, or the type of a value with several forms.
/// The values that depend on the protocol have a general type here, which `sim schema` narrows.
struct ScenarioKeys {
  // section_keys.cpp
  static KeySet scenario();
  static KeySet network();
  static KeySet zone_pair();
  static KeySet disk();
  static KeySet clock();
  static KeySet time();
  static KeySet limits();
  /// `kind` is a kind of distribution, or empty for the keys of all kinds.
  static KeySet distribution(const std::string& kind);
  static ValueType distribution_type();
  static KeySet workload(const WorkloadSpec& spec);
  static ValueType workload_type(const WorkloadSpec& spec);
  static KeySet arrivals();
  static KeySet profile_point();
  static KeySet burst();
  static KeySet mix(const WorkloadSpec& spec);
  static std::vector<std::string> key_distribution_names();
  static KeySet key_distribution();
  static KeySet hotspot();

  // node_keys.cpp
  static ValueType nodes_type();
  static KeySet nodes();
  static KeySet protocol_group();
  /// The keys that apply to the whole protocol, whichever group has them.
  static KeySet program();
  static KeySet version(const NodeBackend& backend);
  /// If `allow_lists` is true, a value may be a list from which each run draws one item.
  static KeySet settings(const protocols::ProtocolSpec& spec, bool allow_lists);
  static KeySet clients(const NodeBackend& backend);
  /// The keys `zones` and `racks`.
  static std::vector<KeySpec> placement();

  // fault_keys.cpp
  static ValueType fault_type();
  static KeySet fault(const sim::FaultSpec& spec, FaultStart start);
  static KeySet random_faults();
  static KeySet each_fault();
  /// The keys of all faults and generators.
  static KeySet any_fault();
  static KeySet trigger();
  static KeySet target();
  static KeySet domain();
  static ValueType node_list_type();
  static KeySet one_way_cut();
  static ValueType step_type();
  /// REQUIRES: `keyword` is in step_table().
  static KeySet step(const std::string& keyword);
  /// The keys of an `operator` step for a command that declares its arguments.
  static KeySet command(const protocols::CommandSpec& spec);
  static KeySet until();
  static KeySet result();

  // check_keys.cpp
  static ValueType check_type();
  /// The names of all checks, with the types of their options.
  static KeySet checks();
  /// The options of any checker, including those that have no effect on `spec`.
  static KeySet checker(const checkers::CheckerSpec& spec);
  static KeySet available();
  static KeySet cost();
  /// The percentiles that a scenario can limit under `key` of cost().
  static KeySet cost_percentiles(std::string_view key);
  static KeySet goodput_check();
  static KeySet latency_check();
  static KeySet amplification_check();
  static KeySet recovery_check();
  static std::vector<std::string> expected_verdicts();
  static KeySet expect();
  static KeySet guards(bool has_binaries);
  static KeySet guard_condition();
};

}  // namespace ordeal::tools
