// Tests the machine that traced programs see: its scratch space, /proc and /sys.

#include <doctest/doctest.h>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

TEST_CASE("the scratch space survives a kill but not a power cut, and mounts stay read-only") {
  if (skips_tracing()) return;
  process::HostOptions options;
  options.mounts["/run/files/1"] = "/usr";
  TracedNode traced(1, options);
  const std::string files = " /run/a /var/run/b /run/lock/c /var/tmp/d /var/log/e";
  CHECK(traced.shell("touch" + files) == "");
  CHECK(traced.shell("mkdir /run/files/2").ends_with("Read-only file system\n"));
  traced.world.kill(traced.node.id());
  CHECK(traced.shell("cat" + files) == "");
  traced.world.crash(traced.node.id(), UnsyncedWrites::lose);
  CHECK(traced.shell("ls -d /run/files/1/bin /run/lock" + files + " 2>/dev/null") ==
        "/run/files/1/bin\n/run/lock\n");
}

}  // namespace
}  // namespace ordeal::sim::tests
