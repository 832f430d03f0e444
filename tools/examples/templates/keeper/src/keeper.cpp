// keeper: a single-node register to start from. It has a bug; ./build/keeper run finds it.
#include <map>

#include "ordeal/ordeal.hpp"

namespace {

using namespace ordeal;
using protocols::Function;
using protocols::Outcome;

// Requests and responses. Each message is a struct followed by its BOOST_DESCRIBE_STRUCT.
struct Value {
  std::optional<std::int64_t> value;  // empty if the key was never written
};
BOOST_DESCRIBE_STRUCT(Value, (), (value))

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

// The program that runs on each node. A new instance is created whenever the node starts.
class Keeper {
 public:
  using Handles = sim::Handles<Get, Put>;
  explicit Keeper(sim::Node& /*node*/) {}

  Value on(const Get& get, sim::NodeId /*from*/) {
    const auto found = values_.find(get.key);
    return found == values_.end() ? Value{} : Value{found->second};
  }
  Value on(const Put& put, sim::NodeId /*from*/) { return {values_[put.key] = put.value}; }

 private:
  std::map<std::string, std::int64_t> values_;
};

// Performs one client operation. Without a response, a read counts as failed because it has no
// effect, but a write is indeterminate: it may or may not take effect.
Outcome perform(const protocols::Request& request) {
  const protocols::Operation& operation = request.operation;
  if (operation.function == Function::read) {
    const auto response = request.call(Get{operation.key});
    return response ? Outcome::ok(response->value) : Outcome::failed("timeout");
  }
  if (operation.function != Function::write) return Outcome::failed("only reads and writes");
  const auto response = request.call(Put{operation.key, operation.value});
  return response ? Outcome::ok() : Outcome::in_doubt("timeout");
}

}  // namespace

int main(int argc, char** argv) {
  protocols::ProtocolSpec keeper = protocols::simple_protocol<Keeper>(
      "keeper", "a register that one machine keeps", {"register"}, &perform);
  keeper.clients.unsupported_functions = {"cas", "delete"};
  // Faults are triggered at these messages.
  keeper.vocabulary.messages = protocols::handled_messages<Keeper>();
#ifdef SERVER_ONLY  // the production program; see CMakeLists.txt
  return protocols::runtime::server_main(argc, argv, keeper);
#else
  return tools::run_cli(argc, argv, {keeper});
#endif
}
