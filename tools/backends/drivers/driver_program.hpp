#pragma once
// Runs a built-in driver as a client program that speaks the line protocol
// (tools/core/workload/line_protocol.hpp). Scenarios with `clients.connect` start it as a traced
// process:
//
//   sim --driver WORKLOAD ISOLATION PROCESS HOME URL[,URL...]...
//
// ISOLATION is "default" or a level such as "repeatable-read". PROCESS is unique within the run.
// The client prefers URL number HOME, counted from 0 and wrapping around.

#include <iosfwd>
#include <string>
#include <vector>

namespace ordeal::tools {

inline constexpr const char* kDriverFlag = "--driver";

/// Answers requests until `in` ends, and returns true. Returns false after writing the reason to
/// `err` if the arguments, which follow kDriverFlag, or a request are invalid, or if the driver's
/// library is not installed.
bool run_driver_program(const std::vector<std::string>& arguments, std::istream& in,
                        std::ostream& out, std::ostream& err);

}  // namespace ordeal::tools
