#pragma once
// Draws a complete, ordinary scenario from a seed: swarm testing (A. Groce et al., 2012) over the
// whole configuration, as in TigerBeetle's simulator. Every choice is a decision named `fuzz/...`.
// The draw never depends on the scenario's variant. See docs/design/triggered_faults.md.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/fuzz/fuzz_template.hpp"

namespace ordeal::tools {

/// The prefix of the names of the fuzzer's decisions.
inline constexpr std::string_view kFuzzDecisions = "fuzz/";

/// A drawn scenario with the decisions that produced it.
struct FuzzDraw {
  Scenario scenario;
  std::vector<sim::DecisionRecord> decisions;  ///< Only if they were requested.
  std::vector<sim::BadOverride> bad_overrides;
  std::vector<std::string> unused_overrides;
};

/// A pure function from seeds to scenarios.
class Fuzzer {
 public:
  /// `overrides` replace decisions of the draw.
  /// REQUIRES: find_mismatch() finds nothing in fuzz_spec_of(base).
  explicit Fuzzer(FuzzTemplate base, sim::Overrides overrides = {});

  /// Returns the scenario for `seed`, which is meant to be run with the same seed. Loading its
  /// resolved_text() yields an equivalent scenario. Printing is slow, so `resolved` and `hash` are
  /// not set.
  FuzzDraw draw(std::uint64_t seed, bool lists_decisions = false) const;

  const FuzzTemplate& base() const { return base_; }
  const protocols::FuzzSpec& fuzz_spec() const { return fuzz_; }
  const sim::Overrides& overrides() const { return overrides_; }
  /// Returns the settings whose values the draw varies, each with its distinct values.
  const RandomizedSettings& varied_settings() const { return varied_settings_; }
  /// Returns a hash of the inputs of the draw other than the seed and the protocol's code.
  std::uint64_t hash() const;

 private:
  FuzzTemplate base_;
  protocols::FuzzSpec fuzz_;
  sim::Overrides overrides_;
  RandomizedSettings varied_settings_;
};

}  // namespace ordeal::tools
