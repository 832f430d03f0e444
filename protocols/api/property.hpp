#pragma once
// Defines properties, which are assertions about the internal state of nodes during a run.
// Properties observe the events that programs emit with Node::emit(), and may also inspect the
// programs directly. The cost of one check must not grow with the length of the run.

#include <cstdint>
#include <optional>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::sim {
class FaultDriver;
}

namespace ordeal::protocols {

/// The kinds of property:
/// - `always`: an invariant, which must never be false.
/// - `sometimes`: a coverage condition. If it is never true, the run proves nothing, but it is not
///   a violation.
/// - `eventually`: a liveness condition, which must be true at the end of the run.
enum class PropertyKind : std::uint8_t { always, sometimes, eventually };

/// The runs in which a property must be checked, or come true, for a pass to mean something.
enum class RequiredIn : std::uint8_t { no_run, some_run, every_run };

/// The progress of the work that precedes the fault phase; see Properties::advance_setup().
enum class SetupState : std::uint8_t { running, complete, failed };

/// Distinguishes the ways in which one property can be violated. It has no times, counts, node
/// numbers or data values, so that one bug has one key in all runs. Each part may be empty.
struct ViolationKey {
  std::string subject = {};  ///< A node group, a test or a command.
  std::string cause = {};    ///< E.g. "exit 70" or "timeout".
  std::string site = {};     ///< The rule's source location, e.g. "properties.cpp:120".

  bool operator==(const ViolationKey&) const = default;
};

/// The first violation of a property with one key.
struct PropertyViolation {
  ViolationKey key;
  std::string description;  ///< E.g. "n1 and n3 both lead term 4".
  sim::Time at{};
  std::uint64_t event = 0;  ///< The index in the trace; 0 if unknown.
};

/// As a default argument, the source location of the caller.
struct CallSite {
  explicit CallSite(std::source_location location = std::source_location::current())
      : file(location.file_name()), line(static_cast<int>(location.line())) {}
  /// Returns e.g. "properties.cpp:120".
  std::string text() const;

  const char* file;
  int line;
};

/// One property and its results in a run.
struct Property {
  std::string name;  ///< E.g. "election-safety".
  PropertyKind kind = PropertyKind::always;
  std::uint64_t checks = 0;      ///< Number of checks (always), or of times it held (sometimes).
  std::uint64_t violations = 0;  ///< Number of times it was false (always, eventually).
  /// In the order of their occurrence. Beyond 1,000 keys, one entry stands for all others.
  std::vector<PropertyViolation> first_violations;
  /// The rules that have held at least once; see WorldProperties::expect(). Texts may repeat.
  std::vector<CallSite> held_rules;
  /// Set if an `eventually` property was false at the end of the run, but had not had the time that
  /// it may take. Describes the state, e.g. "n3 still has 4 undelivered hints".
  std::optional<std::string> pending;
  RequiredIn required_in = RequiredIn::no_run;

  bool is_violated() const { return kind == PropertyKind::sometimes ? false : violations > 0; }
  /// Returns the earliest violation, or an empty one if there is none.
  PropertyViolation first_violation() const {
    return first_violations.empty() ? PropertyViolation() : first_violations.front();
  }
};

/// A protocol-specific diagnostic, shown in the run's report.
struct Diagnostic {
  enum class Kind : std::uint8_t {
    note,
    log,
    log_files,
    test_output,
    stack,
    difference,
    timeline,
    commands,
    threads,
    unhandled_messages
  };

  std::string title;               ///< E.g. "Blocked while in doubt".
  std::vector<std::string> lines;  ///< E.g. "n2 holds x and y for n1.4, in doubt since 1.2 s".
  Kind kind = Kind::note;
  /// The check and the encoded ViolationKey of the failure that this explains; empty for any.
  std::string check = {};
  std::string subject = {};
};

/// A caveat to the verdict of a run.
struct Warning {
  std::string code;  ///< E.g. "EVD012"; may be empty.
  std::string text;

  bool operator==(const Warning&) const = default;
};

/// The extent to which a run is determined by its scenario, seed and overrides.
enum class Determinism : std::uint8_t {
  full,          ///< Fully deterministic, on every machine.
  same_machine,  ///< Deterministic with the same binaries on one machine, for traced programs.
  /// Deterministic as far as its external programs are; they act only in response to messages.
  lockstep,
  unchecked,         ///< Appears to be `lockstep`, but the run was not repeated to confirm that.
  nondeterministic,  ///< Timing varies between runs, because external programs run independently.
};

/// The log output of one node's program.
struct NodeLog {
  std::string node;
  std::string text;
};

/// Base class for the properties of one protocol. The run owns one instance, which is created
/// before the nodes start, observes the World, and is destroyed before the World.
class Properties {
 public:
  virtual ~Properties() = default;
  /// Called once per simulated second until it no longer returns `running`, if the scenario has a
  /// set-up phase, as the tests of an application do. `failed` ends the run.
  virtual SetupState advance_setup() { return SetupState::complete; }
  /// Called when the fault phase begins. `faults` lives until the run ends.
  virtual void before_faults(sim::FaultDriver& /*faults*/) {}
  /// Checks the `eventually` properties against the current state. Called repeatedly after the
  /// faults have been healed, to decide how long recovery lasts; only the results of the last call
  /// are kept. It must therefore have no effect other than those results. Not called if the run has
  /// no recovery phase, or was cut short.
  virtual void check_liveness() {}
  /// Called once at the end of the run, for checks of the final state that more time would not
  /// change. Not called if the run was cut short by a limit or another failure.
  virtual void finish() {}
  /// Called just before all faults are healed. It is the last chance to inspect the cluster as the
  /// faults left it.
  virtual void before_healing() {}
  /// Called just before the clients begin their final reads.
  virtual void before_final_reads() {}
  /// Returns false if an eventually consistent protocol has had too little time since the faults
  /// were healed. Unless the scenario fixes the recovery time, the final reads wait for this. An
  /// update that they missed otherwise makes the run inconclusive.
  virtual bool had_time_to_converge() const { return true; }
  /// Returns additional diagnostics after the run. Most protocols have none.
  virtual std::vector<Diagnostic> diagnostics() const { return {}; }
  /// Returns warnings that may affect the verdict.
  virtual std::vector<Warning> warnings() const { return {}; }
  /// Called at the end of the run. To run a check that takes simulated time, returns how much
  /// longer to run, and is then called again. Returns zero to end the run.
  virtual sim::Duration extend_run() { return {}; }
  virtual Determinism determinism() const { return Determinism::full; }
  /// Returns the logs of the programs that write any.
  virtual std::vector<NodeLog> logs() const { return {}; }
  /// Returns all declared properties with their results so far.
  virtual const std::vector<Property>& all() const { return properties_; }
  /// Returns the names of the properties that check_liveness() finds false now. Records nothing.
  virtual std::vector<std::string> unsatisfied_liveness();

 protected:
  /// Declares a property and returns its index for held() and violated().
  std::size_t declare(std::string_view name, PropertyKind kind,
                      RequiredIn required_in = RequiredIn::no_run) {
    Property property;
    property.required_in = required_in;
    property.name = name;
    property.kind = kind;
    properties_.push_back(std::move(property));
    return properties_.size() - 1;
  }
  /// Records that the property was checked and held.
  void held(std::size_t property) { ++properties_[property].checks; }
  /// As above, for one of its rules.
  void held(std::size_t property, CallSite rule);
  /// Records a violation. The description, time and trace index are kept only for the first one
  /// with each key.
  void violated(std::size_t property, ViolationKey key, std::string description, sim::Time when,
                std::uint64_t event);
  /// As above, for a property that can be violated in only one way.
  void violated(std::size_t property, std::string description, sim::Time when,
                std::uint64_t event) {
    violated(property, {}, std::move(description), when, event);
  }
  /// Records that an `eventually` property is false, but may still become true in time. Only the
  /// first description is kept.
  void pending(std::size_t property, std::string description) {
    if (!properties_[property].pending) properties_[property].pending = std::move(description);
  }

 private:
  std::vector<Property> properties_;
};

}  // namespace ordeal::protocols
