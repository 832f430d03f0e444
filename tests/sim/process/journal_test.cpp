// Tests the disk of traced programs under kills, power cuts and disk faults.

#include <doctest/doctest.h>

#include <set>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

using Outcomes = std::set<std::string>;

// Runs `before`, cuts the power, and returns the output of `after`.
std::string across_power_cut(const std::string& before, const std::string& after,
                             UnsyncedWrites rule = UnsyncedWrites::lose, std::uint64_t seed = 1) {
  TracedNode traced(seed);
  CHECK(traced.shell(before) == "");
  traced.world.crash(traced.node.id(), rule);
  return traced.shell(after);
}

Outcomes outcomes_of_power_cuts(const std::string& before, const std::string& after,
                                UnsyncedWrites rule) {
  Outcomes outcomes;
  for (std::uint64_t seed = 1; seed <= 24; ++seed)
    outcomes.insert(across_power_cut(before, after, rule, seed));
  return outcomes;
}

TEST_CASE("a kill keeps the page cache, which a later power cut loses") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("echo synced >f; sync f; echo cached >>f; echo scratch >/tmp/t");
  traced.world.kill(traced.node.id());
  CHECK(traced.shell("cat f /tmp/t") == "synced\ncached\nscratch\n");
  traced.world.crash(traced.node.id(), UnsyncedWrites::lose);
  CHECK(traced.shell("cat f; test -e /tmp/t || echo gone") == "synced\ngone\n");
}

TEST_CASE("a power cut tears a write at a sector boundary") {
  if (skips_tracing()) return;
  CHECK(outcomes_of_power_cuts("printf %1024s >f; sync f; printf %01024d 0 1<>f", "tr -s ' 0' <f",
                               UnsyncedWrites::tear) == Outcomes{" ", "0 ", " 0", "0"});
}

TEST_CASE("a power cut undoes new files and folders, renames and removals") {
  if (skips_tracing()) return;
  const std::string setup = "echo 1 >a; echo 2 >b; mkdir d; sync; ";
  CHECK(across_power_cut(setup + "mkdir e; echo 3 >e/c; ln a l", "ls") == "a\nb\nd\n");
  CHECK(across_power_cut(setup + "mv a b; mv b d/c; mv d e", "cat a b; ls d") == "1\n2\n");
  CHECK(across_power_cut(setup + "echo 3 >>a; rm -r a d", "cat a; ls") == "1\na\nb\nd\n");
}

TEST_CASE("a power cut undoes the creation of a file through a dangling link") {
  if (skips_tracing()) return;
  CHECK(across_power_cut("ln -s f l; sync; echo 1 >l", "ls") == "l\n");
  CHECK(across_power_cut("ln -s f l; sync; echo 1 >l; sync", "cat f") == "1\n");
}

TEST_CASE("changes to folders survive a power cut in order") {
  if (skips_tracing()) return;
  CHECK(outcomes_of_power_cuts(":>a; :>b", "echo *", UnsyncedWrites::random) ==
        Outcomes{"*\n", "a\n", "a b\n"});
}

TEST_CASE("syncing a folder saves a rename, but not the contents of the file") {
  if (skips_tracing()) return;
  const std::string setup = "echo old >f; sync; echo new >t; ";
  CHECK(across_power_cut(setup + "sync t; mv t f", "cat f t") == "old\nnew\n");
  CHECK(across_power_cut(setup + "mv t g; sync .", "cat g") == "");
  CHECK(across_power_cut(setup + "sync t; mv t f; sync .", "cat f; ls") == "new\nf\n");
}

TEST_CASE("syncing a file saves no other file, and O_DSYNC needs no sync") {
  if (skips_tracing()) return;
  CHECK(across_power_cut("echo 1 >a; echo 2 >b; sync b", "cat a b") == "2\n");
  CHECK(across_power_cut("echo 1 | dd of=a oflag=dsync status=none", "cat a") == "1\n");
}

TEST_CASE("kernel AIO is durable only with RWF_DSYNC or a sync") {
  if (skips_tracing()) return;
  const std::string program = "'" + conformance_program() + "' ";
  CHECK(across_power_cut(program + "aio_write_and_read >/dev/null", "cat file") == "01abc");
  CHECK(across_power_cut(program + "aio_errors >/dev/null", "cat file") == "x");
}

TEST_CASE("a wipe empties the disk of a traced program") {
  if (skips_tracing()) return;
  CHECK(across_power_cut("mkdir d; echo 1 >d/f; sync", "ls -A", UnsyncedWrites::wipe) == "");
}

TEST_CASE("a stall blocks the sync of its file until it ends") {
  if (skips_tracing()) return;
  TracedNode traced;
  const SyncFault stall{SyncFault::Kind::stalls, "f"};
  traced.node.disk().begin(stall);
  traced.start({"sh", "-c", "echo 1 | tee f g; sync g; echo g; sync f; echo f"});
  traced.world.run_for(10s);
  CHECK(traced.output == "1\ng\n");
  traced.node.disk().end(stall);
  CHECK(traced.finish() == "1\ng\nf\n");
}

TEST_CASE("a failed sync returns EIO and discards the unsynced writes") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("echo 1 >f; sync f");
  traced.node.disk().begin({SyncFault::Kind::fails, ""});
  CHECK(traced.shell("echo 2 >>f; sync f").ends_with("Input/output error\n"));
  CHECK(traced.shell("cat f") == "1\n");
}

TEST_CASE("a sync of a traced program fails if an overlapping sync has rolled the file back") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("echo 1 >f; ln f g; sync; echo 2 >>f");
  const SyncFault stall{SyncFault::Kind::stalls, "g"};
  traced.node.disk().begin(stall);
  traced.node.disk().begin({SyncFault::Kind::fails, "f"});
  traced.start({"sh", "-c", "exec 2>/dev/null; (sync g; echo $?) & sleep 1; sync f; wait"});
  traced.world.run_for(2s);
  traced.node.disk().end(stall);
  CHECK(traced.finish() == "1\n");
}

TEST_CASE("a full disk refuses growth but not overwrites") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("echo 1 >f");
  const SyncFault full{SyncFault::Kind::full, ""};
  traced.node.disk().begin(full);
  CHECK(traced.shell("cat f | cat >>f").ends_with("No space left on device\n"));
  CHECK(traced.shell("echo 2 1<>f; sync f; cat f") == "2\n");
  traced.node.disk().end(full);
  CHECK(traced.shell("echo 3 >>f; cat f") == "2\n3\n");
}

TEST_CASE("a traced program reads a flipped bit") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("mkdir d; printf aa >d/f; :>empty; sync");
  Disk& disk = traced.node.disk();
  CHECK(disk.files() == std::vector<std::string>{"d/f"});
  CHECK(disk.durable_size("d/f") == 2);
  disk.flip("d/f", 9);
  CHECK(disk.read_count("d/f") == 0);
  CHECK(traced.shell("cat d/f") == "ac");
  CHECK(disk.read_count("d/f") == 1);
}

}  // namespace
}  // namespace ordeal::sim::tests
