#pragma once
// Reads those parts of the output of Minitest and RSpec that span several lines.

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Adds the failures and errors of Minitest, named "CLASS#METHOD", also in the formats of the gem
/// minitest-reporters.
void read_minitest(std::string_view text, TestReport& report);

/// Returns whether RSpec's format `documentation` lists the example with the full description
/// `name` as passed. Returns nullopt if `text` lists no example whose own description ends `name`.
/// `may_exist` decides if it is unclear whether a line is a description or the output of an
/// example.
std::optional<bool> has_passed_in_rspec(std::string_view text, const std::string& name,
                                        const std::function<bool()>& may_exist);

/// Returns true if RSpec has applied a filter, whose excluded examples it does not count.
bool has_rspec_filter(const std::vector<std::string>& lines);

}  // namespace ordeal::tools
