// Tests how a region reads the files that former servers have left, and the ZooKeeper session.

#include <doctest/doctest.h>

#include <functional>

#include "protocols/systems/hbase/region.hpp"

namespace ordeal::protocols::hbase {
namespace {

// Runs `client` against one ZooKeeper server, one NameNode and one DataNode.
void run_hbase_client(const std::function<void(sim::Node&, const Config&)>& client) {
  sim::World world({});
  Config config;
  config.zookeeper.servers = {sim::NodeId{0}};
  config.hdfs.masters = {"hdfs", {sim::NodeId{1}}};
  config.hdfs.chunkservers = {sim::NodeId{2}};
  config.hdfs.mode = gfs::Mode::hdfs;
  config.hdfs.replication = 1;
  world.add_node("zk", zookeeper::server(config.zookeeper));
  world.add_node("namenode", gfs::master(config.hdfs));
  world.add_node("datanode", gfs::chunkserver(config.hdfs));
  sim::Node& machine = world.add_node("c1");
  for (std::uint32_t id = 0; id < world.node_count(); ++id) world.start({id});
  bool has_finished = false;
  machine.spawn("client", [&] {
    client(machine, config);
    has_finished = true;
  });
  CHECK(world.run_for(std::chrono::seconds(10)));
  CHECK(has_finished);
  world.end();
}

TEST_CASE("hbase: a late flush of a former server does not bring back a deleted row") {
  run_hbase_client([](sim::Node& machine, const Config& config) {
    Region former(machine, config, 1, 1), current(machine, config, 1, 2),
        next(machine, config, 1, 3);
    gfs::FileSystem fs(machine, config.hdfs);
    const Edit put{1, {1, 1}, {{"x", -5}, {"x_a", 6}}};
    CHECK(former.open(1));
    former.apply(put);
    CHECK(write_file(fs, data_directory(1) + "recovered-1", {put}, {}));
    CHECK(current.open(2));
    CHECK(current.find("x").value == -5);
    current.apply({1, current.next_id(), {{"x", std::nullopt}}});
    CHECK(current.compact());
    CHECK(fs.list(data_directory(1), kStorageTimeout)->size() == 1);
    CHECK(former.flush());
    CHECK(next.open(3));
    CHECK_FALSE(next.find("x").value.has_value());
    CHECK(next.find("x_a").value == 6);
  });
}

TEST_CASE("hbase: a file without a trailer is ignored") {
  run_hbase_client([](sim::Node& machine, const Config& config) {
    gfs::FileSystem fs(machine, config.hdfs);
    const auto writer = fs.open(data_directory(1) + "compacted-1", kStorageTimeout).writer;
    CHECK(writer->append({to_line({1, {1, 9}, {{"x", 1}}})}, kStorageTimeout) == gfs::Code::ok);
    Region region(machine, config, 1, 2);
    CHECK(region.open(1));
    CHECK(region.files().empty());
  });
}

TEST_CASE("hbase: a ZooKeeper session updates conditionally, and its znodes end with it") {
  run_hbase_client([](sim::Node& machine, const Config& config) {
    using zookeeper::Status;
    zookeeper::Session session(machine, config.zookeeper, 1), other(machine, config.zookeeper, 2);
    CHECK(session.set_if_unchanged("/a", {}, 1, kStorageTimeout).status == Status::ok);
    CHECK(other.set_if_unchanged("/a", {}, 2, kStorageTimeout).status == Status::bad_version);
    const zookeeper::Response read = other.get("/a", kStorageTimeout);
    CHECK(other.set_if_unchanged("/a", read, 3, kStorageTimeout).status == Status::ok);
    CHECK(session.set_if_unchanged("/a", read, 4, kStorageTimeout).status == Status::bad_version);
    CHECK(session.create_ephemeral("/b", kStorageTimeout).value == 1);
    machine.sleep(2 * config.zookeeper.session_timeout);
    CHECK(other.get("/b", kStorageTimeout).children.size() == 1);
    session.close(kStorageTimeout);
    CHECK(other.get("/b", kStorageTimeout, true).children.empty());
  });
}

}  // namespace
}  // namespace ordeal::protocols::hbase
