// The set and counter workloads. The set workload adds unique elements and reads the entire set.
// The counter workload adds numbers and reads their sum.

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/read_budget.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;

// Generates reads and adds. Subclasses choose the added value in amount().
class Adder : public Generator {
 public:
  Adder(const Workload& workload, std::size_t clients)
      : keys_(static_cast<std::size_t>(workload.number("keys"))),
        key_chooser_(workload),
        read_percent_(workload.percent("read")),
        budget_(clients) {}

  Operation next(const RequestContext& context) override {
    const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
    const std::string key = key_name(key_chooser_.draw(context.machine));
    if (percent < read_percent_ && budget_.allows_read(context)) return {Function::read, key, 0, 0};
    return {Function::add, key, amount(context), 0};
  }

  void on_completion(const RequestContext& context, const Operation& /*operation*/,
                     const protocols::Outcome& outcome) override {
    budget_.spend(context, outcome.values.size());
  }

  std::vector<Operation> final_reads() const override { return read_all_keys(keys_); }

 private:
  virtual std::int64_t amount(const RequestContext& context) const = 0;

  std::size_t keys_;
  KeyChooser key_chooser_;
  int read_percent_;
  ReadBudget budget_;
};

class Set final : public Adder {
 public:
  Set(const Workload& workload, std::size_t clients)
      : Adder(workload, clients), clients_(clients) {}

  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const protocols::Outcome& outcome) const override {
    return recorded_output(history, operation, outcome, Reads::lists);
  }

 private:
  std::int64_t amount(const RequestContext& context) const override {
    return unique_value(context.issued + 1, context.index, clients_);
  }

  std::size_t clients_;
};

class Counter final : public Adder {
 public:
  Counter(const Workload& workload, std::size_t clients)
      : Adder(workload, clients),
        add_max_(workload.number("add_max")),
        subtract_max_(workload.number("subtract_max")) {}

  // Records a nil read as 0: a counter that was never incremented may be missing from the store.
  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const protocols::Outcome& outcome) const override {
    const checkers::Value output = recorded_output(history, operation, outcome);
    const bool is_specified =
        operation.function == Function::read && outcome.type == protocols::OutcomeType::ok;
    return is_specified && output.is_nil() ? checkers::Value::integer(0) : output;
  }

 private:
  std::int64_t amount(const RequestContext& context) const override {
    const auto amounts = static_cast<std::uint64_t>(add_max_ + subtract_max_);
    const auto drawn = static_cast<std::int64_t>(context.machine.draw_below("amount", amounts));
    return drawn < add_max_ ? drawn + 1 : add_max_ - drawn - 1;
  }

  std::int64_t add_max_;
  std::int64_t subtract_max_;
};

}  // namespace

WorkloadSpec set_workload() {
  return {.name = "set",
          .about = "adds unique elements and reads whole sets",
          .records = "add, read",
          .functions = {Function::add, Function::read},
          .checkers = {"set-full", "linearizable"},
          .numbers = {key_count_parameter(1)},
          .mix = {{"read", 50}, {"add", 50}},
          .make = &make_generator<Set>};
}

WorkloadSpec broadcast_workload() {
  WorkloadSpec spec = set_workload();
  spec.name = "broadcast";
  spec.about = "broadcasts values through one node and reads them from each";
  return spec;
}

WorkloadSpec counter_workload() {
  return {.name = "counter",
          .about = "adds to counters and reads them",
          .records = "add, read",
          .functions = {Function::add, Function::read},
          .checkers = {"counter", "linearizable"},
          .numbers = {key_count_parameter(1),
                      {"add_max", 5, 1, 1'000'000, "the maximum increment"},
                      {"subtract_max", 0, 0, 1'000'000, "the maximum decrement"}},
          .mix = {{"read", 50}, {"add", 50}},
          .make = &make_generator<Counter>};
}

}  // namespace ordeal::tools
