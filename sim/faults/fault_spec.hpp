#pragma once
// Defines FaultSpec, the one declaration of a fault kind: its name, its typed parameters, how
// random generators draw it, and its traits. The scenario parser, `sim list faults`, the generators
// and the reports all work from it. Each kind defines its FaultSpec beside its effect, and
// registry.cpp lists them. See isolate.cpp for a small example.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/faults/fault.hpp"
#include "sim/faults/fault_draw.hpp"

namespace ordeal::sim {

/// The type of a fault's parameter. Each comment gives an example in scenario syntax and the C++
/// type under which FaultArguments stores the value.
enum class ParameterType : std::uint8_t {
  target,        ///< `leader`; Target
  groups,        ///< `[[n1], [n2, n3]]`; NodeGroups
  from_to,       ///< `{from: [n1], to: [n2]}`; NodeGroups with two elements
  ring,          ///< `[n1, n2, n3]`; NodeGroups with one element
  choice,        ///< one of FaultParameter::choices; its index as std::uint64_t
  boolean,       ///< `true`; bool
  text,          ///< any non-empty text; std::string
  name,          ///< an identifier; std::string
  version,       ///< a software version of the fault's target; std::string
  command,       ///< one of the `commands` of unmodified servers; std::string
  message_type,  ///< `Prepare` or `all`; std::string
  position,      ///< `2`, or `all` for 0; std::uint64_t
  probability,   ///< `20%`; Probability
  distribution,  ///< `1ms..5ms`; Distribution
  duration,      ///< `50ms`, which is positive; Duration
  offset,        ///< `-5s`; Duration
  drift,         ///< `200ppm`; std::int64_t
  bandwidth,     ///< `20kB/s`; bytes per second as std::uint64_t
  factor,        ///< `2.5`; hundredths as std::int64_t
};

/// Lists of names of nodes or clients.
using NodeGroups = std::vector<std::vector<std::string>>;

/// A part of the simulated node that a fault acts on but that external programs do not use.
enum class Facility : std::uint8_t { none, disk, clock, calls };

/// One option of a fault kind, such as `disk` in {crash: n1, disk: wipe}.
struct FaultParameter {
  std::string key = {};
  ParameterType type = ParameterType::target;
  /// Describes the value in error messages. The default is the key in quotation marks.
  std::string description = {};
  std::vector<std::string> choices = {};  ///< For ParameterType::choice.
  /// If not empty, the option is required, and the error for omitting it shows this example.
  std::string required_as_in = {};
  /// If true, neither this option nor any later one is checked after an error in the fault.
  bool skipped_after_error = false;
  Facility facility = Facility::none;              ///< The facility that `facility_choices` need.
  std::vector<std::string> facility_choices = {};  ///< A subset of `choices`.
};

/// The parsed parameters of one fault.
class FaultArguments {
 public:
  using Value = std::variant<Target, NodeGroups, bool, std::string, std::uint64_t, std::int64_t,
                             Probability, Distribution, Duration>;

  /// Returns the value of the kind's own key, e.g. the target in {crash: n1}.
  /// REQUIRES: T is the C++ type of FaultSpec::value_type.
  template <class T>
  const T& value() const {
    return std::get<T>(own_value);
  }
  /// Returns the option `key`, or nullopt if it was omitted.
  /// REQUIRES: T is the C++ type of that option.
  template <class T>
  std::optional<T> option(std::string_view key) const {
    const auto found = options.find(key);
    if (found == options.end()) return std::nullopt;
    return std::get<T>(found->second);
  }
  /// Returns the index of a ParameterType::choice option as a T. The default is the first choice.
  template <class T>
  T choice(std::string_view key) const {
    return static_cast<T>(option<std::uint64_t>(key).value_or(0));
  }

  Value own_value = {};
  std::map<std::string, Value, std::less<>> options = {};
  Links links = {};           ///< Only if FaultSpec::selects_links is set.
  bool has_duration = false;  ///< True if the key `for` is present.
};

/// A problem with a combination of options that are valid individually.
struct FaultDiagnostic {
  enum class Kind : std::uint8_t {
    no_effect,        ///< An error: the fault would change nothing.
    unused_duration,  ///< A warning: the fault is permanent, but has a duration.
  };
  Kind kind = Kind::no_effect;
  std::string message = {};
  std::string help = {};
};

/// The reason why a fault that found its target can still have no effect.
enum class IdleReason : std::uint8_t {
  no_traffic,
  no_matching_message,
  no_event,
  no_work,
  no_misbehavior,
  no_sync,
  file_not_read,
  clock_not_read,
  command_failed,
};

/// Classifies a fault for the liveness check, which may excuse a gray failure of a leader.
enum class GrayFailure : std::uint8_t {
  no,
  degradation,  ///< The target keeps working, but slowly or unreliably.
  partial_cut,  ///< The nodes disagree about which of them are reachable.
};

/// The kind of fault that the shrinker uses in place of this kind when it searches for a
/// counterexample on a small cluster. Substitutes make no random choices per message. They have
/// the same effect on a protocol, so kinds with the same substitute count as one cause of a
/// failure.
enum class Substitute : std::uint8_t {
  none,
  isolate,
  crash,
  pause,
  clock_step,
  drop,
  hold,
  duplicate
};

/// Draws a random fault. Returns null if it has no allowed target.
using DrawFault = FaultPointer (*)(FaultDraw& draw);

/// Declares one kind of fault.
struct FaultSpec {
  std::string_view kind = {};            ///< The scenario key, e.g. "partition".
  std::string_view about = {};           ///< A one-line description.
  std::string_view example = {};         ///< In flow-style YAML, without the start time.
  std::string_view duration_alias = {};  ///< The name that the key `for` had in version 0.2.
  std::string_view heal_verb = "ended";  ///< The word reported when it ends.

  // Parameters
  ParameterType value_type = ParameterType::target;  ///< The type of the value of `kind`.
  std::vector<FaultParameter> options = {};
  bool selects_links = false;  ///< Also accepts one of `links`, `touching` and `link`.
  /// Optionally checks the combination of options. Must not call FaultArguments::value().
  std::optional<FaultDiagnostic> (*validate)(const FaultArguments& arguments) = nullptr;
  /// Creates the fault from valid arguments.
  FaultPointer (*make)(const FaultArguments& arguments) = nullptr;

  // Random generation
  /// Null if the kind cannot be drawn; every built-in kind can.
  DrawFault draw = nullptr;
  /// If false, `random: all` omits the kind: few protocols tolerate it, or it would change seeds.
  bool is_drawn_by_default = true;
  /// An optional second name for generators, which is drawn by `draw_alias`.
  std::string_view alias = {};
  DrawFault draw_alias = nullptr;

  // Traits
  Facility facility = Facility::none;
  IdleReason idle_reason = IdleReason::no_traffic;
  GrayFailure gray_failure = GrayFailure::no;
  Substitute substitute = Substitute::none;
  /// If true, the victim does not count as healthy after the fault either.
  bool leaves_damage = false;
};

}  // namespace ordeal::sim
