#pragma once
// Finds the files that the arguments of system calls name. Source: path_resolution(7).

#include <string>

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

inline constexpr Fd kWorkingFolder{AT_FDCWD};

/// A path, and the descriptor of the folder that it is relative to.
struct PathArgument {
  Fd folder;
  Path name;
};

/// See Call::resolve().
inline std::string resolved(const Call& call, PathArgument path) {
  return call.resolve(path.folder, path.name.text());
}

/// These return a descriptor of the tracer, possibly with O_PATH, for the file that the program
/// would reach. `flags` may hold AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH. They throw CallError if
/// there is no such file. The handler must not return kNative afterwards.
Descriptor locate(const Call& call, PathArgument path, int flags = 0);
Descriptor locate(const Call& call, Path path, int flags = 0);
Descriptor locate(const Call& call, Fd descriptor, int flags = 0);

/// Returns the real status of a descriptor of a program. Returns zeros if it is not open.
struct stat status_of(const Tracee& tracee, int descriptor);

/// Reports `path`, which is relative to the thread's descriptor `folder`, to any observer.
void observe_path(const System& system, const Thread& thread, int folder, const std::string& path);

/// Returns the file of an open descriptor, which is a new RealFile if only the kernel knows it.
/// Throws CallError with EBADF if it is not open, or open with O_PATH.
std::shared_ptr<File> any_file(const Call& call, Fd descriptor);

}  // namespace ordeal::sim::process
