#pragma once
// Parses the settings of a protocol. The harness has already checked their names against
// ProtocolSpec::settings. A value that does not parse as the requested type fails a require()
// check.

#include <cstdint>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "sim/core/distribution.hpp"

namespace ordeal::protocols {

/// Provides typed access to Settings. Each getter returns the default, `default_value`, if the
/// setting is absent.
class SettingsReader {
 public:
  /// REQUIRES: `settings` outlives the reader.
  explicit SettingsReader(const Settings& settings) : settings_(settings) {}

  /// Returns a non-negative duration such as "50ms".
  sim::Duration duration(const std::string& name, sim::Duration default_value) const;
  /// Returns the uniform distribution over a range such as "150ms..300ms". A single duration is
  /// also accepted.
  sim::Distribution durations(const std::string& name,
                              const sim::Distribution& default_value) const;
  /// Returns a positive integer.
  std::uint64_t count(const std::string& name, std::uint64_t default_value) const;
  /// Returns the text of a setting that has a list of alternatives. The value is not validated
  /// here.
  std::string word(const std::string& name, const std::string& default_value) const;

 private:
  const std::string* find(const std::string& name) const;

  const Settings& settings_;
};

/// Returns true if `text` is a valid value of type `kind`: "duration", "timeout", "durations",
/// "timeouts", "count", or alternatives such as "one|of|these". Returns false for any other kind,
/// including "flag". Used to validate settings before a run.
bool is_setting(const std::string& text, const std::string& kind);

}  // namespace ordeal::protocols
