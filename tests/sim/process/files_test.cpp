// Tests the features of files that cannot be compared with the host, because hosts differ in them.

#include <doctest/doctest.h>

#include <set>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

// Runs a probe that prints only the results that it did not expect, and returns its warnings.
std::set<std::string> run_checked_probe(const std::string& name, std::uint64_t seed = 1) {
  INFO("probe ", name, ", seed ", seed);
  TracedNode traced(seed);
  traced.start_probe(name);
  CHECK(traced.finish() == "");
  CHECK((traced.status && traced.status->is_success()));
  return traced.host.unsupported();
}

TEST_CASE("O_TMPFILE, zeroed ranges and extended attributes work on every host") {
  if (skips_tracing()) return;
  CHECK(run_checked_probe("file_without_name").empty());
  CHECK(run_checked_probe("zeroed_range").empty());
  CHECK(run_checked_probe("extended_attributes").empty());
}

TEST_CASE("the order of a folder's entries depends only on their names") {
  if (skips_tracing()) return;
  TracedNode traced;
  const std::string listing = traced.shell("mkdir a; cd a; touch x y z 10 9; ls -f");
  CHECK(listing.starts_with(".\n..\n9\n10\n"));
  CHECK(traced.shell("mkdir /tmp/b; cd /tmp/b; touch 9 z 10 x y; ls -f") == listing);
}

TEST_CASE("the inode numbers of the host do not reach programs") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(std::stoul(traced.run({"stat", "-c", "%i", "/usr/bin/env"})) < 100);
}

TEST_CASE("the free space follows the size of files") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(
      traced.shell("used() { echo $((before - $(stat -fc %a .))); }; before=$(stat -fc %a .); "
                   "head -c 40960 /dev/zero >f; used; fallocate -p -l 8192 f; used; rm f; used") ==
      "10\n8\n0\n");
}

TEST_CASE("a full disk has no free space, and asking for that is not a failed write") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.node.disk().begin({SyncFault::Kind::full, ""});
  CHECK(traced.shell("stat -fc '%a %f' /data /tmp") == "0 0\n262144 262144\n");
  CHECK(traced.node.disk().failed_writes() == 0);
}

TEST_CASE("a file that a power cut restores has its old time and inode number") {
  if (skips_tracing()) return;
  TracedNode traced;
  const std::string status = traced.shell("touch -d @5 f; mkfifo p; sync; stat -c '%Y %i %F' f p");
  traced.shell("rm f p");
  traced.world.crash(traced.node.id(), UnsyncedWrites::lose);
  CHECK(traced.shell("stat -c '%Y %i %F' f p") == status);
}

TEST_CASE("a program has no terminal, and cannot create one") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(traced.shell("echo >/dev/tty").ends_with("No such device or address\n"));
}

TEST_CASE("tail follows a file through inotify") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start({"sh", "-c",
                "echo 1 >f; tail -s 1000 -F f 2>&- & sleep 1; echo 2 >>f; sleep 1; "
                "mv f g; echo 3 >f; sleep 1000"});
  traced.world.run_for(3s);
  CHECK(traced.output == "1\n2\n3\n");
  CHECK(traced.host.unsupported().empty());
}

TEST_CASE("io_uring runs requests as Linux does") {
  if (skips_tracing()) return;
  for (const std::string name :
       {"ring_files", "ring_registered_resources", "ring_sockets", "ring_polls_and_timeouts",
        "ring_completes_in_the_background", "ring_order_and_overflow"}) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) CHECK(run_checked_probe(name, seed).empty());
  }
}

TEST_CASE("io_uring names the features of Linux 6.1 that it refuses") {
  if (skips_tracing()) return;
  CHECK(run_checked_probe("ring_refusals") ==
        std::set<std::string>{"IORING_OP_PROVIDE_BUFFERS (refused)",
                              "IORING_REGISTER_PBUF_RING (refused)"});
}

}  // namespace
}  // namespace ordeal::sim::tests
