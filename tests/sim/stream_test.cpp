// Tests TCP streams between C++ nodes, also under faults.

#include "sim/stream.hpp"

#include <doctest/doctest.h>

#include <set>

#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

constexpr std::uint16_t kStreamPort = 7000;

// A server and a client. The test's main body is a fiber of the client.
struct StreamPair {
  explicit StreamPair(WorldOptions options = constant_latency(1ms)) : world(std::move(options)) {}

  // Listens, and runs `body` on the first connection. The port stays open afterwards.
  void serve(std::function<void(Stream&)> body) {
    server.spawn("server", [this, body] {
      Acceptor acceptor(server, kStreamPort);
      {
        Stream stream = acceptor.accept();
        body(stream);
      }
      server.sleep(100h);
    });
  }
  void serve_echo() {
    serve([](Stream& stream) {
      for (std::string bytes; !(bytes = stream.read(100, 50h).value_or("")).empty();)
        stream.write(bytes, 1h);
    });
  }
  // Connects, and runs the world until `body` has returned.
  void run(const std::function<void(Stream&)>& body) {
    bool has_returned = false;
    client.spawn("client", [&] {
      Stream stream(client, server.id(), kStreamPort);
      body(stream);
      has_returned = true;
    });
    while (!has_returned && world.step()) continue;
    REQUIRE(has_returned);
  }
  std::uint32_t partition() {
    LinkRule rule;
    rule.name = "cut";
    rule.links = LinkSet::all();
    rule.cut = true;
    return world.network().add_rule(rule);
  }
  std::int64_t seconds_passed() const { return world.now().time_since_epoch() / 1s; }

  World world;
  Node& server = add_machine(world, "server");
  Node& client = add_machine(world, "client");
};

bool echoes(Stream& stream) {
  return stream.write("ping", 10s) == 4 && stream.read(9, 10s) == "ping";
}

std::string read_to_end(Stream& stream) {
  std::string all;
  for (std::string bytes; !(bytes = stream.read(5000, 2h).value_or("")).empty();) all += bytes;
  return all;
}

TEST_CASE("a stream is ordered and exact under loss, duplication and reordering") {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    WorldOptions options;
    options.seed = seed;
    options.network.loss = Probability::per_million(100'000);
    options.network.duplicate = options.network.reorder = Probability::per_million(300'000);
    StreamPair pair(options);
    pair.serve([](Stream& stream) { stream.write(read_to_end(stream), 2h); });
    pair.run([&](Stream& stream) {
      TestRng rng(seed);
      std::string sent;
      for (char letter = 'a'; letter <= 'z'; ++letter) {
        const std::string bytes(1 + rng.below(50'000), letter);
        REQUIRE(stream.write(bytes, 2h) == bytes.size());
        sent += bytes;
      }
      stream.shut_down();
      CHECK((read_to_end(stream) == sent));
      CHECK(stream.error() == StreamError::none);
    });
  }
}

TEST_CASE("a half-closed stream still receives") {
  StreamPair pair;
  pair.serve([](Stream& stream) { stream.write("got " + read_to_end(stream), 1s); });
  pair.run([](Stream& stream) {
    stream.write("all", 1s);
    stream.shut_down();
    CHECK(stream.write("more", 1s) == 0);
    CHECK(read_to_end(stream) == "got all");
  });
}

TEST_CASE("a stream that is shut down during its handshake ends") {
  StreamPair pair;
  pair.serve_echo();
  pair.run([](Stream& stream) {
    stream.shut_down();
    CHECK(stream.read(9, 100ms) == "");
  });
}

TEST_CASE("a closed port refuses a stream") {
  StreamPair pair;
  pair.run([](Stream& stream) {
    CHECK(stream.write("x", 1s) == 0);
    CHECK(stream.error() == StreamError::refused);
  });
}

TEST_CASE("a stream pushes back for as long as the peer does not read") {
  StreamPair pair;
  const std::string bytes(2'000'000, 'x');
  pair.serve([&](Stream& stream) {
    pair.server.sleep(2h);
    stream.write(std::to_string(read_to_end(stream).size()), 1s);
  });
  pair.run([&](Stream& stream) {
    const std::size_t buffered = stream.write(bytes, 1h);
    CHECK(buffered == 512 * 1024);
    CHECK(stream.write(bytes.substr(buffered), 2h) == bytes.size() - buffered);
    stream.shut_down();
    CHECK(read_to_end(stream) == "2000000");
  });
}

TEST_CASE("a stream stalls during a partition and then continues") {
  StreamPair pair;
  pair.serve_echo();
  pair.run([&](Stream& stream) {
    CHECK(echoes(stream));
    const std::uint32_t cut = pair.partition();
    CHECK_FALSE(echoes(stream));
    CHECK(stream.error() == StreamError::none);
    pair.world.network().remove_rule(cut);
    CHECK(stream.read(9, 10s) == "ping");
  });
}

TEST_CASE("a handshake times out after 127 s and unacknowledged data after 924 s, as on Linux") {
  for (const bool is_established : {false, true}) {
    StreamPair pair;
    pair.serve_echo();
    pair.run([&](Stream& stream) {
      if (is_established) CHECK(echoes(stream));
      pair.partition();
      stream.write("x", 1h);
      CHECK_FALSE(stream.read(9, 1h));
      CHECK(stream.error() == StreamError::timed_out);
      CHECK(pair.seconds_passed() == (is_established ? 924 : 127));
    });
  }
}

TEST_CASE("keep-alive ends an idle connection only if the peer is unreachable") {
  StreamPair pair;
  pair.serve_echo();
  const auto connection = pair.client.transport().connect({pair.server.id(), kStreamPort}, 1);
  connection->set_options({.keep_alive = true,
                           .keep_alive_idle = 10s,
                           .keep_alive_interval = 2s,
                           .keep_alive_probes = 3});
  pair.world.run_for(101s);
  pair.partition();
  pair.world.run_for(14s);
  CHECK(connection->error() == StreamError::none);
  pair.world.run_for(2s);
  CHECK(connection->error() == StreamError::timed_out);
}

TEST_CASE("a user timeout limits the age of unacknowledged data") {
  StreamPair pair;
  pair.serve_echo();
  const auto connection = pair.client.transport().connect({pair.server.id(), kStreamPort}, 1);
  connection->set_options({.user_timeout = 5s});
  pair.world.run_for(1s);
  pair.partition();
  connection->write("x");
  pair.world.run_for(4900ms);
  CHECK(connection->error() == StreamError::none);
  pair.world.run_for(200ms);
  CHECK(connection->error() == StreamError::timed_out);
}

TEST_CASE("a kill ends a stream, and new streams are refused") {
  StreamPair pair;
  pair.serve_echo();
  pair.run([&](Stream& stream) {
    CHECK(echoes(stream));
    pair.world.kill(pair.server.id());
    CHECK(stream.read(9, 1s) == "");
    CHECK(stream.write("x", 1s) == 1);
    pair.client.sleep(1s);
    CHECK(stream.error() == StreamError::broken_pipe);
  });
  pair.run([](Stream& stream) {
    CHECK_FALSE(echoes(stream));
    CHECK(stream.error() == StreamError::refused);
  });
}

TEST_CASE("a kill resets a stream with unread bytes") {
  StreamPair pair;
  pair.serve([&](Stream&) { pair.server.sleep(1h); });
  pair.run([&](Stream& stream) {
    CHECK_FALSE(echoes(stream));
    pair.world.kill(pair.server.id());
    CHECK_FALSE(stream.read(9, 1s));
    CHECK(stream.error() == StreamError::reset);
  });
}

TEST_CASE("after a power cut a stream is silent, and it is reset after the restart") {
  StreamPair pair;
  pair.serve_echo();
  pair.run([&](Stream& stream) {
    CHECK(echoes(stream));
    pair.world.crash(pair.server.id());
    CHECK_FALSE(echoes(stream));
    CHECK(stream.error() == StreamError::none);
    pair.world.start(pair.server.id());
    pair.serve_echo();
    CHECK_FALSE(stream.read(9, 10s));
    CHECK(stream.error() == StreamError::reset);
  });
}

TEST_CASE("a stream survives a pause of its peer") {
  StreamPair pair;
  pair.serve_echo();
  pair.run([&](Stream& stream) {
    CHECK(echoes(stream));
    pair.world.pause(pair.server.id());
    CHECK_FALSE(echoes(stream));
    pair.world.resume(pair.server.id());
    CHECK(stream.read(9, 1s) == "ping");
    CHECK(echoes(stream));
  });
}

TEST_CASE("after a staggered pause, a backlog arrives whole or in two parts") {
  std::set<std::string> first_parts;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    WorldOptions options = constant_latency(1ms);
    options.seed = seed;
    StreamPair pair(options);
    pair.serve_echo();
    pair.run([&](Stream& stream) {
      REQUIRE(echoes(stream));
      pair.world.pause(pair.server.id());
      for (const char* letter : {"a", "b", "c"}) stream.write(letter, 1s);
      pair.client.sleep(10ms);
      pair.server.transport().stagger(100ms, "pause");
      pair.world.resume(pair.server.id());
      const std::string first = stream.read(9, 1s).value_or("");
      first_parts.insert(first);
      CHECK(first + stream.read(9, 1s).value_or("") == "abc");
    });
  }
  CHECK(first_parts == std::set<std::string>{"a", "ab", "abc"});
}

}  // namespace
}  // namespace ordeal::sim::tests
