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

TEST_CASE("statfs reports the real size of the scratch space") {
  if (skips_tracing()) return;
  CHECK(TracedNode().shell("stat -f -c '%b %S' /tmp /dev/shm") == "262144 4096\n262144 4096\n");
}

TEST_CASE("a write to a package's data folder is refused and reported") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("mkdir -p /var/lib/server/db; mkdir /var/server");
  CHECK(traced.host.unsupported() ==
        std::set<std::string>{"writing to /var/lib/server (refused; the node's disk is /data)",
                              "writing to /var/server (refused; the node's disk is /data)"});
}

TEST_CASE("programs see one fixed machine") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(traced.shell("uname -nr; nproc; grep MemTotal /proc/meminfo; cat /proc/self/cgroup; "
                     "stat -fc %T /sys/fs/cgroup; grep -c Ordeal /proc/cpuinfo") ==
        "n1 6.1.0\n1\nMemTotal:        4194304 kB\n0::/\ncgroup2fs\n1\n");
  CHECK(traced.shell("stat -fc %t /data /tmp /dev/shm") == "ef53\n1021994\n1021994\n");
  CHECK(traced.host.unsupported().empty());
}

TEST_CASE("programs have the limits of an unprivileged user, even if root runs the simulator") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("limits");
  CHECK(traced.finish() == "fork(): EAGAIN\nsetuid(1): EPERM\n");
  CHECK(traced.host.unsupported() == std::set<std::string>{"RLIMIT_CPU (ignored)"});
}

TEST_CASE("no path leads to the host's /proc") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("indirect_paths");
  CHECK(traced.finish() == "6.1.0 6.1.0 6.1.0 6.1.0 6.1.0 6.1.0 ");
  CHECK(traced.shell("ln -s /proc/self/mem m; cat m").ends_with("No such file or directory\n"));
  CHECK(traced.host.unsupported() == std::set<std::string>{"the file /proc/PID/mem (refused)"});
}

TEST_CASE("all of /proc is the same in two runs") {
  if (skips_tracing()) return;
  const auto run = [] {
    TracedNode traced;
    traced.start_probe("host_state");
    return traced.finish();
  };
  const std::string first = run();
  CHECK(first.find("socket:[") != std::string::npos);
  CHECK(run() == first);
}

TEST_CASE("the watchdog shortens neither readv nor pread of /dev/zero") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("read_many_zeros_in_pieces");
  CHECK(traced.finish() == "0 0\n");
}

TEST_CASE("the boot id changes at a power cut only") {
  if (skips_tracing()) return;
  TracedNode traced;
  const auto boot_id = [&] { return traced.shell("cat /proc/sys/kernel/random/boot_id"); };
  const std::string first = boot_id();
  traced.world.kill(traced.node.id());
  CHECK(boot_id() == first);
  traced.world.crash(traced.node.id(), UnsyncedWrites::lose);
  CHECK(boot_id() != first);
}

}  // namespace
}  // namespace ordeal::sim::tests
