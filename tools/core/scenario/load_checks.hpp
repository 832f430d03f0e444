#pragma once
// Declares, parses and prints the checks on service under load: `goodput`, `latency`,
// `amplification` and `recovery`. They are defined in docs/reference/load.md.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/scenario/key_set.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

class Fields;
struct ParseContext;
struct Value;
struct YamlLocation;

/// Describes one load check.
struct LoadCheckSpec {
  LoadLimit::Figure figure;
  std::string_view name;
  std::string_view code;  ///< of its violation
  std::string_view about;
  std::string_view example;  ///< a value of the key `name`
  KeySet (*keys)();          ///< including those of the window
  /// Parses the keys other than the window and `function`. Returns a copy of `check` for each
  /// limit.
  std::vector<Check> (*read)(ParseContext& context, const Fields& fields, Check check);
  /// Formats the same keys: "at_least: 90%, within: 200ms".
  std::string (*text)(const Check& check);
};

/// Returns all load checks, in the order of LoadLimit::Figure.
std::span<const LoadCheckSpec> load_check_table();
/// Returns the load check called `name`, or null if there is none.
const LoadCheckSpec* find_load_check(std::string_view name);
/// Returns the entry of `check`. REQUIRES: `check` has kind `load`, as for all functions below.
const LoadCheckSpec& load_check_of(const Check& check);
/// Returns true if `code` is the violation code of a load check.
bool is_load_code(std::string_view code);

/// Returns true if `scenario` has open-loop arrivals or a load check.
bool measures_load(const Scenario& scenario);

/// Parses the `value` of the load check at `location`, which is null if it is missing. Returns one
/// check for each valid limit, and reports errors to the context's document.
std::vector<Check> read_load_check(ParseContext& context, const LoadCheckSpec& spec,
                                   const Value* value, const YamlLocation& location);

/// Formats `check` as an item of `check:`.
std::string load_check_text(const Check& check);
/// Formats the required goodput: "90%" or "180/s".
std::string goodput_target_text(const LoadLimit& limit);

/// Describes the requests that `limit` selects: " of purchase from 30s to 40s", or "" for all.
std::string load_scope_text(const LoadLimit& limit);
/// Describes the messages that `amplification` counts: "Call to db1 and db2".
std::string amplified_messages_text(const LoadLimit& limit);

}  // namespace ordeal::tools
