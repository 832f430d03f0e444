#pragma once
// Defines the input of the fuzzer: a scenario, and the parts of it that every drawn scenario keeps.

#include <string>
#include <vector>

#include "protocols/api/fuzz_spec.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "tools/analysis/fuzz/fault_patterns.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The starting point of all scenarios that one `sim fuzz` draws.
struct FuzzTemplate {
  Scenario scenario;
  const protocols::ProtocolSpec* spec = nullptr;
  /// The paths of the keys that keep their values, as in `--set`, e.g. "network.loss" or "faults".
  std::vector<std::string> fixed = {};
  /// If not empty, exactly these kinds of fault are drawn.
  std::vector<std::string> fault_kinds = {};
  /// Names that were seen in trial runs. They supplement those that the protocol declares.
  Vocabulary observed = {};

  /// Returns true if `path`, a key above it or a key below it is fixed.
  bool is_fixed(const std::string& path) const;
};

/// The keys that the user wrote, as opposed to defaults.
struct StatedKeys {
  std::vector<std::string> set_paths;  ///< The paths of the `--set` options.
  bool is_file = false;                ///< False if the user named only a protocol.
  bool has_checks = false;
  bool has_groups = false;  ///< `nodes` is a list.
};

/// Fills in `base.fixed`, and removes the parts of `base.scenario` that make no sense under other
/// faults, such as its script and its expectation. Returns a warning for each part that the user
/// might miss.
std::vector<std::string> prepare_for_fuzzing(FuzzTemplate& base, const StatedKeys& stated);

/// Returns the protocol's own FuzzSpec or, if it has none, one derived from its other declarations
/// and from `base.scenario`. Either is then adapted to `base.fault_kinds`.
protocols::FuzzSpec fuzz_spec_of(const FuzzTemplate& base);

/// Returns a message about the first entry of `fuzz` that does not fit `spec`, such as an unknown
/// setting, or nullopt if all fit.
std::optional<std::string> find_mismatch(const protocols::FuzzSpec& fuzz,
                                         const protocols::ProtocolSpec& spec);

}  // namespace ordeal::tools
