#pragma once
// Keeps the modification times of files in their true order. The files of the host may be newer
// than the simulated clock, so a build would take a stale program for newer than the object that it
// has just compiled. Programs therefore see the files of a project 20 years earlier.
//
// Build tools also compare those files with installed ones, and with times in their logs. They see
// the real times of the host instead, and all other times 20 years later.

#include <sys/stat.h>

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// Returns the time of modification that the caller sees for an unchanged regular file of the host.
/// `real` is its status from the kernel. `path` may be null.
timespec visible_host_time(const Call& call, const struct stat& real, Path path);

/// Likewise, for any other file.
timespec visible_recorded_time(const Call& call, const struct stat& real, const FileRecord& record);

/// Returns the time to record for a file that the caller gives `time`.
timespec recorded_time(const Call& call, timespec time);

/// Returns the wall clock that the caller sees. It is as late as the files for `make`, which would
/// otherwise warn of clock skew.
Duration visible_wall_clock(const Call& call);

}  // namespace ordeal::sim::process
