// Tests how disk stalls, I/O failures, torn writes, bit flips and total data loss affect files and
// nodes.

#include <doctest/doctest.h>

#include "sim/faults/kinds.hpp"
#include "sim/faults/plan.hpp"
#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

/// Appends a line to a file every 10 ms and counts the lines that have been synced.
class Writer {
 public:
  using Handles = sim::Handles<>;

  explicit Writer(Node& node) : node_(node) {}
  void start() {
    while (true) {
      node_.sleep(10ms);
      node_.disk().append("log", "line ");
      node_.disk().sync("log");
      ++written;
    }
  }

  int written = 0;

 private:
  Node& node_;
};

struct OneWriter {
  explicit OneWriter(std::shared_ptr<const Fault> fault, WorldOptions options = {})
      : world(std::move(options)),
        node(world.add_node("n1", runs<Writer>())),
        driver(world, {node.id()}, {plan(std::move(fault))}) {
    driver.arm();
    world.start(node.id());
  }
  static PlannedFault plan(std::shared_ptr<const Fault> fault) {
    PlannedFault planned;
    planned.id = "1";
    planned.at = Time{1s};
    planned.lasts = 1s;
    planned.fault = std::move(fault);
    return planned;
  }
  int written() const { return node.program<Writer>()->written; }

  World world;
  Node& node;
  FaultDriver driver;
};

const Target kWriter = Target::of_node("n1");

TEST_CASE("a stalled disk completes no sync until it resumes") {
  for (const std::string file : {"", "log", "other"}) {
    CAPTURE(file);
    OneWriter writer(disk_fault(kWriter, SyncFault{SyncFault::Kind::stalls, file}));
    REQUIRE(writer.world.run_for(1005ms));
    const int before = writer.written();
    REQUIRE(writer.world.run_for(900ms));
    CHECK((writer.written() > before + 1) == (file == "other"));
    REQUIRE(writer.world.run_for(1s));
    CHECK(writer.written() > before + 50);
    CHECK(writer.world.is_up(writer.node.id()));
  }
}

TEST_CASE("a machine that crashes while its disk stalls comes back, and waits again") {
  OneWriter writer(disk_fault(kWriter, SyncFault{SyncFault::Kind::stalls, ""}));
  REQUIRE(writer.world.run_for(1500ms));
  writer.world.crash(writer.node.id(), UnsyncedWrites::lose);
  writer.world.start(writer.node.id());
  REQUIRE(writer.world.run_for(400ms));
  CHECK(writer.written() == 0);
  REQUIRE(writer.world.run_for(1s));
  CHECK(writer.written() > 50);
}

TEST_CASE("a node stops when a required sync fails and restarts when the disk recovers") {
  OneWriter writer(disk_fault(kWriter, SyncFault{SyncFault::Kind::fails, ""}));
  REQUIRE(writer.world.run_for(999ms));
  const int before = writer.written();
  REQUIRE(writer.world.run_for(500ms));
  CHECK_FALSE(writer.world.is_up(writer.node.id()));
  CHECK(static_cast<int>(writer.node.disk().size("log")) <= 5 * (before + 1));
  REQUIRE(writer.world.run_for(1s));
  CHECK(writer.world.is_up(writer.node.id()));
  CHECK(writer.written() > 30);
  CHECK(writer.driver.records()[0].text == "the disk of n1 takes no writes");
}

TEST_CASE("a node that continues after a failed sync keeps previously synced data") {
  World world({});
  Node& node = add_machine(world, "n1");
  Disk& disk = node.disk();
  const SyncFault full{SyncFault::Kind::fails, "log"};
  bool failed = false;
  bool worked = false;
  node.spawn("writes", [&] {
    disk.append("log", "kept ");
    disk.sync("log");
    disk.begin(full);
    disk.append("log", "refused");
    failed = !disk.try_sync("log");
    disk.end(full);
    disk.append("log", "later");
    worked = disk.try_sync("log");
  });
  REQUIRE(world.run_for(1s));
  CHECK(failed);
  CHECK(worked);
  CHECK(disk.read("log") == "kept later");
}

TEST_CASE("a torn write is kept by sectors") {
  WorldOptions options;
  options.overrides = {{"n1/disk/2/sector/0/kept", "true"},
                       {"n1/disk/2/sector/1/kept", "false"},
                       {"n1/disk/2/sector/2/kept", "true"}};
  World world(options);
  Node& node = add_machine(world, "n1");
  node.spawn("writes", [&] {
    node.disk().append("log", std::string(500, 'a'));
    node.disk().sync("log");
    node.disk().append("log", std::string(700, 'b'));
  });
  REQUIRE(world.run_for(1s));
  world.crash(node.id(), UnsyncedWrites::tear);
  CHECK(node.disk().read("log") == std::string(500, 'a') + std::string(12, 'b') +
                                       std::string(512, '\0') + std::string(176, 'b'));
  CHECK(world.decisions().unused().empty());
}

TEST_CASE("replacing the disk loses synced data too") {
  OneWriter writer(crash_fault(kWriter, UnsyncedWrites::wipe));
  REQUIRE(writer.world.run_for(1500ms));
  CHECK_FALSE(writer.node.disk().exists("log"));
  REQUIRE(writer.world.run_for(1s));
  CHECK(writer.written() > 30);
}

TEST_CASE("a flipped bit is visible to readers of the file") {
  WorldOptions options;
  options.overrides = {{"faults/1/bit", "9"}};
  OneWriter writer(bit_flip_fault(kWriter, "log"), options);
  REQUIRE(writer.world.run_for(1500ms));
  CHECK(writer.node.disk().read("log").substr(0, 10) == "lkne line ");
  CHECK(writer.driver.records()[0].text == "bit 9 of log on the disk of n1 flips");
  CHECK_FALSE(writer.driver.records()[0].ended.has_value());
}

}  // namespace
}  // namespace ordeal::sim::tests
