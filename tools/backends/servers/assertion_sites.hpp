#pragma once
// Finds the assertion at which a test has failed, because two assertions of one test usually detect
// different bugs. Other exceptions have no site: one outage can raise them at any line.

#include <span>
#include <string>
#include <vector>

#include "tools/backends/servers/runner_events.hpp"

namespace ordeal::tools {

/// Returns `site` with the name of the row of a table, if the last assertion in the `traceback` of
/// Python has a message such as `f"{name}: wrong total"`, and that name is a constant.
std::string with_row(const std::string& site, const std::vector<std::string>& traceback,
                     const FileReader& read_file);

/// Sets the `site` of each of `failed` from its `details`, or from its section of the output
/// `lines`. A test with several sites is repeated. Reads the failures of Python, JavaScript, Java
/// and Bats. The output of Go and Rust does not distinguish an assertion from other errors.
void locate_assertions(const std::vector<std::string>& lines, std::vector<ReportedTest>& failed,
                       const FileReader& read_file = {});

/// Gives each test of `failed` that has no site those of its `events`, with a copy for each.
void add_reported_sites(std::span<const RunnerEvent> events, std::vector<ReportedTest>& failed);

}  // namespace ordeal::tools
