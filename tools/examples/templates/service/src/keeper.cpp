// keeper: a key-value store that Raft replicates. It has a bug; ./build/keeper run finds it.
#include "ordeal/ordeal.hpp"

using namespace ordeal;
using namespace ordeal::protocols;

struct Answer {
  Value value;  // the value before the request; nil if there was none
};
BOOST_DESCRIBE_STRUCT(Answer, (), (value))

struct Put {
  using Reply = Answer;
  std::string key;
  Value value;
  std::optional<Value> expected;  // if set, this is a compare-and-set
};
BOOST_DESCRIBE_STRUCT(Put, (), (key, value, expected))

struct Get {
  using Reply = Answer;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Get, (), (key))

// The state machine. Every server applies the same commands in the same order.
struct Store {
  using Commands = sim::Handles<Put>;
  using Queries = sim::Handles<Get>;
  Answer apply(const Put& put) {
    const Value old = state[put.key];
    if (!put.expected || put.expected == old) state[put.key] = put.value;
    return {old};
  }
  Answer query(const Get& get) const {
    return {state.contains(get.key) ? state.at(get.key) : Value()};
  }
  std::map<std::string, Value> state;  // everything that is replicated
};

// The client. A write without a reply is indeterminate: it may still take effect.
Outcome perform(rsm::ServiceClient& store, const Operation& operation) {
  if (operation.function == Function::read) {
    const auto answer = store.call(Get{operation.key});
    return answer ? Outcome::ok_with(answer->value) : Outcome::failed("timeout");
  }
  Put put{operation.key, operation.any_value(), std::nullopt};
  if (operation.function == Function::cas) put.expected = operation.any_expected();
  const auto answer = store.call(put);
  if (!answer) return Outcome::in_doubt("timeout");
  const bool is_refused = put.expected && put.expected != answer->value;
  return is_refused ? Outcome::refused("not the expected value") : Outcome::ok();
}

int main(int argc, char** argv) {
  auto spec = consensus::service<Store>("keeper", "a key-value store", {"register"}, &perform);
  spec.clients.unsupported_functions = {"delete"};
  spec.clients.accepts_text_values = true;
#ifdef SERVER_ONLY  // the production program; see CMakeLists.txt
  return protocols::runtime::server_main(argc, argv, spec);
#else
  return tools::run_cli(argc, argv, {spec});
#endif
}
