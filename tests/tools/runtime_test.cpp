// Tests the parts of the real runtime: the wire format, the directory and the gateway.
// tests/tools/runtime/ tests complete servers.
#include <doctest/doctest.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <csignal>
#include <filesystem>
#include <random>

#include "protocols/api/simple_protocol.hpp"
#include "protocols/runtime/host.hpp"
#include "protocols/runtime/server.hpp"
#include "sim/real/directory.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tests/tools/wire_samples.hpp"

namespace ordeal::runtime_test {

using namespace wire_samples;
using namespace std::chrono_literals;
using protocols::runtime::Host;
using sim::real::MalformedInput;
using sim::real::TypeTable;

template <class T>
sim::Payload decode_fields(const std::string& fields) {
  TypeTable types;
  return decode_envelope(body_with(sim::payload_type<T>, fields, types), types, kNodes).message;
}

TEST_CASE("wire: every kind of field arrives as it was sent") {
  TypeTable types;
  const sim::Payload received =
      decode_envelope(body_of(everything(), types), types, kNodes).message;
  CHECK(received.text({}) == everything().text({}));
  CHECK(received.content_hash() == everything().content_hash());
  const sim::Payload& qualified = received.get<Everything>().nested[0];
  CHECK(qualified.holds<Small>());
  CHECK(qualified.type().component == "shard.log");
}

TEST_CASE("wire: the bytes of a frame are those of the specification") {
  const std::string frame =
      encode_frame(sim::real::Hello{.protocol = "p", .count = 3}, TypeTable());
  CHECK(frame.substr(0, 4) == std::string("\x12\0\0\0", 4));
  CHECK(frame.substr(8) == std::string("\x11\x06ordeal\x04\x01p\0\0\x03\0\0\0\0", 18));
}

TEST_CASE("wire: fields can be added at the end of a struct") {
  CHECK(decode_fields<Small>("\5").text({}) == "Small{count: 5, limit: 9}");
  CHECK(decode_fields<Small>("\5\6\7\10").text({}) == "Small{count: 5, limit: 6}");
}

TEST_CASE("wire: invalid values are rejected") {
  CHECK_THROWS_AS(decode_fields<Small>("\x80\2"), MalformedInput);          // 256 in one byte
  CHECK_THROWS_AS(decode_fields<Small>("\x80"), MalformedInput);            // truncated
  CHECK_THROWS_AS(decode_fields<Everything>("\2"), MalformedInput);         // not a bool
  CHECK_THROWS_AS(decode_fields<Everything>("\1\1\3"), MalformedInput);     // not a Phase
  CHECK_THROWS_AS(decode_fields<Everything>("\1\1\7\10"), MalformedInput);  // no such node
  const std::string before_table("\1\1\7\1\1\0\0\0", 8);
  CHECK_NOTHROW(decode_fields<Everything>(before_table + std::string("\2\1a\0\1b\0", 7)));
  CHECK_THROWS_AS(decode_fields<Everything>(before_table + std::string("\2\1a\0\1a\0", 7)),
                  MalformedInput);
}

TEST_CASE("wire: frames are checked for length and checksum") {
  std::string frame = encode_frame(sim::real::Hello{}, TypeTable());
  std::string_view in = std::string_view(frame).substr(0, frame.size() - 1);
  CHECK_FALSE(sim::real::take_frame(in, 100));
  CHECK_THROWS_AS(sim::real::take_frame(in, 5), MalformedInput);
  frame.back() ^= 1;
  in = frame;
  CHECK_THROWS_AS(sim::real::take_frame(in, 100), MalformedInput);
}

struct Lists {
  std::vector<Everything> items;
};
BOOST_DESCRIBE_STRUCT(Lists, (), (items))

TEST_CASE("wire: depth and memory are bounded") {
  TypeTable types;
  Everything deep;
  for (int depth = 0; depth < 100; ++depth) deep.value = protocols::Value::List(1, deep.value);
  CHECK(try_decoding(body_of(sim::Payload::of(deep), types), types) == Decoded::rejected);
  std::string empty_structs;
  sim::encode(empty_structs, std::string(4 << 20, '\0'));
  CHECK_THROWS_AS(decode_fields<Lists>(empty_structs), MalformedInput);
}

TEST_CASE("wire: random input is rejected or stable, for every type of this program") {
  TypeTable types;
  std::minstd_rand random(1);
  std::map<Decoded, int> counts;
  for (auto* listing = sim::PayloadListing::first; listing != nullptr; listing = listing->next) {
    if (std::string_view(listing->cpp_type.name()).find("protocols") == std::string_view::npos)
      continue;
    for (int attempt = 0; attempt < 40; ++attempt) {
      std::string fields(random() % 24, '\0');
      for (char& byte : fields) byte = static_cast<char>(random() % (random() % 8 == 0 ? 256 : 3));
      ++counts[try_decoding(body_with(listing->type, fields, types), types)];
    }
  }
  const std::string valid = body_of(everything(), types);
  for (int attempt = 0; attempt < 5'000; ++attempt) {
    std::string body = valid;
    body[random() % body.size()] = static_cast<char>(random());
    ++counts[try_decoding(body, types)];
  }
  CHECK(counts[Decoded::unstable] == 0);
  CHECK(counts[Decoded::stable] > 1'000);
  CHECK(counts[Decoded::rejected] > 1'000);
}

// Applies a random operation to `disk`, and returns everything that a program can observe.
std::string random_step(sim::Disk& disk, std::minstd_rand random) {
  const std::string names[] = {"log", "log.2", "../up", ".owner", "a/b c%41", ""};
  const std::string &name = names[random() % 6], &other = names[random() % 6];
  const std::string bytes(random() % 5, static_cast<char>('a' + random() % 26));
  const std::function<void()> operations[] = {
      [&] { disk.append(name, bytes); },
      [&] { disk.write(name, random() % 20, bytes); },
      [&] { disk.truncate(name, random() % 20); },
      [&] { disk.exists(name) ? disk.rename(name, other) : void(); },
      [&] { disk.remove(name); },
      [&] { random() % 2 == 0 ? disk.sync(name) : disk.sync_directory(); }};
  operations[random() % 6]();
  std::string seen = disk.read(name, random() % 9, random() % 9);
  for (const std::string& file : disk.list()) seen += '|' + file + '=' + disk.read(file);
  return seen + std::to_string(disk.list("log").size()) + std::to_string(disk.size(other));
}

TEST_CASE("directory: real files behave like the simulated disk, across restarts") {
  const auto path = std::filesystem::temp_directory_path() /
                    ("ordeal-directory-" + std::to_string(sim::real::random_bits()));
  sim::World model({});
  sim::Node& simulated = model.add_node("n1");
  model.start(simulated.id());
  std::mt19937 seeds(1);
  for (int restart = 0; restart < 4; ++restart) {
    sim::World world({});
    sim::real::Reactor reactor(world, sim::real::time_since_boot());
    sim::real::Directory directory(reactor, path / "data", "n1");
    sim::Node& real = world.add_node("n1");
    real.disk().mount(directory);
    world.start(real.id());
    for (int step = 0; step < 40; ++step) {
      const std::minstd_rand random(seeds());
      const std::string component = step % 4 == 0 ? "part" : "";
      std::optional<std::string> expected, actual;
      simulated.spawn(
          "", [&] { expected = random_step(simulated.component(component).disk(), random); });
      model.run_for(1s);
      real.spawn("", [&] { actual = random_step(real.component(component).disk(), random); });
      while (world.run_until(reactor.now()) && !actual) reactor.wait();
      REQUIRE(actual.value_or("failed") == *expected);
    }
  }
  CHECK_FALSE(std::filesystem::exists(path / "up"));
  std::filesystem::remove_all(path);
}

TEST_CASE("directory: the position increases with each synced write, and survives a restart") {
  const cli_test::TestDirectory root;
  std::uint64_t position = 0;
  // Restarts, runs the fibers concurrently, and returns true if the position has increased.
  const auto run = [&](const std::vector<std::function<void(sim::Node&)>>& fibers) {
    sim::World world({});
    sim::real::Reactor reactor(world, sim::real::time_since_boot());
    sim::real::Directory directory(reactor, root.path() / "data", "n1");
    const std::uint64_t before = directory.position();
    REQUIRE(before >= position);
    sim::Node& node = world.add_node("n1");
    node.disk().mount(directory);
    world.start(node.id());
    std::size_t done = 0;
    for (const auto& fiber : fibers) node.spawn("", [&] { fiber(node), ++done; });
    for (world.run_until(world.now()); done < fibers.size(); world.run_until(reactor.now()))
      reactor.wait();
    return (position = directory.position()) > before;
  };
  const auto write = [](const char* name, std::uint64_t offset, std::size_t size) {
    return [=](sim::Node& node) {
      node.disk().write(name, offset, std::string(size, 'x'));
      node.disk().sync(name);
    };
  };
  CHECK(run({write("log", 0, 100)}));
  CHECK(run({write("log", 10, 1)}));
  CHECK_FALSE(run({write("log", 100, 0)}));
  CHECK(run({write("next", 0, 200)}));
  const auto replace_during_sync = [](sim::Node& node) {
    node.sleep(1us);
    node.disk().rename("next", "log");
  };
  run({write("log", 100, 50), replace_during_sync});
  std::mt19937 seeds(1);
  const auto steps = [&](sim::Node& node) {
    for (int step = 0; step < 10; ++step) random_step(node.disk(), std::minstd_rand(seeds()));
  };
  for (int restart = 0; restart < 20; ++restart) run({steps, steps, steps});
}

struct Echo {
  using Reply = Small;
  std::uint8_t count = 0;
};
BOOST_DESCRIBE_STRUCT(Echo, (), (count))

// Replies to the first request only when the second arrives, and then to the second.
class LateServer {
 public:
  using Handles = sim::Handles<Echo>;
  explicit LateServer(sim::Node& node) : node_(node) {}
  Small on(const Echo& echo, sim::NodeId) {
    for (++arrived; replied_ + 1 != echo.count || arrived < 2;) node_.sleep(1ms);
    ++replied_;
    return {echo.count};
  }
  int arrived = 0;

 private:
  sim::Node& node_;
  int replied_ = 0;
};

struct TwoHosts {
  protocols::ProtocolSpec spec = protocols::simple_protocol<LateServer>("late", "", {}, nullptr);
  // An address of its own, so that no other test has the port.
  const std::uint64_t bits = sim::real::random_bits();
  protocols::runtime::ClusterConfig config{
      {{"n1",
        {"127.43." + std::to_string(bits % 256) + '.' + std::to_string(bits / 256 % 256),
         17'043}}}};
  std::optional<Host> server, client;
  std::optional<sim::Payload> reply;

  void start_server() {
    server.emplace(spec, config, Host::Role::server, "n1");
    server->node().set_factory(sim::runs<LateServer>());
    server->world().start({0});
  }
  void call_from_new_client(std::uint8_t count) {
    sim::Node& node = client.emplace(spec, config, Host::Role::client, "c1").node();
    client->world().start(node.id());
    node.spawn("", [this, &node, count] {
      reply = node.call_payload({0}, sim::Payload::of(Echo{count}), 5min);
    });
  }
  void turn() {
    for (std::optional<Host>* host : {&server, &client}) {
      if (!*host) continue;
      (*host)->reactor().wait_for(1ms);
      REQUIRE((*host)->world().run_until((*host)->reactor().now()));
    }
  }
};

TEST_CASE("gateway: a restarted process ignores the reply to its predecessor's call") {
  TwoHosts hosts;
  hosts.start_server();
  hosts.call_from_new_client(1);
  do {
    hosts.turn();
  } while (hosts.server->node().program<LateServer>()->arrived == 0);
  hosts.call_from_new_client(2);
  hosts.reply.reset();
  while (!hosts.reply) hosts.turn();
  CHECK(hosts.reply->text({}) == "Small{count: 2, limit: 9}");
}

TEST_CASE("gateway: a call to a server that is down is refused") {
  TwoHosts hosts;
  hosts.call_from_new_client(1);
  while (!hosts.reply) hosts.turn();
  CHECK(hosts.reply->text({}) == "ConnectionRefused{}");
}

TEST_CASE("gateway: a message that waits for a connection counts as backlog") {
  TwoHosts hosts;
  hosts.start_server();
  hosts.call_from_new_client(1);
  REQUIRE(hosts.client->world().run_until(hosts.client->reactor().now()));
  CHECK(hosts.client->gateway().has_backlog());
  while (hosts.client->gateway().has_backlog()) hosts.turn();
}

struct RecursingServer {
  explicit RecursingServer(sim::Node& node) {
    node.spawn("deep", [] { recurse(0); });
  }
  static int recurse(int depth) {
    volatile char frame[256] = {};
    return depth == 1 << 30 ? 0 : recurse(depth + 1) + frame[depth % 256];
  }
};

TEST_CASE("server: a stack overflow is logged") {
  const std::filesystem::path folder =
      std::filesystem::temp_directory_path() /
      ("ordeal-overflow-" + std::to_string(sim::real::random_bits()));
  int ends[2];
  REQUIRE(::pipe(ends) == 0);
  const pid_t child = ::fork();
  if (child == 0) {
    const rlimit no_core{};
    ::setrlimit(RLIMIT_CORE, &no_core);
    std::signal(SIGSEGV, SIG_DFL);
    ::dup2(ends[1], STDERR_FILENO);
    const auto spec = protocols::simple_protocol<RecursingServer>("deep", "", {}, nullptr);
    ::_exit(protocols::runtime::serve(spec, TwoHosts().config, {"n1", folder}));
  }
  ::close(ends[1]);
  std::string log;
  for (char c; ::read(ends[0], &c, 1) == 1;) log += c;
  ::close(ends[0]);
  int status = 0;
  ::waitpid(child, &status, 0);
  std::filesystem::remove_all(folder);
  CHECK(log.ends_with("fatal: stack overflow in the fiber deep; raise limits.stack or --stack\n"));
  CHECK(WTERMSIG(status) == SIGSEGV);
}

}  // namespace ordeal::runtime_test
