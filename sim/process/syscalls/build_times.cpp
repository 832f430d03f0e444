#include "sim/process/syscalls/build_times.hpp"

#include <algorithm>
#include <string_view>

#include "sim/process/fs/file_events.hpp"

namespace ordeal::sim::process {
namespace {

bool is_build_tool(const Call& call) {
  constexpr std::string_view kNames[] = {"make", "gmake", "ninja", "samu", "cmake", "cargo"};
  const std::string& name = call.process.program.name;
  return std::ranges::contains(kNames, name) ||
         name.starts_with("clang");  // For its precompiled headers.
}

}  // namespace

// Python compiles an installed module again unless its time is the one in its cache.
timespec visible_host_time(const Call& call, const struct stat& real, Path path) {
  const Sandbox& sandbox = call.kernel.sandbox;
  if (!sandbox.is_project_device(real.st_dev) || is_build_tool(call)) return real.st_mtim;
  const std::string name = path ? path.text() : "";
  return name.ends_with(".py") && name.contains("/lib/python") ? real.st_mtim
                                                               : node_time_of(sandbox, real);
}

// An editor's temporary file changes the real time of a folder, so only build tools see that time.
// The sandbox has created some folders of a project itself.
timespec visible_recorded_time(const Call& call, const struct stat& real,
                               const FileRecord& record) {
  const Sandbox& sandbox = call.kernel.sandbox;
  timespec time = record.modified;
  if (S_ISREG(real.st_mode) || record.is_modified) {
    if (is_build_tool(call)) time.tv_sec += kProjectTimeShift.count();
    return time;
  }
  if (!sandbox.is_project_device(real.st_dev)) return time;
  if (is_build_tool(call)) return sandbox.is_created_after(real.st_mtim) ? real.st_mtim : time;
  return {time.tv_sec - kProjectTimeShift.count(), 0};
}

timespec recorded_time(const Call& call, timespec time) {
  if (is_build_tool(call) && time.tv_sec >= kProjectTimeShift.count())
    time.tv_sec -= kProjectTimeShift.count();
  return time;
}

Duration visible_wall_clock(const Call& call) {
  const bool is_ahead = GuestClock::is_ahead_for(call.process.program.name);
  return call.kernel.clock.wall() + (is_ahead ? kProjectTimeShift : Duration{});
}

}  // namespace ordeal::sim::process
