// Tests etcd's store on edge cases, and its client library in a component. The store's expected
// answers are those of etcd 3.4.23, except where a comment says otherwise.

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "protocols/systems/etcd/api.hpp"
#include "protocols/systems/etcd/store.hpp"

namespace ordeal::protocols::etcd {
namespace {

struct EmptyStore {
  sim::World world{sim::WorldOptions{}};
  Store store{world.add_node("n1"), {}};

  bool holds(Compare compare) { return store.apply(Txn{{std::move(compare)}}).succeeded; }
  static RequestOp put(const char* key, LeaseId lease = 0) { return {.put = Put{key, "1", lease}}; }
  static RequestOp del(const char* key) { return {.delete_range = DeleteRange{{key}}}; }
  static RequestOp get(const char* key, Revision at = 0) { return {.range = Range{{key}, at}}; }
};

// Formats versions as "a=1@2 b@3", where the second is a deletion.
std::string versions_text(const std::vector<KeyValue>& kvs) {
  std::string text;
  for (const KeyValue& kv : kvs) {
    text += (text.empty() ? "" : " ") + kv.key + (kv.is_deletion() ? "" : '=' + kv.value) + '@' +
            std::to_string(kv.mod_revision);
  }
  return text;
}

}  // namespace

TEST_CASE_FIXTURE(EmptyStore, "etcd: a missing key has no value, and its numbers are zero") {
  for (const Relation relation :
       {Relation::equal, Relation::not_equal, Relation::less, Relation::greater})
    CHECK_FALSE(holds({"a", Target::value, relation}));
  for (const Target target :
       {Target::version, Target::create_revision, Target::mod_revision, Target::lease})
    CHECK(holds({"a", target, Relation::equal, 0}));
  store.apply(Put{"a", "10"});
  CHECK(holds({"a", Target::value, Relation::less, 0, "9"}));
  CHECK(holds({"a", Target::version, Relation::greater, 0}));
  CHECK_FALSE(holds({"a", Target::mod_revision, Relation::not_equal, 2}));
}

TEST_CASE_FIXTURE(EmptyStore, "etcd: only a request that changes a key uses a revision") {
  CHECK(store.apply(DeleteRange{{"a"}}).revision == 1);
  CHECK(store.apply(Txn{}).revision == 1);
  CHECK(store.apply(Put{"a", "1"}).revision == 2);
  CHECK(store.apply(Put{"a", "1"}).revision == 3);
  CHECK(store.apply(Put{"", "1"}).error == Error::empty_key);
  CHECK(store.apply(Put{"a", "1", 77}).error == Error::lease_not_found);
  const LeaseId lease = store.apply(LeaseGrant{std::chrono::seconds(60)}).lease;
  CHECK(store.apply(LeaseRevoke{lease}).revision == 3);
  CHECK(store.apply(LeaseRevoke{lease}).error == Error::lease_not_found);
  const KeyValue twice = store.range({{"a"}}).kvs.at(0);
  CHECK((twice.create_revision == 2 && twice.mod_revision == 3 && twice.version == 2));
  CHECK(store.apply(DeleteRange{{"a"}}).deleted == 1);
  store.apply(Put{"a", "2"});
  const KeyValue recreated = store.range({{"a"}}).kvs.at(0);
  CHECK((recreated.create_revision == 5 && recreated.version == 1));
}

TEST_CASE_FIXTURE(EmptyStore, "etcd: a transaction is one revision, or is rejected as a whole") {
  const TxnResponse response = store.apply(Txn{{}, {put("b"), get("b"), put("c"), get("b", 1)}});
  CHECK(response.revision == 2);
  CHECK(versions_text(response.ranges.at(0).kvs) == "b=1@2");
  CHECK(response.ranges.at(1).kvs.empty());
  CHECK(store.apply(Txn{{}, {put("b"), get("b", 3)}}).error == Error::future_revision);
  CHECK(store.apply(Txn{{}, {put("b"), put("b")}}).error == Error::duplicate_key);
  CHECK(store.apply(Txn{{}, {del("b"), put("b")}}).error == Error::duplicate_key);
  // The branch that does not run is checked for duplicate keys, but not for leases.
  CHECK(store.apply(Txn{{}, {}, {put("b"), put("b")}}).error == Error::duplicate_key);
  CHECK(store.apply(Txn{{}, {}, {put("b", 77)}}).error == Error::none);
  CHECK(store.apply(Txn{{}, {del("b"), del("b")}}).revision == 3);
  CHECK(versions_text(store.events({"a", "z"}, 1).events) == "b=1@2 c=1@2 b@3");
  CHECK(store.range({.keys = {"a", "z"}, .revision = 2, .limit = 1}).more);
  CHECK_FALSE(store.range({.keys = {"a", "z"}, .limit = 1}).more);
  CHECK(store.range({{"z", "a"}}).kvs.empty());
}

TEST_CASE_FIXTURE(EmptyStore, "etcd: the compaction revision itself can be read and watched") {
  store.apply(Txn{{}, {put("a"), put("c")}});
  store.apply(DeleteRange{{"c"}});
  store.apply(Put{"c", "2"});
  CHECK(store.apply(Compact{5}).error == Error::future_revision);
  CHECK(store.apply(Compact{3}).error == Error::none);
  CHECK(store.apply(Compact{3}).error == Error::compacted);
  CHECK(versions_text(store.range({{"a", "z"}, 3}).kvs) == "a=1@2");
  CHECK(store.range({{"a"}, 2}).error == Error::compacted);
  const WatchResponse cancelled = store.events({"c"}, 2);
  CHECK((cancelled.error == Error::compacted && cancelled.revision == 3));
  // etcd 3.4.23 omits the deletion, like the variant compaction_drops_deletion.
  CHECK(versions_text(store.events({"c"}, 3).events) == "c@3 c=2@4");
}

TEST_CASE_FIXTURE(EmptyStore, "etcd: a revocation deletes the keys that are still attached") {
  const LeaseId lease = store.apply(LeaseGrant{std::chrono::seconds(60)}).lease;
  store.apply(Txn{{}, {put("m", lease), put("l", lease), put("n", lease)}});
  store.apply(Put{"n", "2"});
  store.apply(LeaseRevoke{lease});
  CHECK(versions_text(store.events({"a", "z"}, 2).events) == "m=1@2 l=1@2 n=1@2 n=2@3 l@4 m@4");
}

TEST_CASE("etcd: a server lists and watches a prefix, while its other fibers write") {
  using namespace std::chrono_literals;
  sim::World world{sim::WorldOptions{}};
  const Config config{{"etcd", {sim::NodeId{0}, sim::NodeId{1}, sim::NodeId{2}}}};
  CombinedProperties properties;
  for (const char* name : {"n1", "n2", "n3"}) world.add_node(name, member_program(config));
  sim::Node& server = world.add_node("server");
  add_properties(properties, world, config);
  for (const sim::NodeId id : config.group.servers) world.start(id);
  world.start(server.id());
  Client client(server, config, {.timeout = 3s});
  std::vector<KeyValue> seen;
  server.spawn("controller", [&] {
    const KeyRange pods = KeyRange::with_prefix("pods/");
    client.put({"pods/a", "1"});
    const RangeResponse list = client.get({pods}).value();
    seen = list.kvs;
    server.spawn("other", [&] { client.put({"pods0", "2"}); });
    server.spawn("leased", [&] { client.put({"pods/b", "3", client.grant(500ms).value().lease}); });
    Watcher watcher(client, pods, list.revision + 1);
    while (seen.size() < 3) {
      const WatchResponse response = watcher.next().value();
      seen.insert(seen.end(), response.events.begin(), response.events.end());
    }
  });
  REQUIRE(world.run_for(5s));
  CHECK(versions_text(seen) == "pods/a=1@2 pods/b=3@4 pods/b@5");
  for (const Property& property : properties.all()) {
    CAPTURE(property.first_violation().description);
    CHECK_FALSE(property.is_violated());
    if (property.name == "lease-lasts-its-ttl") CHECK(property.checks == 1);
  }
}

}  // namespace ordeal::protocols::etcd
