// In the lock workload, a process acquires a lock, writes the guarded value for a while, and
// releases the lock. A write is recorded as [token value], where token is the lock's fencing token,
// or 0 if it has none.

#include <array>
#include <optional>

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

class Lock final : public Generator {
 public:
  Lock(const Workload& workload, std::size_t clients)
      : key_chooser_(workload), write_percent_(workload.percent("write")), held_(clients) {}

  Operation next(const RequestContext& context) override {
    const std::optional<Held>& held = held_[context.index];
    if (!held) return {Function::acquire, key_name(key_chooser_.draw(context.machine)), 0, 0};
    const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
    if (percent >= write_percent_) return {Function::release, held->key, 0, 0};
    return {Function::write, held->key,
            unique_value(context.issued + 1, context.index, held_.size()), 0};
  }

  Operation with_client_state(const RequestContext& context, Operation operation) const override {
    const std::optional<Held>& held = held_[context.index];
    if (operation.function == Function::write && held && held->key == operation.key) {
      operation.expected = held->token;
    }
    return operation;
  }

  // After a rejected operation, the process assumes that it no longer holds the lock.
  void on_completion(const RequestContext& context, const Operation& operation,
                     const Outcome& outcome) override {
    std::optional<Held>& held = held_[context.index];
    if (operation.function == Function::acquire) {
      if (outcome.type == OutcomeType::ok) held = {operation.key, outcome.value.value_or(0)};
    } else if (operation.function == Function::release || outcome.is_refusal) {
      held.reset();
    }
  }
  void on_new_process(std::size_t client) override { held_[client].reset(); }
  bool holds_resource(std::size_t client) const override { return held_[client].has_value(); }

  checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                  const Operation& operation) const override {
    checkers::Invocation invocation = recorded_invocation(history, operation);
    if (operation.function == Function::write) {
      invocation.input = list_of_integers(history, {operation.expected, operation.value});
    }
    return invocation;
  }

  std::string text(const Operation& operation) const override {
    const std::string text = format_request(operation);
    return operation.function == Function::write && operation.expected != 0
               ? text + " with token " + std::to_string(operation.expected)
               : text;
  }

 private:
  struct Held {
    std::string key;
    std::int64_t token = 0;
  };

  KeyChooser key_chooser_;
  int write_percent_;
  std::vector<std::optional<Held>> held_;  // indexed by client
};

}  // namespace

WorkloadSpec lock_workload() {
  return {.name = "lock",
          .about = "acquires a lock, writes the guarded value, and releases the lock",
          .records = "acquire, write, release",
          .functions = {Function::acquire, Function::write, Function::release},
          .checkers = {"mutex"},
          .numbers = {key_count_parameter(1)},
          .mix = {{"release", 50}, {"write", 50}},
          .make = &make_generator<Lock>};
}

}  // namespace ordeal::tools
