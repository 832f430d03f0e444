// Tests that a decision or a fault that is named by an ordinal does not pin earlier operations.

#include <doctest/doctest.h>

#include <cstdlib>
#include <map>

#include "protocols/api/simple_protocol.hpp"
#include "protocols/lib/record_file.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace ordeal::tools::shrink_ordinals_test {

struct Value {
  std::optional<std::int64_t> value;
};
BOOST_DESCRIBE_STRUCT(Value, (), (value))

// Never sent, but part of the reported input: random triggers select among the message types.
struct Hello {
  using Reply = Value;
};
BOOST_DESCRIBE_STRUCT(Hello, (), ())

struct Get {
  using Reply = Value;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Get, (), (key))

struct Put {
  using Reply = Value;
  std::string key;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Put, (), (key, value))

// The tutorial's second bug: writes are applied as their syncs end, but recovered in log order.
class Mailbox {
 public:
  using Handles = sim::Handles<Hello, Get, Put>;
  explicit Mailbox(sim::Node& node) : node_(node), file_(node, "values") {
    file_.recover([this](const Put& put) { values_[put.key] = put.value; });
  }

  Value on(const Hello&, sim::NodeId) { return {}; }
  Value on(const Get& get, sim::NodeId) {
    if (get.key == "fatal" && node_.draw_below("fate", 2) == 1) std::abort();
    const Value seen{values_[get.key]};
    file_.sync();
    return seen;
  }
  Value on(const Put& put, sim::NodeId) {
    file_.append(put);
    file_.sync();
    return {values_[put.key] = put.value};
  }

 private:
  sim::Node& node_;
  protocols::RecordFile<Put> file_;
  std::map<std::string, std::optional<std::int64_t>> values_;
};

static protocols::Outcome perform(const protocols::Request& request) {
  using protocols::Outcome;
  const protocols::Operation& operation = request.operation;
  if (operation.function == protocols::Function::read) {
    const auto response = request.call(Get{operation.key});
    return response ? Outcome::ok(response->value) : Outcome::failed("timeout");
  }
  return request.call(Put{operation.key, operation.value}) ? Outcome::ok()
                                                           : Outcome::in_doubt("timeout");
}

static protocols::ProtocolSpec mailbox() {
  auto spec = protocols::simple_protocol<Mailbox>("mailbox", "a register", {"register"}, &perform);
  spec.clients.unsupported_functions = {"cas", "delete"};
  spec.vocabulary.messages = protocols::handled_messages<Mailbox>();
  return spec;
}

const std::string kCluster =
    "sim: 1\nnodes: {count: 1, run: mailbox}\nclients: {count: 3, timeout: 100ms}\n";

// Returns the number of operations in the counterexample that `sim run` saves for these further
// keys.
static int operations_left(const std::string& keys) {
  const cli_test::TestDirectory directory({mailbox()});
  directory.write("m.yaml", kCluster + keys);
  directory.sim_in_subprocess({"run", "m.yaml", "-j", "1"});
  return cli_test::count_of(directory.read("runs/latest/minimal.yaml"), "begin: ");
}

// Returns a script that performs `operation` 20 times within its first second.
static std::string repeated(const std::string& operation) {
  std::string script = "randomness: none\ntime: {run: 3s, recover: 0s}\nsteps:\n";
  for (int i = 1; i <= 20; ++i)
    script += "  - {at: " + std::to_string(30 * i) + "ms, begin: " + operation + "}\n";
  return script;
}

TEST_CASE("the ordinal of a decision does not pin earlier operations") {
  CHECK(operations_left(repeated("read fatal") + "override: {n1/random/fate/20: 1}\n") == 1);
}

TEST_CASE("the count of a trigger does not pin earlier operations") {
  CHECK(operations_left(repeated("read y") + R"(
  - {at: 1s, begin: write x = 1}
  - {at: 1001ms, begin: write x = 2, client: c2}
  - {at: 1100ms, begin: read x}
  - {at: 2s, begin: read x}
disk: {sync: 1ms..9ms}
override: {n1/disk/sync/1/delay: 9ms}
faults: [{at: {sent: Value, count: 23}, crash: n1, for: 100ms}]
)") == 4);
}

TEST_CASE("the report of writes that are applied out of order has four operations") {
  CHECK(operations_left(R"(
workload: {kind: register, rate: 50/s, keys: 2}
time: {run: 10s, recover: 1s}
faults: [{every: 200ms..1s, random: [crash], for: 50ms..500ms, max_down: all, timing: triggers}]
seeds: 23..23
)") == 4);
}

TEST_CASE("an override of the step that crashes has matched a decision") {
  const cli_test::TestDirectory directory({mailbox()});
  directory.write("m.yaml",
                  kCluster + "steps: [{begin: read fatal}]\noverride: {n1/random/fate/1: 1}\n");
  const std::string output = directory.sim_in_subprocess({"run", "m.yaml", "--json"}).out;
  CHECK(cli_test::contains(output, "CRS002"));
  CHECK_FALSE(cli_test::contains(output, "matched no decision"));
  CHECK_FALSE(cli_test::contains(output, "unused_overrides"));
}

}  // namespace ordeal::tools::shrink_ordinals_test
