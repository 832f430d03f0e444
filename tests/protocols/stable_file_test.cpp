// Tests what a StableFile calls durable, after kills and failed syncs.
#include "protocols/lib/stable_file.hpp"

#include <doctest/doctest.h>

#include <optional>
#include <utility>

#include "protocols/algorithms/raft/snapshot_file.hpp"
#include "sim/world.hpp"

namespace ordeal::tests::stable_file {
namespace {

using protocols::StableFile;

struct OneNode {
  // Runs `task` to completion on a fiber, after it has started the node if that is down.
  void run(sim::Task task) {
    world.start(node.id());
    node.spawn("test", std::move(task));
    REQUIRE(world.run_for(std::chrono::seconds(1)));
  }

  sim::World world{sim::WorldOptions{}};
  sim::Node& node = world.add_node("n1");
};

const sim::SyncFault kWriteError{sim::SyncFault::Kind::fails, ""};

TEST_CASE("a power cut cannot undo what a node has recovered after a kill") {
  OneNode one;
  one.run([&] { StableFile(one.node.component("log"), "file").append("unsynced"); });
  one.world.kill(one.node.id());
  one.run([&] { CHECK(StableFile(one.node.component("log"), "file").read() == "unsynced"); });
  one.world.crash(one.node.id(), sim::UnsyncedWrites::lose);
  one.run([&] { CHECK(StableFile(one.node.component("log"), "file").read() == "unsynced"); });
}

TEST_CASE("a power cut cannot undo the rename of a snapshot that Raft has recovered") {
  OneNode one;
  one.run([&] {
    std::string frame;
    protocols::FrameCodec(one.node, "snapshot").encode(frame, protocols::raft::Snapshot{}.bytes());
    one.node.disk().append("snapshot.new", frame);
    one.node.disk().sync("snapshot.new");
    one.node.disk().rename("snapshot.new", "snapshot");
  });
  one.world.kill(one.node.id());
  one.run([&] { const protocols::raft::SnapshotFile recovered(one.node); });
  one.world.crash(one.node.id(), sim::UnsyncedWrites::lose);
  CHECK(one.node.disk().exists("snapshot"));
}

TEST_CASE("a change that a failed sync has rolled back never becomes durable") {
  OneNode one;
  one.run([&] {
    StableFile file(one.node, "file");
    file.append("1");
    file.sync();
    file.append("2");
    one.node.disk().begin(kWriteError);
    CHECK_FALSE(file.try_sync());
    one.node.disk().end(kWriteError);
    file.append("3");
    CHECK(file.try_sync());
    CHECK(file.read() == "13");
    CHECK(file.is_durable(1));
    CHECK_FALSE(file.is_durable(2));
    CHECK(file.is_durable(3));
  });
}

TEST_CASE("a sync fails if an overlapping sync has rolled its changes back") {
  OneNode one;
  std::optional<StableFile> file;
  int successes = 0;
  bool has_healed = false;
  one.run([&] {
    file.emplace(one.node, "file").append("lost");
    one.node.disk().begin(kWriteError);
    for (int i = 0; i < 2; ++i) {
      one.node.spawn("sync", [&] {
        successes += file->try_sync() ? 1 : 0;
        if (!std::exchange(has_healed, true)) one.node.disk().end(kWriteError);
      });
    }
  });
  CHECK(file->read() == "");
  CHECK(successes == 0);
  CHECK_FALSE(file->is_durable(1));
}

}  // namespace
}  // namespace ordeal::tests::stable_file
