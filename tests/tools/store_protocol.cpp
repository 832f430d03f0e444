#include "tests/tools/store_protocol.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/world.hpp"
#include "tests/tools/object_server.hpp"

namespace store_test {
namespace {

using namespace ordeal;             // NOLINT: for the tests alone
using namespace ordeal::protocols;  // NOLINT
using tools::simulated::ObjectRequest;
using tools::simulated::ObjectResponse;

/// The store's response to an operation.
struct Done {
  bool happened = true;
  std::vector<std::vector<std::int64_t>> seen;
};
BOOST_DESCRIBE_STRUCT(Done, (), (happened, seen))

/// An operation as a list of micro-operations. `expected` is set for a CAS.
struct Do {
  using Reply = Done;
  std::vector<MicroOperation> parts;
  std::optional<std::int64_t> expected;
  bool removes = false;
};
BOOST_DESCRIBE_STRUCT(Do, (), (parts, expected, removes))

class Store {
 public:
  using Handles = sim::Handles<Do, ObjectRequest>;
  Store(sim::Node& node, bool is_silent) : node_(node), is_silent_(is_silent) {}

  ObjectResponse on(const ObjectRequest& request, sim::NodeId) { return objects_.perform(request); }
  std::optional<Done> on(const Do& operation, sim::NodeId) {
    node_.reached("store: asked");
    Done done;
    auto changed = values_;
    for (const MicroOperation& part : operation.parts) {
      std::vector<std::int64_t>& value = changed[part.key];
      done.seen.emplace_back();
      if (part.function == MicroFunction::read) done.seen.back() = value;
      if (operation.expected && (value.empty() || value[0] != *operation.expected))
        return Done{false, {}};
      if (operation.removes) value.clear();
      if (part.function == MicroFunction::write) value = {part.value};
      if (part.function == MicroFunction::append) value.push_back(part.value);
      if (part.function != MicroFunction::add) continue;
      const std::int64_t sum = (value.empty() ? 0 : value[0]) + part.value;
      if (sum < 0) return Done{false, {}};
      value = {sum};
    }
    values_ = std::move(changed);
    if (is_silent_ && operation.parts.size() > 1 && !std::exchange(was_silent_, true)) return {};
    return done;
  }

 private:
  sim::Node& node_;
  bool is_silent_;
  bool was_silent_ = false;
  std::map<std::string, std::vector<std::int64_t>> values_;
  tools::simulated::Objects objects_;  // queues, logs and locks
};

class StoreClient : public Client {
 public:
  StoreClient(sim::Node& machine, const Cluster& cluster, sim::Duration timeout)
      : machine_(machine), cluster_(cluster), timeout_(timeout) {}

  Outcome perform(const Operation& operation) override {
    const sim::Node* through = cluster_.world.find(operation.through);
    const sim::NodeId server = through != nullptr ? through->id() : cluster_.nodes.front();
    const bool is_fenced = operation.function == Function::write && operation.expected != 0;
    if (operation.function > Function::remove || is_fenced) return use(server, operation);
    Do message{operation.parts, {}, false};
    if (operation.function != Function::transaction) {
      message.parts = {{micro(operation.function), operation.key, operation.value}};
    }
    if (operation.function == Function::cas) message.expected = operation.expected;
    if (operation.function == Function::remove) message.parts[0].function = MicroFunction::read;
    message.removes = operation.function == Function::remove;
    const auto done = machine_.call(server, message, timeout_);
    if (!done) return {OutcomeType::info, {}, "timeout", ""};
    if (!done->happened) return {OutcomeType::fail, {}, "it does not fit", "n1", {}, {}, true};
    Outcome outcome{OutcomeType::ok, {}, "", "n1"};
    if (operation.function == Function::transaction) {
      outcome.parts = done->seen;
    } else if (operation.function == Function::read && adds_elements()) {
      outcome.values = done->seen[0];
    } else if (operation.function == Function::read && !done->seen[0].empty()) {
      outcome.value = done->seen[0][0];
    }
    return outcome;
  }

 private:
  // Performs an operation on a queue, log, lock or id generator.
  Outcome use(sim::NodeId server, const Operation& operation) {
    const bool is_fenced = operation.function == Function::write;
    const ObjectRequest request{.function = std::string(function_spec(operation).name),
                                .key = operation.key,
                                .client = machine_.id().value,
                                .numbers = {is_fenced ? operation.expected : operation.value}};
    const auto response = machine_.call(server, request, timeout_);
    if (!response) return {OutcomeType::info, {}, "timeout", ""};
    // A dequeue from an empty queue succeeds without a value.
    if (!response->done && operation.function == Function::dequeue)
      return {OutcomeType::ok, {}, "", "n1"};
    if (!response->done) return {OutcomeType::fail, {}, "it does not fit", "n1", {}, {}, true};
    Outcome outcome{OutcomeType::ok, {}, "", "n1"};
    if (operation.function != Function::poll) {
      if (!response->numbers.empty()) outcome.value = response->numbers.front();
      return outcome;
    }
    for (std::size_t i = 1; i < response->numbers.size(); ++i) {
      outcome.parts.push_back(
          {response->numbers.front() + static_cast<std::int64_t>(i) - 1, response->numbers[i]});
    }
    return outcome;
  }

  bool adds_elements() const { return cluster_.variant == "sets"; }
  MicroFunction micro(Function function) const {
    if (function == Function::read) return MicroFunction::read;
    if (function != Function::add) return MicroFunction::write;
    return adds_elements() ? MicroFunction::append : MicroFunction::add;
  }

  sim::Node& machine_;
  const Cluster& cluster_;
  sim::Duration timeout_;
};

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "store";
  spec.about = "one machine that keeps everything";
  spec.variants = {{"sets", ""}, {"silent", ""}};
  spec.clients.workloads = {"register",   "write-once",  "set",         "broadcast", "counter",
                            "bank",       "list-append", "rw-register", "queue",     "log",
                            "unique-ids", "lock",        "echo"};
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Store>(cluster.variant == "silent");
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, protocols::ProcessNumber,
                   const ClientOptions& options) {
    return std::make_unique<StoreClient>(machine, cluster, options.timeout);
  };
  return spec;
}

}  // namespace store_test
