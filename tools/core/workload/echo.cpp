// The echo workload sends numbers that the server must send back. It is the simplest workload for a
// new node program. The client validates each response immediately.

#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;

class Echo final : public Generator {
 public:
  explicit Echo(std::size_t clients) : clients_(clients) {}
  Operation next(const RequestContext& context) override {
    Operation operation{Function::other, "x",
                        unique_value(context.issued + 1, context.index, clients_)};
    operation.name = "echo";
    return operation;
  }
  std::vector<Operation> final_reads() const override { return {}; }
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

std::unique_ptr<Generator> make_echo(const Workload& /*workload*/, std::size_t clients) {
  return std::make_unique<Echo>(clients);
}

}  // namespace ordeal::tools
