#include "tests/sim/process/traced_node.hpp"

#include <cstdio>

namespace ordeal::sim::tests {
namespace {

process::HostOptions with_conformance_programs(process::HostOptions options) {
  options.visible_paths.push_back(ORDEAL_CONFORMANCE_FOLDER);
  return options;
}

WorldOptions with_disk(WorldOptions options, const DiskOptions& disk, const Overrides& overrides) {
  options.overrides = overrides;
  options.disk = disk;
  return options;
}

}  // namespace

bool skips_tracing() {
  const std::string& obstacle = process::tracing_obstacle();
  if (!obstacle.empty()) std::printf("SKIPPED: %s\n", obstacle.c_str());
  return !obstacle.empty();
}

std::string conformance_program(const std::string& name) {
  return ORDEAL_CONFORMANCE_FOLDER "/" + name;
}

TracedNode::TracedNode(std::uint64_t seed, process::HostOptions options, const DiskOptions& disk,
                       const Overrides& overrides)
    : world(with_disk(constant_latency(1ms, seed), disk, overrides)),
      node(add_machine(world, "n1")),
      other(add_machine(world, "n2")),
      host(process::Host::create(node, with_conformance_programs(std::move(options)))) {}

process::JobId TracedNode::start(std::vector<std::string> arguments,
                                 std::vector<std::string> environment) {
  output.clear();
  status.reset();
  world.start(node.id());
  return host.start({.arguments = std::move(arguments),
                     .environment = std::move(environment),
                     .on_output = [this](int, std::string_view bytes) { output += bytes; },
                     .on_exit = [this](process::ExitStatus ended) { status = ended; },
                     .is_pausable = true});
}

std::string TracedNode::finish() {
  const Time limit = world.now() + 1000s;
  while (!status && world.now() < limit && world.step()) continue;
  return output;
}

}  // namespace ordeal::sim::tests
