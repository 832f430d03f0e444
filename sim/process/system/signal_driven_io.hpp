#pragma once
// Configures signal-driven I/O: a file with O_ASYNC sends SIGIO to its owner when it becomes ready.
// Sources: "Managing signals" in fcntl(2), and "Signals" in socket(7).

#include <cstdint>
#include <optional>

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// Returns true if O_ASYNC can be set on `file`, which may be null.
bool can_send_sigio(const File* file);

/// Handles the commands of fcntl(2) that concern SIGIO. Returns nothing for other commands.
std::optional<Result> control_sigio(Call& call, File* file, int command, std::uint64_t argument);

/// Handles the requests of ioctl(2) that concern SIGIO. Returns nothing for other requests.
std::optional<Result> request_sigio(Call& call, File& file, unsigned request, Pointer<int> value);

}  // namespace ordeal::sim::process
