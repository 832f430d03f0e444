// The echo workload sends numbers that the server must send back. It is the simplest workload for a
// new node program. The client validates each response immediately.

#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;

class Echo final : public Generator {
 public:
  Echo(const Workload& /*workload*/, std::size_t clients) : clients_(clients) {}
  Operation next(const RequestContext& context) override {
    Operation operation{Function::other, "x",
                        unique_value(context.issued + 1, context.index, clients_)};
    operation.name = "echo";
    return operation;
  }
  // A client that reports no value has compared the response with the request itself.
  checkers::Value output(checkers::HistoryBuilder& /*history*/, const Operation& operation,
                         const protocols::Outcome& outcome) const override {
    if (outcome.type != protocols::OutcomeType::ok) return checkers::Value::nil();
    return checkers::Value::integer(outcome.value.value_or(operation.value));
  }

 private:
  std::size_t clients_;
};

}  // namespace

WorkloadSpec echo_workload() {
  return {.name = "echo",
          .about = "sends a value and expects the same value back",
          .records = "echo",
          .functions = {Function::other},
          .checkers = {"echo"},
          .mix = {{"echo", 100}},
          .make = &make_generator<Echo>};
}

}  // namespace ordeal::tools
