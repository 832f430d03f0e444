// Tests the client library as another system would use it, and the classification of regions.

#include <doctest/doctest.h>

#include <functional>

#include "protocols/systems/gfs/api.hpp"
#include "protocols/systems/gfs/regions.hpp"

namespace ordeal::protocols::gfs {
namespace {

constexpr sim::Duration kGfsTimeout = std::chrono::seconds(2);

// Runs `client` against one master and three chunkservers in the component "fs", with chunks of
// four cells. Checks that it finishes and that no property is violated.
void run_gfs_client(Mode mode, const std::function<void(sim::Node&, FileSystem&)>& client) {
  sim::World world({});
  Config config;
  config.masters = {"fs", {sim::NodeId{0}}};
  config.chunkservers = {{1}, {2}, {3}};
  config.mode = mode;
  config.chunk_size = 4;
  world.add_node("master", master(config));
  for (const char* name : {"n1", "n2", "n3"}) world.add_node(name, chunkserver(config));
  sim::Node& machine = world.add_node("c1");
  CombinedProperties properties;
  add_properties(properties, world, config);
  for (std::uint32_t id = 0; id < world.node_count(); ++id) world.start({id});
  bool has_finished = false;
  machine.spawn("client", [&] {
    FileSystem fs(machine, config);
    client(machine, fs);
    has_finished = true;
  });
  CHECK(world.run_for(std::chrono::seconds(10)));
  CHECK(has_finished);
  properties.check_liveness();
  properties.finish();
  for (const Property& property : properties.all()) CHECK(!property.is_violated());
  world.end();
}

TEST_CASE("gfs: record append returns the offset, and pads a chunk that is too full") {
  run_gfs_client(Mode::gfs, [](sim::Node&, FileSystem& fs) {
    CHECK(fs.record_append("f", {"a", "b", "c"}, kGfsTimeout).value == 0);
    CHECK(fs.record_append("f", {"d", "e"}, kGfsTimeout).value == 4);
    CHECK(fs.write("f", 7, {"x", "y"}, kGfsTimeout) == Code::ok);
    CHECK(fs.read("f", kGfsTimeout).cells == Cells{"a", "b", "c", "", "d", "e", "", "x", "y"});
  });
}

TEST_CASE("gfs: an idle HDFS writer keeps its lease, and recovery fences it") {
  run_gfs_client(Mode::hdfs, [](sim::Node& machine, FileSystem& fs) {
    const std::shared_ptr<Writer> first = fs.open("wal/1", kGfsTimeout).writer;
    CHECK(first);
    if (!first) return;
    CHECK(first->append({"a", "b", "c"}, kGfsTimeout) == Code::ok);
    machine.sleep(std::chrono::seconds(3));
    CHECK(fs.open("wal/1", kGfsTimeout).code == Code::leased);
    CHECK(first->append({"d", "e"}, kGfsTimeout) == Code::ok);
    CHECK(fs.recover_lease("wal/1", kGfsTimeout) == Code::ok);
    CHECK(first->append({"fenced"}, kGfsTimeout) == Code::lease_lost);
    CHECK(first->close(kGfsTimeout) == Code::failed);

    const std::shared_ptr<Writer> second = fs.open("wal/1", kGfsTimeout).writer;
    CHECK(second);
    if (!second) return;
    CHECK(second->append({"f"}, kGfsTimeout) == Code::ok);
    CHECK(second->close(kGfsTimeout) == Code::ok);
    CHECK(fs.read("wal/1", kGfsTimeout).cells == Cells{"a", "b", "c", "d", "e", "f"});
  });
}

TEST_CASE("gfs: files are listed and removed, and the lease of an abandoned writer expires") {
  run_gfs_client(Mode::hdfs, [](sim::Node& machine, FileSystem& fs) {
    for (const char* path : {"wal/2", "wal/1", "data/1"}) CHECK(fs.open(path, kGfsTimeout).writer);
    CHECK(fs.list("wal/", kGfsTimeout) == Cells{"wal/1", "wal/2"});
    CHECK(fs.remove("wal/1", kGfsTimeout) == Code::ok);
    CHECK(fs.list("wal/", kGfsTimeout) == Cells{"wal/2"});
    CHECK(fs.read("wal/1", kGfsTimeout).code == Code::not_found);
    CHECK(fs.recover_lease("wal/1", kGfsTimeout) == Code::not_found);
    machine.sleep(std::chrono::seconds(2));
    CHECK(fs.open("wal/2", kGfsTimeout).code == Code::ok);
  });
}

TEST_CASE("gfs: a rename moves a file or a directory, and replaces nothing") {
  run_gfs_client(Mode::gfs, [](sim::Node&, FileSystem& fs) {
    for (const char* path : {"a/1", "a/12", "b/3"})
      CHECK(fs.write(path, 0, {path}, kGfsTimeout) == Code::ok);
    CHECK(fs.read("a/1", kGfsTimeout).code == Code::ok);
    CHECK(fs.rename("a/", "b/", kGfsTimeout) == Code::exists);
    CHECK(fs.rename("a/", "c/", kGfsTimeout) == Code::ok);
    CHECK(fs.rename("a/", "d/", kGfsTimeout) == Code::not_found);
    CHECK(fs.read("a/1", kGfsTimeout).code == Code::not_found);
    CHECK(fs.rename("c/1", "b/3", kGfsTimeout) == Code::exists);
    CHECK(fs.rename("c/1", "b/1", kGfsTimeout) == Code::ok);
    CHECK(fs.list("c/", kGfsTimeout) == Cells{"c/12"});
    CHECK(fs.read("b/1", kGfsTimeout).cells == Cells{"a/1"});
  });
  run_gfs_client(Mode::hdfs, [](sim::Node&, FileSystem& fs) {
    CHECK(fs.open("a/1", kGfsTimeout).writer);
    CHECK(fs.rename("a/", "b/", kGfsTimeout) == Code::leased);
  });
}

TEST_CASE("gfs: a region is defined only if all replicas hold its whole mutation") {
  const Cells longer = {"a", "a", "", "b", "c", "c", "d"};
  const Cells shorter = {"a", "a", "", "b", "c", "c"};
  const std::vector<Written> successes = {{{{1, 0, {"a", "a"}}}}, {{{1, 3, {"b"}}, {1, 4, {"b"}}}}};
  CHECK(regions_text(classify({{1, {&shorter, &longer}}}, successes).at(1)) ==
        "0-1 defined, 2 padding, 3-5 undefined, 6 inconsistent");
}

}  // namespace
}  // namespace ordeal::protocols::gfs
