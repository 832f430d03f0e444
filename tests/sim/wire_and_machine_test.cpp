// Tests message corruption and bandwidth limits, and machines that are slow, resume from a pause,
// refuse calls or restart as another version.

#include <doctest/doctest.h>

#include "sim/core/bytes.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/plan.hpp"

namespace ordeal::sim::wire_and_machine {

using namespace std::chrono_literals;
using Lines = std::vector<std::string>;

struct Receipt {};
BOOST_DESCRIBE_STRUCT(Receipt, (), ())

struct Parcel {
  using Reply = Receipt;
  std::uint64_t number = 0;
  std::string filling = {};
  std::map<int, std::vector<int>> prices = {};
};
BOOST_DESCRIBE_STRUCT(Parcel, (), (number, filling, prices))

std::string at_now(Node& node) { return " at " + duration_text(node.world().now() - Time{}); }

struct Receiver {
  using Handles = sim::Handles<Parcel>;
  Receiver(Node& own, Lines* into, std::string label)
      : node(own), lines(*into), version(std::move(label)) {}
  Receipt on(const Parcel& parcel, NodeId) {
    lines.push_back(version + std::to_string(parcel.number) + at_now(node));
    return {};
  }
  Node& node;
  Lines& lines;
  std::string version;
};

const Target kTo = Target::of_node("to");

// Two machines with 1 ms of latency between them. Each call of `inject_fault` starts a fault; fault
// IDs count from "1".
struct Post {
  explicit Post(const Overrides& overrides = {}) : world(options(overrides)) {
    world.add_version(to.id(), "new", runs<Receiver>(&lines, std::string("new ")));
    world.start(from.id());
    world.start(to.id());
    world.run_for(0s);
  }
  static WorldOptions options(const Overrides& overrides) {
    WorldOptions options;
    options.overrides = overrides;
    options.network.latency = Distribution::constant(1ms);
    return options;
  }
  void inject_fault(FaultPointer fault, Duration lasts = 1h) {
    PlannedFault planned;
    planned.id = std::to_string(driver.records().size() + 1);
    planned.lasts = lasts;
    planned.fault = std::move(fault);
    driver.inject_fault(planned, false);
  }
  // Sends one message per millisecond, each 100 bytes long including headers.
  void send(std::uint64_t count) {
    for (std::uint64_t i = 1; i <= count; ++i) {
      from.send(to.id(), Parcel{i, std::string(57, 'x')});
      world.run_for(1ms);
    }
  }
  void call() {
    from.spawn("call", [this] {
      if (!from.call(to.id(), Parcel{}, 50ms)) lines.push_back("nothing" + at_now(from));
    });
  }
  const Lines& heard() {
    REQUIRE(world.run_for(10s));
    return lines;
  }

  Lines lines;
  World world;
  Node& from = world.add_node("from");
  Node& to = world.add_node("to", runs<Receiver>(&lines, std::string()));
  FaultDriver driver{world, {from.id(), to.id()}, {}};
};

TEST_CASE("a wire counts the bytes that encode writes, and flips one bit of one number") {
  const Payload sent = Payload::of(Parcel{300, "abc", {{7, {1, -2}}}});
  std::string bytes;
  encode(bytes, sent.get<Parcel>());
  Wire sound;
  CHECK(sent.transmit(sound).content_hash() == sent.content_hash());
  CHECK(sound.size() == bytes.size());
  CHECK(sound.bit_count() == 24);  // Map keys are never corrupted.
  Wire broken("prices", 9);
  CHECK(sent.transmit(broken).text({}) ==
        R"(Parcel{number: 300, filling: "abc", prices: [7: [1, -4]]})");
  CHECK(broken.damage() == "prices -2 arrives as -4");
}

TEST_CASE("a corrupted message is dropped with a checksum and accepted without one") {
  const auto heard = [](bool has_checksum, const std::string& field) {
    Post post(Overrides{{"net/from>to/Parcel/1/faults-1/bit", "3"}});
    post.inject_fault(
        corrupt_fault({Probability::per_million(1'000'000), has_checksum, field}, Links::all()),
        1us);
    post.send(2);
    CHECK(post.driver.records().front().has_acted == field.empty());
    return post.heard();
  };
  CHECK(heard(true, "") == Lines{"2 at 2ms"});
  CHECK(heard(false, "") == Lines{"9 at 1ms", "2 at 2ms"});
  CHECK(heard(false, "prices") == Lines{"1 at 1ms", "2 at 2ms"});
}

TEST_CASE("throttled messages queue for up to a second") {
  Post post;
  post.inject_fault(throttle_fault(250, Links::all()));
  post.send(5);
  CHECK(post.heard() == Lines{"1 at 401ms", "2 at 801ms", "3 at 1201ms"});
}

TEST_CASE("work piles up at a slow node") {
  Post post;
  post.inject_fault(slow_node_fault(kTo, Distribution::constant(10ms)), 25ms);
  post.send(4);
  SUBCASE("queued work runs in order when the node recovers") {
    CHECK(post.heard() == Lines{"1 at 11ms", "2 at 21ms", "3 at 25ms", "4 at 25ms"});
  }
  SUBCASE("queued work waits through a pause") {
    post.inject_fault(pause_fault(kTo), 30ms);
    CHECK(post.heard() == Lines{"1 at 34ms", "2 at 34ms", "3 at 34ms", "4 at 34ms"});
  }
  SUBCASE("a short pause does not reduce queued work") {
    post.inject_fault(pause_fault(kTo), 10ms);
    CHECK(post.heard() == Lines{"1 at 24ms", "2 at 25ms", "3 at 25ms", "4 at 25ms"});
  }
  SUBCASE("a crash discards queued work") {
    post.inject_fault(crash_fault(kTo), 1ms);
    CHECK(post.heard().empty());
  }
}

TEST_CASE("a paused node wakes to its timers first, or to its messages") {
  const auto heard = [](ResumeOrder resume_order) {
    Post post;
    post.to.after(1500us, [&post] { post.lines.emplace_back("timer"); });
    post.inject_fault(pause_fault(kTo, ClocksInPause::run, resume_order), 1s);
    post.send(2);
    return post.heard();
  };
  CHECK(heard(ResumeOrder::in_order) == Lines{"1 at 1s", "timer", "2 at 1s"});
  CHECK(heard(ResumeOrder::timers_first) == Lines{"timer", "1 at 1s", "2 at 1s"});
  CHECK(heard(ResumeOrder::messages_first) == Lines{"1 at 1s", "2 at 1s", "timer"});
}

TEST_CASE("a dead program refuses a call at once, and a paused one swallows it") {
  Post post;
  post.inject_fault(crash_fault(kTo, UnsyncedWrites::keep, {.refuses_calls = true}), 1s);
  post.call();
  CHECK(post.heard().back() == "nothing at 2ms");
  post.inject_fault(crash_fault(kTo), 1s);  // A powered-off machine sends no refusal.
  post.call();
  CHECK(post.heard().back() == "nothing at 10050ms");
  post.inject_fault(pause_fault(kTo));
  post.call();
  CHECK(post.heard().back() == "nothing at 20050ms");
}

TEST_CASE("a node restarts as another version and keeps that version") {
  Post post;
  SUBCASE("the node is running") {}
  SUBCASE("the node is already down") { post.inject_fault(crash_fault(kTo)); }
  post.inject_fault(crash_fault(kTo, UnsyncedWrites::keep, {.version = "new"}), 1us);
  post.send(1);
  post.inject_fault(crash_fault(kTo), 1us);
  post.send(1);
  CHECK(post.heard() == Lines{"new 1 at 1ms", "new 1 at 2ms"});
}

}  // namespace ordeal::sim::wire_and_machine
