// The queue and log workloads. A value is dequeued from a queue once, whereas every process reads
// all messages of a log in order. All inserted values are unique.

#include <array>

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/read_budget.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;
using protocols::Outcome;

// Generates producer (`put`) and consumer (`take`) operations. The final reads drain every key.
class ProducerConsumer : public Generator {
 public:
  ProducerConsumer(const Workload& workload, std::size_t clients, Function put = Function::enqueue,
                   Function take = Function::dequeue, const char* put_name = "enqueue")
      : put_(put),
        take_(take),
        keys_(static_cast<std::size_t>(workload.number("keys"))),
        key_chooser_(workload),
        put_percent_(workload.percent(put_name)),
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
class Log : public ProducerConsumer {
 public:
  Log(const Workload& workload, std::size_t clients, const char* send_name = "send")
      : ProducerConsumer(workload, clients, Function::send, Function::poll, send_name) {}

  checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                  const Operation& operation) const override {
    checkers::Invocation invocation;
    invocation.function = history.function(protocols::function_spec(operation).name);
    const checkers::Value word = history.values().string(protocols::function_spec(operation).name);
    invocation.input =
        operation.function == Function::send
            ? list(history, {list(history, {word, history.values().string(operation.key),
                                            checkers::Value::integer(operation.value)})})
            : list(history, {list(history, {word})});
    return invocation;
  }

  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const Outcome& outcome) const override {
    if (outcome.type != protocols::OutcomeType::ok) return invocation(history, operation).input;
    const checkers::Value word = history.values().string(protocols::function_spec(operation).name);
    const checkers::Value log = history.values().string(operation.key);
    if (operation.function == Function::send) {
      const checkers::Value value = checkers::Value::integer(operation.value);
      const checkers::Value sent =
          outcome.value ? list(history, {checkers::Value::integer(*outcome.value), value}) : value;
      return list(history, {list(history, {word, log, sent})});
    }
    std::vector<checkers::Value> messages;
    for (const std::vector<std::int64_t>& message : outcome.parts) {
      messages.push_back(list_of_integers(history, message));
    }
    const checkers::Value polled = list(history, {log, history.values().list(messages)});
    return list(history, {list(history, {word, list(history, {polled})})});
  }

 protected:
  static checkers::Value list(checkers::HistoryBuilder& history,
                              std::initializer_list<checkers::Value> elements) {
    return history.values().list({elements.begin(), elements.size()});
  }
};

// Like Log, with transactions of one to three sends in place of single sends. Their parts are
// appends, and Outcome::parts holds the offset of each.
class LogTransactions final : public Log {
 public:
  LogTransactions(const Workload& workload, std::size_t clients)
      : Log(workload, clients, "txn"),
        keys_(static_cast<std::uint64_t>(workload.number("keys"))),
        sent_(clients) {}

  Operation next(const RequestContext& context) override {
    Operation single = Log::next(context);
    if (single.function == Function::poll) return single;
    Operation transaction{Function::transaction, "", 0, 0};
    const std::uint64_t parts = context.machine.draw_below("parts", 3) + 1;
    for (std::uint64_t i = 0; i < parts; ++i) {
      const std::string key =
          i == 0 ? single.key : key_name(context.machine.draw_below("key", keys_));
      const std::int64_t value = unique_value(++sent_[context.index], context.index, sent_.size());
      transaction.parts.push_back({protocols::MicroFunction::append, key, value});
    }
    return transaction;
  }

  checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                  const Operation& operation) const override {
    if (operation.function != Function::transaction) return Log::invocation(history, operation);
    checkers::Invocation invocation;
    invocation.function = history.function("txn");
    invocation.input = output(history, operation, {});
    return invocation;
  }

  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const Outcome& outcome) const override {
    if (operation.function != Function::transaction)
      return Log::output(history, operation, outcome);
    std::vector<checkers::Value> sends;
    for (const protocols::MicroOperation& part : operation.parts) {
      checkers::Value sent = checkers::Value::integer(part.value);
      const std::size_t i = sends.size();
      if (i < outcome.parts.size() && !outcome.parts[i].empty())
        sent = list(history, {checkers::Value::integer(outcome.parts[i].front()), sent});
      sends.push_back(list(
          history, {history.values().string("send"), history.values().string(part.key), sent}));
    }
    return history.values().list(sends);
  }

 private:
  std::uint64_t keys_;
  std::vector<std::uint64_t> sent_;  // messages so far, by client
};

}  // namespace

WorkloadSpec queue_workload() {
  return {.name = "queue",
          .about = "enqueues unique values and dequeues them",
          .records = "enqueue, dequeue",
          .functions = {Function::enqueue, Function::dequeue},
          .checkers = {"total-queue", "queue", "linearizable"},
          .numbers = {key_count_parameter(1)},
          .mix = {{"enqueue", 50}, {"dequeue", 50}},
          .make = &make_generator<ProducerConsumer>};
}

WorkloadSpec log_workload() {
  return {.name = "log",
          .about = "sends unique messages to logs and polls them",
          .records = "send, poll",
          .functions = {Function::send, Function::poll},
          .checkers = {"kafka"},
          .numbers = {key_count_parameter(3)},
          .mix = {{"send", 50}, {"poll", 50}},
          .make = &make_generator<Log>};
}

WorkloadSpec log_transactions_workload() {
  return {.name = "log-transactions",
          .about = "sends messages to several logs atomically, and polls them",
          .records = "txn, poll",
          .functions = {Function::transaction, Function::poll},
          .parts = {protocols::MicroFunction::append},
          .checkers = {"kafka"},
          .numbers = {key_count_parameter(3)},
          .mix = {{"txn", 50}, {"poll", 50}},
          .make = &make_generator<LogTransactions>};
}

}  // namespace ordeal::tools
