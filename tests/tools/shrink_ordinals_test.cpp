// Tests that a decision or a fault that is named by an ordinal does not pin earlier operations.

#include <doctest/doctest.h>

#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>

#include "protocols/api/simple_protocol.hpp"
#include "protocols/lib/record_file.hpp"
#include "tests/tools/cli_fixtures.hpp"

namespace ordeal::tools::shrink_ordinals_test {

struct Stored {
  std::optional<std::int64_t> value;
};
BOOST_DESCRIBE_STRUCT(Stored, (), (value))

struct Get {
  using Reply = Stored;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Get, (), (key))

struct Put {
  using Reply = Stored;
  std::string key;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Put, (), (key, value))

// The tutorial's second bug: writes are applied as their syncs end, but recovered in log order.
class Mailbox {
 public:
  using Handles = sim::Handles<Get, Put>;
  explicit Mailbox(sim::Node& node) : node_(node), file_(node, "values") {
    file_.recover([this](const Put& put) { values_[put.key] = put.value; });
  }

  Stored on(const Get& get, sim::NodeId) {
    if (get.key == "fatal" && node_.draw_below("fate", 2) == 1) std::abort();
    const Stored seen{values_[get.key]};
    file_.sync();
    return seen;
  }
  Stored on(const Put& put, sim::NodeId) {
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

// Runs `sim COMMAND FILE --json` for a scenario of the mailbox with the further `keys`.
static std::string output_of(const std::string& command, const std::string& keys) {
  auto spec = protocols::simple_protocol<Mailbox>("mailbox", "a register", {"register"}, &perform);
  spec.clients.unsupported_functions = {"cas", "delete"};
  spec.vocabulary.messages = protocols::handled_messages<Mailbox>();
  const cli_test::TestDirectory directory({spec});
  directory.write(
      "m.yaml",
      "sim: 1\nnodes: {count: 1, run: mailbox}\nclients: {count: 3, timeout: 100ms}\n" + keys);
  return directory.sim_in_subprocess({command, "m.yaml", "--json", "-j", "1", "--progress", "none"})
      .out;
}

// Returns the operations that remain of a script with 20 irrelevant writes and 4 needed operations.
static std::size_t operations_left(const std::string& keys) {
  std::string script =
      "randomness: none\ndisk: {sync: 1ms..9ms}\ntime: {run: 3s, recover: 0s}\nsteps:\n";
  for (int i = 1; i <= 20; ++i)
    script +=
        "  - {at: " + std::to_string(30 * i) + "ms, begin: write y = " + std::to_string(i) + "}\n";
  script +=
      "  - {at: 1s, begin: write x = 1}\n  - {at: 1001ms, begin: write x = 2, client: c2}\n"
      "  - {at: 1100ms, begin: read x}\n  - {at: 2s, begin: read x}\n";
  return nlohmann::json::parse(output_of("shrink", script + keys)).at("steps").size();
}

TEST_CASE("the ordinal of a sync does not pin earlier operations") {
  CHECK(operations_left("override: {n1/disk/sync/21/delay: 9ms}\n"
                        "faults: [{at: 1500ms, crash: n1, for: 100ms}]\n") == 4);
}

TEST_CASE("the count of a trigger does not pin earlier operations") {
  CHECK(operations_left("override: {n1/disk/sync/21/delay: 9ms}\n"
                        "faults: [{at: {sent: Stored, count: 23}, crash: n1, for: 100ms}]\n") == 4);
}

TEST_CASE("an override of the step that crashes has matched a decision") {
  const std::string output =
      output_of("run", "steps: [{begin: read fatal}]\noverride: {n1/random/fate/1: 1}\n");
  CHECK(cli_test::contains(output, "CRS002"));
  CHECK_FALSE(cli_test::contains(output, "matched no decision"));
  CHECK_FALSE(cli_test::contains(output, "unused_overrides"));
}

}  // namespace ordeal::tools::shrink_ordinals_test
