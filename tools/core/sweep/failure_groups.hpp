#pragma once
// Groups the failures of many runs by their key and by the kinds of fault that they need. See
// docs/design/failures.md.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {

/// The seeds with one failure, or with one other outcome than a plain pass.
struct FailureGroup {
  RunVerdict verdict = RunVerdict::violation;
  FailureKey key = {};
  std::string title = {};  ///< The description in the first seed.
  std::uint64_t seeds = 0;
  std::uint64_t first_seed = 0;
  int line = 0;
  bool expected = false;
  bool is_known = false;
  std::optional<std::vector<std::string>> needs = {};  ///< See RunFailure.
  bool has_sibling = false;                  ///< Another group has this key and needs other faults.
  std::optional<FailurePattern> focus = {};  ///< focus_for() the first seed.
  sim::Overrides without_other_faults = {};  ///< For the first seed; see RunFailure.
  sim::Overrides control_overrides = {};     ///< For the first seed; see ChoiceResult.

  /// Returns the code, such as "LIN001", or the verdict, such as "broken", if there is no code.
  std::string label() const { return key.code.empty() ? run_verdict_text(verdict) : key.code; }
  /// Returns e.g. " (needs power_cut)" if that distinguishes this group, or else "".
  std::string needs_text() const;
};

/// Counts the seeds of each group. A run is in as many groups as it has failures.
class FailureGroups {
 public:
  /// Beyond this many groups, further ones are combined by verdict.
  static constexpr std::size_t kGroupsMax = 200;

  /// Returns the indices of the groups of `record`, beginning with that of its leading failure.
  std::vector<std::size_t> add(const RunRecord& record);
  /// Returns the groups in the order of their first seeds.
  const std::vector<FailureGroup>& all() const { return groups_; }

 private:
  std::size_t index_of(FailureGroup group);

  std::vector<FailureGroup> groups_;
};

/// Separates failures that have one key but need different kinds of fault.
class FailureClassifier {
 public:
  /// Sets RunFailure::needs for the leading failure of `record`. The first failure with a key gets
  /// a minimal set of kinds. A later one gets the same set if it vanishes without those kinds, or
  /// else a set of its own. If it needs only some of them, the set is narrowed. That takes a run of
  /// `reproducer`, so after the first 32 only one in 16 is tested, and each that lacks those kinds.
  /// `known` are the scenario's known failures.
  void classify(RunRecord& record, const Reproducer& reproducer,
                const std::vector<KnownFailure>& known);

 private:
  using Kinds = std::set<std::string>;
  struct Classes {
    std::vector<Kinds> needs;  // disjoint
    std::uint64_t failures = 0;
  };

  Kinds needs_of(RunFailure& failure, const RunRecord& record, const Reproducer& reproducer,
                 const Kinds& known);

  std::map<FailureKey, Classes> classes_;
};

}  // namespace ordeal::tools
