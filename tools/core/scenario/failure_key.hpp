#pragma once
// Defines the identity of a failure, and patterns over it. See docs/design/failures.md.

#include <compare>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/scenario/step.hpp"

namespace ordeal::tools {

/// Identifies a failure across seeds and variations of a scenario. It has no times, counts or data
/// values. Two runs have the same failure if they have a failure with the same key.
struct FailureKey {
  std::string code = {};     ///< E.g. "PRP001", "LIN001", "CRS002"; may be empty for a broken run.
  std::string check = {};    ///< E.g. "no-crash" or "linearizable"; empty for a broken run.
  std::string subject = {};  ///< A node group, a test, a command or a function. May be empty.
  std::string cause = {};    ///< E.g. "exit 70" or "timeout". May be empty.
  std::string site = {};  ///< A source location, which holds only within one build. May be empty.

  auto operator<=>(const FailureKey&) const = default;

  /// Returns the parts other than the code and the site, e.g. "no-crash: db: exit 70".
  std::string name() const;
  /// Returns name() with the site.
  std::string located_name() const;
};

/// Returns the site of a crash at `location`, in a function that was called at `caller`. The caller
/// may have passed a wrong argument, so it separates bugs. Either may be empty.
std::string site_with_caller(const std::string& location, const std::string& caller);
/// Returns the `location` of site_with_caller(), or any other site unchanged.
std::string without_caller(const std::string& site);
inline bool has_caller(const std::string& site) { return without_caller(site) != site; }

/// The FailurePattern::name that matches every run that could not continue.
inline constexpr std::string_view kBrokenRun = "broken";

/// Selects failures. An empty member matches everything, and `*` stands for any text. A site
/// without a caller matches all callers.
struct FailurePattern {
  std::string name = {};  ///< The one-word form: a code, a check or kBrokenRun.
  std::string code = {};
  std::string check = {};
  std::string subject = {};
  std::string cause = {};
  std::string site = {};
  /// The code at each location of `site`, from which the loader updates the line numbers.
  std::vector<std::string> source = {};

  bool operator==(const FailurePattern&) const = default;

  /// Returns the pattern for `key` in any build, that is, without its site.
  static FailurePattern of(const FailureKey& key);
  /// Returns the pattern for `key` in this build.
  static FailurePattern exactly(const FailureKey& key);

  bool empty() const { return *this == FailurePattern(); }
  bool matches(const FailureKey& key) const;
  /// Returns the key for which of() gives this pattern.
  FailureKey literal_key() const;
  /// Returns the pattern in YAML: a word, or a map in flow style.
  std::string text() const;
};

/// An open bug, whose failures are counted but do not fail a run.
struct KnownFailure {
  FailurePattern pattern;
  std::string needs;   ///< A kind of fault without which the failure must vanish. May be empty.
  std::string reason;  ///< An explanation or a link.
  SourceLocation location;
  std::vector<FailurePattern> except = {};  ///< Failures that the entry does not cover.

  bool matches(const FailureKey& key) const;
};

/// The file that lists the known failures of all scenarios in its folder.
inline constexpr const char* kKnownFailuresFile = "known_failures.yaml";

/// Returns the `needs` of the entries that match `key`.
std::set<std::string> known_needs(const std::vector<KnownFailure>& known_failures,
                                  const FailureKey& key);

/// Returns true if any entry matches `key`. Such a failure must not end a run.
bool is_known(const std::vector<KnownFailure>& known_failures, const FailureKey& key);

}  // namespace ordeal::tools
