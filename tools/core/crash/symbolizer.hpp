#pragma once
// Translates code addresses to function names and source locations, with GCC's libbacktrace. Source
// locations require debug information (-g1 is enough) in the program or in a separate debug file.

#include <string_view>

#include "sim/core/failure.hpp"

namespace ordeal::tools {

/// Sets `failure.stack` and `failure.location` from `failure.backtrace`. Frames of the simulator
/// and of the C and C++ runtimes are left out, unless there are no others. The first call reads the
/// debug information of the whole process, which takes up to a second.
void symbolize(sim::Failure& failure);

/// Reads the debug information now, so that processes forked later need not do so.
void load_symbols();

/// Returns true if `path` is a header of the system's C or C++ library.
bool is_system_header(std::string_view path);

}  // namespace ordeal::tools
