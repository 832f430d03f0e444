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
  OneNode host;
  host.run([&] { StableFile(host.node.component("log"), "file").append("unsynced"); });
  host.world.kill(host.node.id());
  host.run([&] { CHECK(StableFile(host.node.component("log"), "file").read() == "unsynced"); });
  host.world.crash(host.node.id(), sim::UnsyncedWrites::lose);
  host.run([&] { CHECK(StableFile(host.node.component("log"), "file").read() == "unsynced"); });
}

TEST_CASE("a power cut cannot undo the rename of a snapshot that Raft has recovered") {
  OneNode host;
  host.run([&] {
    std::string frame;
    protocols::FrameCodec(host.node, "snapshot").encode(frame, protocols::raft::Snapshot{}.bytes());
    host.node.disk().append("snapshot.new", frame);
    host.node.disk().sync("snapshot.new");
    host.node.disk().rename("snapshot.new", "snapshot");
  });
  host.world.kill(host.node.id());
  host.run([&] { const protocols::raft::SnapshotFile recovered(host.node); });
  host.world.crash(host.node.id(), sim::UnsyncedWrites::lose);
  CHECK(host.node.disk().exists("snapshot"));
}

TEST_CASE("a change that a failed sync has rolled back never becomes durable") {
  OneNode host;
  host.run([&] {
    StableFile file(host.node, "file");
    file.append("1");
    file.sync();
    file.append("2");
    host.node.disk().begin(kWriteError);
    CHECK_FALSE(file.try_sync());
    host.node.disk().end(kWriteError);
    file.append("3");
    CHECK(file.try_sync());
    CHECK(file.read() == "13");
    CHECK(file.is_durable(1));
    CHECK_FALSE(file.is_durable(2));
    CHECK(file.is_durable(3));
  });
}

TEST_CASE("a sync fails if an overlapping sync has rolled its changes back") {
  OneNode host;
  std::optional<StableFile> file;
  int successes = 0;
  bool has_healed = false;
  host.run([&] {
    file.emplace(host.node, "file").append("lost");
    host.node.disk().begin(kWriteError);
    for (int i = 0; i < 2; ++i) {
      host.node.spawn("sync", [&] {
        successes += file->try_sync() ? 1 : 0;
        if (!std::exchange(has_healed, true)) host.node.disk().end(kWriteError);
      });
    }
  });
  CHECK(file->read() == "");
  CHECK(successes == 0);
  CHECK_FALSE(file->is_durable(1));
}

}  // namespace
}  // namespace ordeal::tests::stable_file
