#pragma once
// Translates code addresses to function names and source locations, with GCC's libbacktrace. Source
// locations require debug information (-g1 is enough) in the program or in a separate debug file.

#include <string_view>

#include "sim/core/failure.hpp"
#include "sim/core/loaded_objects.hpp"

namespace ordeal::tools {

/// Sets the stack and function of `failure` from its backtrace, and its location unless that is
/// known. The location in a helper such as `check` includes the caller. Frames of the simulator and
/// of the C and C++ runtimes are left out, unless there are no others. The first call reads the
/// debug information of the whole process, which takes up to a second.
/// `objects` are those of the process that failed, or null for this process and its forks.
void symbolize(sim::Failure& failure, const sim::LoadedObjects* objects = nullptr);

/// Reads the debug information now, so that processes forked later need not do so.
void load_symbols();

/// Returns true if the name suggests a function that fails on behalf of its callers, such as
/// `main.must`. A key names both, so a wrong guess can split one bug, but cannot merge two.
bool is_assertion_helper(const std::string& function);

/// Returns true if `path` is a header of the system's C or C++ library.
bool is_system_header(std::string_view path);

}  // namespace ordeal::tools
