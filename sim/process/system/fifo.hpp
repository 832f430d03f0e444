#pragma once
// Opens named pipes, which would block the real kernel. Source: fifo(7).

#include <optional>

#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {

/// Implements open(2) if `path` is a FIFO, and otherwise returns nothing.
std::optional<Result> open_fifo(Call& call, PathArgument path, int flags);

}  // namespace ordeal::sim::process
