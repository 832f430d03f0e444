// Tests defining a protocol in a few lines, and the diagnostics for an incomplete node program.
#include "protocols/api/simple_protocol.hpp"

#include <doctest/doctest.h>

#include "tests/protocols/quorums/cluster.hpp"

namespace ordeal::tests::simple_protocol {
namespace {

using namespace quorums;
using protocols::Outcome;

struct Sum {
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Sum, (), (value))

struct Add {
  using Reply = Sum;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Add, (), (value))

struct Forget {
  using Reply = Sum;
};
BOOST_DESCRIBE_STRUCT(Forget, (), ())

class Adder {
 public:
  using Handles = sim::Handles<Add>;  // omits Forget, although it has a handler
  explicit Adder(sim::Node& /*node*/) {}
  Sum on(const Add& asked, sim::NodeId /*from*/) { return sum_ = {sum_.value + asked.value}; }
  Sum on(const Forget& /*asked*/, sim::NodeId /*from*/) { return sum_ = {}; }
  const Sum& state() const { return sum_; }

 private:
  Sum sum_;
};

Outcome perform(const protocols::Request& request) {
  const auto answer = request.operation.function == protocols::Function::add
                          ? request.call(Add{request.operation.value})
                          : request.call(Forget{});
  return answer ? Outcome::ok(answer->value) : Outcome::in_doubt("timeout");
}

const protocols::ProtocolSpec kSpec =
    protocols::simple_protocol<Adder>("adder", "adds", {"counter"}, &perform);

TEST_CASE("a function client calls the first node or the specified node") {
  Cluster cluster(kSpec, {.nodes = 2});
  cluster.start();
  CHECK(cluster.perform(0, add("x", 2)).value == 2);
  CHECK(cluster.perform(1, add("x", 3)).value == 5);
  CHECK(cluster.perform(0, add("x", 1, "n2")).value == 1);
  CHECK(cluster.node(1).state_text({}) == "Sum{value: 5}");
  CHECK(cluster.world.unhandled().empty());
}

TEST_CASE("an unhandled message is reported once") {
  Cluster cluster(kSpec, {.nodes = 1});
  cluster.start();
  CHECK(cluster.perform(0, read("x")).error == "timeout");
  CHECK(cluster.perform(0, read("x")).error == "timeout");
  REQUIRE(cluster.world.unhandled().size() == 1);
  CHECK(cluster.world.unhandled()[0].message == "Forget");
}

}  // namespace
}  // namespace ordeal::tests::simple_protocol
