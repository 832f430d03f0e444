#pragma once
// Assembles the simulated operating system of one node. Code below this layer gets only the part
// that it needs. See host.hpp for the interface, and docs/design/tracer.md for the layers.

#include "sim/process/fs/file_system.hpp"
#include "sim/process/kernel/lifecycle.hpp"
#include "sim/process/net/network_stack.hpp"

namespace ordeal::sim::process {

struct System {
  System(Node& node, const HostOptions& options, SandboxOptions sandbox,
         NetworkStack::Lookup stack_of)
      : kernel(node, options, std::move(sandbox)), network{kernel, stack_of} {}
  /// Open files refer to all parts, so the processes end first.
  ~System() { kill_all(kernel); }

  GuestKernel kernel;
  FileSystem file_system{kernel};
  NetworkStack network;
};

}  // namespace ordeal::sim::process
