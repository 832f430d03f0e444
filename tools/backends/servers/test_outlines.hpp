#pragma once
// Reads the formats that list each test below its suites, with two spaces for each level: Jest's
// verbose output, Mocha's reporters `spec` and `list`, and RSpec's format `documentation`.

#include <cstddef>
#include <functional>
#include <optional>

#include "tools/backends/servers/test_output.hpp"
#include "tools/backends/servers/test_scope.hpp"

namespace ordeal::tools {

/// Returns whether an outline lists a test of `scope` as passed, or nullopt if none lists a test
/// with its title in any suite. `is_declared` decides if it is unclear whether a line is a title or
/// the output of a test.
std::optional<bool> has_passed_in_outline(const TestOutput& output, const TestScope& scope,
                                          const std::function<bool()>& is_declared);

/// Returns the number of passed tests in the outlines that satisfy TestPath::is_in() or, if the
/// name `is_generated`, TestPath::is_namesake_in().
std::size_t count_passes_in_outline(const TestOutput& output, const TestScope& scope,
                                    bool is_generated);

}  // namespace ordeal::tools
