#pragma once
// Defines the registry of all fault kinds. The scenario parser uses it, and `sim list faults`
// prints it.

#include <cstdint>
#include <span>
#include <string_view>

namespace ordeal::sim {

/// Specifies whether random generators may produce a fault kind.
enum class Drawn : std::uint8_t {
  yes,
  by_name,  ///< Only if named explicitly, not by "all", because few protocols tolerate it.
  no,       ///< Never: it needs scenario-specific parameters, such as a message type or bandwidth.
};

/// Describes one kind of fault.
struct FaultSpec {
  std::string_view kind;       ///< E.g. "partition".
  std::string_view lasts_key;  ///< The scenario key for its duration, e.g. "heal_after".
  std::string_view heal_verb;  ///< The word reported when it ends, e.g. "healed".
  std::string_view about;      ///< A one-line description.
  std::string_view example;    ///< An example in flow-style YAML, without the start time.
  Drawn drawn = Drawn::yes;
};

/// Returns all fault kinds, in display order.
std::span<const FaultSpec> fault_table();

/// Returns the entry for `kind`, or null if there is none.
const FaultSpec* find_fault(std::string_view kind);

}  // namespace ordeal::sim
