#pragma once
// Finds the assertion at which a test has failed, because two assertions of one test usually detect
// different bugs. Other exceptions have no site: one outage can raise them at any line.

#include <span>
#include <string>
#include <vector>

#include "tools/backends/servers/runner_events.hpp"

namespace ordeal::tools {

/// Returns the description of a subtest with "N" for each number, as in ReportedTest::subtest.
std::string subtest_pattern(const std::string& description);

/// Sets the `site` of each of `failed` from its `details`, or from its section of the output
/// `lines`. A test with several sites is repeated. Reads the failures of Python, JavaScript and
/// Java. The output of Go and Rust does not distinguish an assertion from other errors.
void locate_assertions(const std::vector<std::string>& lines, std::vector<ReportedTest>& failed);

/// Gives each test of `failed` that has no site those of its `events`, with a copy for each.
void add_reported_sites(std::span<const RunnerEvent> events, std::vector<ReportedTest>& failed);

}  // namespace ordeal::tools
