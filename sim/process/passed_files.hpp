#pragma once
// Passes descriptors between processes over Unix sockets. Source: SCM_RIGHTS in unix(7).

#include <sys/socket.h>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {

/// Returns the files in the control messages of a sendmsg(2). Throws CallError if a descriptor is
/// not open, or for another kind of control message, which is reported as unsupported.
PassedFiles read_passed_files(const Call& call, const msghdr& header);

/// Gives the caller of recvmsg(2) a descriptor for each of `files` that fits into its control
/// buffer, and updates the control length and the flags in `header`.
void deliver_passed_files(Call& call, const PassedFiles& files, msghdr& header, bool close_on_exec);

}  // namespace ordeal::sim::process
