// Tests the support for adapters of existing libraries. tests/redirect tests LibcRedirect.

#include <doctest/doctest.h>

#include <set>

#include "sim/library/async_disk.hpp"
#include "sim/library/event_loop.hpp"
#include "sim/library/opaque_bytes.hpp"
#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

// Logs "(" when a handler begins and ")" when it ends, 10 ms later.
struct LoopProgram {
  using Handles = sim::Handles<Ping>;
  LoopProgram(Node& own, LoopProgram** self, std::string* text) : node(own), log(*text) {
    *self = this;
  }
  ~LoopProgram() { log += Node::current() == &node ? "~" : "?"; }
  auto enter_handler() { return loop.enter(); }
  Pong on(const Ping& ping, NodeId) {
    if (ping.number == 0) return {loop.await(answer)};
    work();
    return {};
  }
  void work() {
    log += '(';
    node.sleep(10ms);
    log += ')';
  }

  Node& node;
  std::string& log;
  std::function<void()> after_each = [] {};
  EventLoop loop{node, [this] { after_each(); }};
  AsyncDisk disk{loop};
  Future<std::uint64_t> answer{node};
};

struct LoopWorld {
  explicit LoopWorld(std::uint64_t seed = 1) : world(constant_latency(1ms, seed)) {
    world.start(node.id());
    world.run_for(1ms);
  }
  std::string log;
  LoopProgram* program = nullptr;
  World world;
  Node& node = world.add_node("n1", runs<LoopProgram>(&program, &log));
  Node& client = add_machine(world, "c1");
};

TEST_CASE("an event loop runs messages, timers and completions one at a time") {
  LoopWorld w;
  w.program->after_each = [&] { w.log += '.'; };
  w.client.send(w.node.id(), Ping{1});
  w.client.send(w.node.id(), Ping{1});
  w.program->loop.after(2ms, [&] { w.program->work(); });
  w.program->disk.sync("file", [&](bool) { w.program->work(); });
  REQUIRE(w.world.run_for(1s));
  CHECK(w.log == "().().().().");
}

TEST_CASE("a timer can be cancelled while it waits for its turn, and by its own handler") {
  LoopWorld w;
  EventLoop& loop = w.program->loop;
  const auto overdue = loop.after(1ms, [&] { w.log += "overdue"; });
  loop.post([&] {
    w.program->work();
    CHECK(loop.cancel(overdue));
  });
  EventLoop::TimerId ticks = 0;
  ticks = loop.every(100ms, [&] {
    if ((w.log += 't').ends_with("ttt")) loop.cancel(ticks);
  });
  REQUIRE(w.world.run_for(1s));
  CHECK(w.log == "()ttt");
  CHECK_FALSE(loop.cancel(ticks));
}

TEST_CASE("a handler that awaits a future lets other handlers run") {
  LoopWorld w;
  w.program->loop.after(5ms, [&] {
    w.program->answer.set(7);
    w.program->work();
  });
  w.client.spawn("call", [&] {
    const auto pong = w.client.call(w.node.id(), Ping{0}, 1s);
    w.log += pong ? std::to_string(pong->number) : "timeout";
  });
  REQUIRE(w.world.run_for(2s));
  CHECK(w.log == "()7");
}

TEST_CASE("a crash discards waiting handlers, even if it is triggered at the end of a turn") {
  LoopWorld w;
  w.world.watch_failpoints([&](std::string_view, NodeId node) { w.world.crash(node); });
  w.program->after_each = [&] { w.node.reached_named(std::string("turn_") + "ends"); };
  for (int i = 0; i < 3; ++i) w.program->loop.post([&] { w.program->work(); });
  REQUIRE(w.world.run_for(1s));
  CHECK(w.log == "()~");
  CHECK(w.world.failpoints() == std::vector<std::string_view>{"turn_ends"});
}

TEST_CASE("asynchronous disk requests complete in order, and a sync reports a failure") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    LoopWorld w(seed);
    AsyncDisk& disk = w.program->disk;
    w.node.disk().begin({SyncFault::Kind::fails, "bad"});
    disk.append("file", "abc", [&] { w.log += '1'; });
    disk.write("file", 1, "B", [&] { w.log += '2'; });
    for (const char* file : {"file", "bad"}) {
      disk.sync(file, [&](bool is_durable) { w.log += is_durable ? '+' : '-'; });
    }
    disk.append("file", "d");
    disk.read("file", 1, 9, [&](const std::string& bytes) { w.log += bytes; });
    CHECK(w.log.empty());
    REQUIRE(w.world.run_for(1s));
    CHECK(w.log == "12+-Bcd");
    w.world.crash(w.node.id(), UnsyncedWrites::lose);
    CHECK(w.node.disk().read("file") == "aBc");
  }
}

TEST_CASE("a ranged read equals that part of the whole file") {
  TestRng rng(1);
  LoopWorld w;
  Disk& disk = w.node.disk();
  for (int i = 0; i < 300; ++i) {
    const std::string bytes(rng.below(9), static_cast<char>('a' + i % 26));
    if (rng.below(4) == 0) disk.truncate("file", rng.below(30));
    disk.write("file", rng.below(30), bytes);
    if (rng.below(8) == 0) disk.crash(UnsyncedWrites::keep);
    const std::string whole = disk.read("file");
    const std::uint64_t offset = rng.below(40);
    const std::uint64_t length = i % 10 == 0 ? UINT64_MAX : rng.below(20);
    REQUIRE(disk.read("file", offset, length) ==
            (offset < whole.size() ? whole.substr(offset, length) : ""));
  }
}

TEST_CASE("a deleted file may reappear in a crash until the directory is synced") {
  using Names = std::vector<std::string>;
  for (const bool syncs : {false, true}) {
    LoopWorld w;
    Disk& disk = w.node.disk();
    w.node.spawn("test", [&] {
      for (const char* name : {"log.2", "log.1", "meta"}) disk.append(name, name), disk.sync(name);
      CHECK(disk.list("log.") == Names{"log.1", "log.2"});
      CHECK(disk.remove("log.1"));
      CHECK_FALSE(disk.remove("log.1"));
      CHECK(disk.list() == Names{"log.2", "meta"});
      if (syncs) disk.sync_directory();
    });
    REQUIRE(w.world.run_for(1s));
    w.world.crash(w.node.id(), UnsyncedWrites::lose);
    CHECK(disk.read("log.1") == (syncs ? "" : "log.1"));
  }
}

TEST_CASE("a synced file keeps its contents when an earlier rename or deletion freed its name") {
  for (const bool renames : {false, true}) {
    LoopWorld w;
    Disk& disk = w.node.disk();
    w.node.spawn("test", [&] {
      disk.append("file", "old");
      disk.sync("file");
      renames ? disk.rename("file", "other") : static_cast<void>(disk.remove("file"));
      disk.append("file", "new");
      disk.sync("file");
    });
    REQUIRE(w.world.run_for(1s));
    w.world.crash(w.node.id(), UnsyncedWrites::lose);
    CHECK(disk.read("file") == "new");
  }
}

TEST_CASE("Node::current() is the node of the running fiber or of the program being destroyed") {
  LoopWorld w;
  CHECK(Node::current() == nullptr);
  for (Node* node : {&w.node, &w.client}) {
    node->spawn("test", [&w, node] { w.log += Node::current() == node ? "y" : "n"; });
  }
  w.world.kernel().at(w.world.now() + 1ms,
                      [&] { w.log += Node::current() == nullptr ? "0" : "n"; });
  REQUIRE(w.world.run_for(1s));
  w.world.crash(w.node.id());
  CHECK(w.log == "yy0~");
}

TEST_CASE("buggify() enables a site in some runs, and there fires in some calls") {
  int enabled_runs = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    LoopWorld w(seed);
    const auto count = [&] {
      int fired = 0;
      w.node.spawn("test", [&] {
        for (int i = 0; i < 100; ++i) fired += w.node.buggify("tiny_batch");
      });
      REQUIRE(w.world.run_for(1s));
      return fired;
    };
    const int fired = count();
    CHECK((fired == 0 || (fired > 8 && fired < 45)));
    CHECK(w.world.failpoints().size() == (fired > 0 ? 1 : 0));
    enabled_runs += fired > 0;
    w.world.disable_buggify();
    CHECK(count() == 0);
  }
  CHECK((enabled_runs > 10 && enabled_runs < 40));
}

struct OpaquePacket {
  Bytes body;
};
BOOST_DESCRIBE_STRUCT(OpaquePacket, (), (body))

TEST_CASE("Bytes print as hexadecimal and can be encoded") {
  const Payload small = Payload::of(OpaquePacket{Bytes("\x00\xff\"", 3)});
  CHECK(small.text({}) == "OpaquePacket{body: <00ff22>}");
  const OpaquePacket large{Bytes(std::string(13, '\x1b'))};
  CHECK(Payload::of(large).text({}) ==
        "OpaquePacket{body: <1b1b1b1b1b1b1b1b1b1b1b1b... 13 bytes>}");
  CHECK(Payload::of(large).text({.is_json = true}) ==
        R"({"type": "OpaquePacket", "body": "1b1b1b1b1b1b1b1b1b1b1b1b1b"})");
  CHECK(small.content_hash() != hash_of(large));
  std::string encoded;
  encode(encoded, large);
  std::string_view rest = encoded;
  OpaquePacket decoded;
  REQUIRE(decode(rest, decoded));
  CHECK(decoded.body == large.body);
}

TEST_CASE("every bit of Bytes can be corrupted") {
  const Payload packet = Payload::of(OpaquePacket{Bytes("\x00\xff", 2)});
  std::set<std::string> received;
  for (std::uint64_t bit = 0; bit < 16; ++bit) {
    Wire wire("body", bit);
    received.insert(packet.transmit(wire).get<OpaquePacket>().body.content);
    CHECK(wire.size() == 3);
    CHECK(wire.bit_count() == 16);
  }
  CHECK(received.size() == 16);
}

}  // namespace
}  // namespace ordeal::sim::tests
