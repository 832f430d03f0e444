// The queue and log workloads. A value is dequeued from a queue once, whereas every process reads
// all messages of a log in order. All inserted values are unique.

#include <array>

#include "tools/workload/key_chooser.hpp"
#include "tools/workload/read_budget.hpp"
#include "tools/workload/recording.hpp"
#include "tools/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using checkers::Value;
using protocols::Function;
using protocols::Operation;
using protocols::Outcome;

// Generates producer (`put`) and consumer (`take`) operations. The final reads drain every key.
class ProducerConsumer : public Generator {
 public:
  ProducerConsumer(Function put, Function take, const Workload& workload, int put_percent,
                   std::size_t clients)
      : put_(put),
        take_(take),
        keys_(static_cast<std::size_t>(workload.number("keys"))),
        key_chooser_(workload),
        put_percent_(put_percent),
        clients_(clients),
        budget_(clients) {}

  Operation next(const RequestContext& context) override {
    const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
    const std::string key = key_name(key_chooser_.draw(context.machine));
    if (percent >= put_percent_ && budget_.allows_read(context)) return {take_, key, 0, 0};
    return {put_, key, unique_value(context.issued + 1, context.index, clients_), 0};
  }

  // Each new process polls a log from its beginning.
  void on_completion(const RequestContext& context, const Operation& /*operation*/,
                     const Outcome& outcome) override {
    budget_.spend(context, outcome.parts.size());
  }

  std::vector<Operation> final_reads() const override {
    std::vector<Operation> takes = read_all_keys(keys_);
    for (Operation& take : takes) take.function = take_;
    return takes;
  }

  bool has_more_to_read(const Outcome& outcome) const override {
    return outcome.value.has_value() || !outcome.parts.empty();
  }

 private:
  Function put_;
  Function take_;
  std::size_t keys_;
  KeyChooser key_chooser_;
  int put_percent_;
  std::size_t clients_;
  ReadBudget budget_;
};

// Records operations in Jepsen's format. Invocations are ["send" log value] and ["poll"];
// successful completions are ["send" log [offset value]] and ["poll" [[log [[offset value] ...]]]].
class Log final : public ProducerConsumer {
 public:
  Log(const Workload& workload, std::size_t clients)
      : ProducerConsumer(Function::send, Function::poll, workload, workload.percent("send"),
                         clients) {}

  checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                  const Operation& operation) const override {
    checkers::Invocation invocation;
    invocation.function = history.function(protocols::function_spec(operation).name);
    const Value word = history.values().string(protocols::function_spec(operation).name);
    invocation.input =
        operation.function == Function::send
            ? list(history, {list(history, {word, history.values().string(operation.key),
                                            Value::integer(operation.value)})})
            : list(history, {list(history, {word})});
    return invocation;
  }

  Value output(checkers::HistoryBuilder& history, const Operation& operation,
               const Outcome& outcome) const override {
    if (outcome.type != protocols::OutcomeType::ok) return invocation(history, operation).input;
    const Value word = history.values().string(protocols::function_spec(operation).name);
    const Value log = history.values().string(operation.key);
    if (operation.function == Function::send) {
      const Value value = Value::integer(operation.value);
      const Value sent =
          outcome.value ? list(history, {Value::integer(*outcome.value), value}) : value;
      return list(history, {list(history, {word, log, sent})});
    }
    std::vector<Value> messages;
    for (const std::vector<std::int64_t>& message : outcome.parts) {
      messages.push_back(list_of_integers(history, message));
    }
    const Value polled = list(history, {log, history.values().list(messages)});
    return list(history, {list(history, {word, list(history, {polled})})});
  }

 private:
  static Value list(checkers::HistoryBuilder& history, std::initializer_list<Value> elements) {
    return history.values().list({elements.begin(), elements.size()});
  }
};

}  // namespace

std::unique_ptr<Generator> make_queue(const Workload& workload, std::size_t clients) {
  return std::make_unique<ProducerConsumer>(Function::enqueue, Function::dequeue, workload,
                                            workload.percent("enqueue"), clients);
}

std::unique_ptr<Generator> make_log(const Workload& workload, std::size_t clients) {
  return std::make_unique<Log>(workload, clients);
}

}  // namespace ordeal::tools
