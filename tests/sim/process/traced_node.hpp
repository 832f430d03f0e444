#pragma once
// Provides a fixture that runs real programs on a simulated node.

#include <optional>
#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {

/// Returns true, after marking the test as skipped, if this machine cannot trace programs.
bool skips_tracing();

/// Returns the path of an executable that tests/conformance builds.
std::string conformance_program(const std::string& name = "ordeal_conformance");

/// A world of two nodes. "n1" has a host, and "n2" is for the test's own fibers.
struct TracedNode {
  explicit TracedNode(std::uint64_t seed = 1, process::HostOptions options = {},
                      const DiskOptions& disk = {}, const Overrides& overrides = {});

  /// Clears `output` and `status`, and starts a program. The node is started first if it is down.
  process::JobId start(std::vector<std::string> arguments,
                       std::vector<std::string> environment = {"PATH=/usr/bin:/bin"});
  /// Runs the world until the program has ended or 1000 s have passed, and returns `output`.
  std::string finish();
  std::string run(std::vector<std::string> arguments) {
    start(std::move(arguments));
    return finish();
  }
  std::string shell(const std::string& script) { return run({"sh", "-c", script}); }
  /// Starts a PROBE of tests/conformance.
  process::JobId start_probe(const std::string& name) {
    return start({conformance_program(), name});
  }

  std::string output;  ///< Standard output and standard error.
  std::optional<process::ExitStatus> status;
  World world;
  Node& node;
  Node& other;
  process::Host& host;
};

}  // namespace ordeal::sim::tests
