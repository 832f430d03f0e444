#pragma once
// Remembers the last paths that the programs of one incarnation used, and the calls that were
// refused, in order to explain a failed start. The kernel executes many calls without a second
// stop, so their results are unknown; such paths are tested only when a diagnosis is wanted. Calls
// that are passed through are not seen at all.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "sim/process/diagnosis.hpp"

namespace ordeal::sim::process {

class Sandbox;
struct System;
struct Thread;

/// The operation that a call performs on a path.
enum class PathIntent : std::uint8_t { none, look_up, execute, create, remove };

class CallHistory {
 public:
  /// Records the thread's pending call, whose handler has returned `result`.
  void record(System& system, const Thread& thread, std::int64_t result);
  /// Does not affect the run.
  Diagnosis diagnose(System& system) const;

 private:
  struct PathUse {
    std::uint64_t order;
    std::optional<int> error;  // 0 for a success, and unset if the result is unknown.
    PathIntent intent;
  };
  using PathUses = std::map<std::string, PathUse>;  // The last use of each path.

  void record_path(const Thread& thread, int folder, std::string path, PathUse use);
  void record_refusal(const Thread& thread, int error);
  static int present_error(const Sandbox& sandbox, const std::string& path, const PathUse& use);
  std::map<std::uint64_t, PathProblem> ordinary_problems(System& system) const;

  std::uint64_t incarnation_ = 0;
  std::uint64_t order_ = 0;
  PathUses
      notable_;  // In /proc, /sys or /dev, or perhaps read-only. Searches do not displace them.
  PathUses ordinary_;  // A relative path is a success, of which only the last name matters.
  std::map<std::string, std::uint64_t> refusals_;  // The order of the last of each.
};

}  // namespace ordeal::sim::process
