#pragma once
// Reads those parts of the output of Minitest and RSpec that span several lines.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/servers/test_scope.hpp"

namespace ordeal::tools {

/// Adds the failures and errors of Minitest, named "CLASS#METHOD", also in the formats of the gem
/// minitest-reporters, and the other tests of its SpecReporter. `declares` may be empty; see
/// TestSources::declares().
void read_minitest(std::string_view text, const TestPredicate& declares, TestReport& report);

/// Returns an upper bound on the number of examples that RSpec's format `documentation` lists in
/// `text`, which has no colors. The output of an example may count too.
std::size_t count_possible_examples(const std::string& text);

/// Returns true if RSpec has applied a filter, whose excluded examples it does not count.
bool has_rspec_filter(const std::vector<std::string>& lines);

}  // namespace ordeal::tools
