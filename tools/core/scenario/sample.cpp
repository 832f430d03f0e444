#include "tools/core/scenario/sample.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "checkers/history/evidence.hpp"
#include "checkers/registry/history_checker.hpp"
#include "checkers/registry/registry.hpp"
#include "sim/world.hpp"
#include "tools/core/workload/recording.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

constexpr std::uint64_t kSampled = 40;  // enough operations to include each kind

// An unreplicated reference object. Each key acts as a register, set, counter, list, account,
// queue, log or lock, depending on the operation.
class SequentialObject {
 public:
  // Each value that is not an integer is replaced by an integer that stands for it.
  Outcome perform(Operation operation) {
    if (!operation.argument.is_nil()) operation.value = stand_in_for(operation.argument);
    if (!operation.expected_argument.is_nil())
      operation.expected = stand_in_for(operation.expected_argument);
    Outcome outcome = perform_with_integers(operation);
    if (originals_.empty()) return outcome;
    protocols::Value::List seen;
    for (const std::int64_t number : outcome.values) seen.push_back(original_of(number));
    if (seen.size() > 1) {
      outcome.result = seen;
    } else if (outcome.value) {
      outcome.result = original_of(*outcome.value);
    }
    return outcome;
  }

 private:
  static constexpr std::int64_t kFirstStandIn = -(std::int64_t{1} << 40);

  std::int64_t stand_in_for(const protocols::Value& value) {
    const auto index = std::ranges::find(originals_, value) - originals_.begin();
    if (index == std::ssize(originals_)) originals_.push_back(value);
    return kFirstStandIn + index;
  }
  protocols::Value original_of(std::int64_t number) const {
    if (number < kFirstStandIn || number >= kFirstStandIn + std::ssize(originals_)) return number;
    return originals_[static_cast<std::size_t>(number - kFirstStandIn)];
  }

  Outcome perform_with_integers(const Operation& operation) {
    Outcome outcome;
    outcome.type = OutcomeType::ok;
    if (operation.function == Function::transaction) {
      for (const MicroOperation& part : operation.parts) outcome.parts.push_back(apply(part));
      return outcome;
    }
    Key& key = keys_[operation.key];
    if (operation.function == Function::read) {
      outcome.value = key.number;
      outcome.values = key.elements;
    } else if (!change(key, operation) && !use(key, operation, outcome)) {
      key = {{operation.value}, operation.value};  // a write, or a protocol-specific operation
    }
    return outcome;
  }

  struct Key {
    std::vector<std::int64_t> elements;
    std::optional<std::int64_t> number;  // sum of `elements`
    std::int64_t polled = 0;             // number of elements polled so far
    bool is_held = false;                // for locks
  };

  // Applies an operation that has no result. Returns false for all other operations.
  static bool change(Key& key, const Operation& operation) {
    switch (operation.function) {
      case Function::add:
      case Function::enqueue:
        key.elements.push_back(operation.value);
        key.number = key.number.value_or(0) + operation.value;
        return true;
      case Function::remove:
        key = {};
        return true;
      case Function::release:
        key.is_held = false;
        return true;
      default:
        return false;
    }
  }

  // Applies an operation that has a result or is rejected. Returns false for all other operations.
  bool use(Key& key, const Operation& operation, Outcome& outcome) {
    switch (operation.function) {
      case Function::cas:
        if (key.number != operation.expected) outcome.type = OutcomeType::fail;
        return outcome.type == OutcomeType::fail;
      case Function::dequeue:
        if (key.elements.empty()) return true;
        outcome.value = key.elements.front();
        key.elements.erase(key.elements.begin());
        return true;
      case Function::acquire:
        if (std::exchange(key.is_held, true)) outcome.type = OutcomeType::fail;
        [[fallthrough]];
      case Function::generate:
        outcome.value = ++last_number_;
        return true;
      case Function::send:
        outcome.value = std::ssize(key.elements);
        key.elements.push_back(operation.value);
        return true;
      case Function::poll:
        for (std::int64_t& offset = key.polled; offset < std::ssize(key.elements); ++offset) {
          outcome.parts.push_back({offset, key.elements[static_cast<std::size_t>(offset)]});
        }
        return true;
      default:
        return false;
    }
  }

  std::vector<std::int64_t> apply(const MicroOperation& part) {
    std::vector<std::int64_t>& elements = keys_[part.key].elements;
    if (part.function == MicroFunction::read) return elements;
    if (part.function == MicroFunction::append) {
      elements.push_back(part.value);
    } else {
      const bool adds = part.function == MicroFunction::add && !elements.empty();
      elements = {part.value + (adds ? elements.front() : 0)};
    }
    return {};
  }

  std::map<std::string, Key> keys_;
  std::int64_t last_number_ = 0;
  protocols::Value::List originals_;  // by stand-in, from kFirstStandIn
};

}  // namespace

checkers::History sample_history(const Scenario& scenario) {
  sim::World world{sim::WorldOptions{}};
  RequestContext context{world.add_node("c1")};
  SequentialObject object;
  checkers::HistoryBuilder history;
  const auto generator = find_workload(scenario.workload.kind)->make(scenario.workload, 1);
  const checkers::Value process = checkers::Value::integer(1);
  std::int64_t now_ns = 0;
  const auto perform = [&](const Operation& asked) {
    const Operation operation = generator->with_client_state(context, asked);
    checkers::Invocation invocation = generator->invocation(history, operation);
    invocation.time_ns = ++now_ns;
    invocation.process = process;
    history.invoke(invocation);
    const Outcome outcome = object.perform(operation);
    checkers::CompletionEvent conclusion;
    conclusion.time_ns = ++now_ns;
    conclusion.process = process;
    conclusion.completion = recorded_completion(outcome.type);
    conclusion.output = generator->output(history, operation, outcome);
    history.complete(conclusion);
    generator->on_completion(context, operation, outcome);
    return outcome;
  };
  if (const auto opening = generator->setup_operation(1)) object.perform(*opening);
  for (const Step& step : scenario.steps) {
    if (step.kind == StepKind::perform || step.kind == StepKind::begin) perform(step.operation);
  }
  if (scenario.workload.is_script_only()) return history.finish();
  for (; context.issued < kSampled; ++context.issued) perform(generator->next(context));
  if (scenario.workload.final_reads != FinalReads::none) {
    for (const Operation& read : generator->final_reads()) {
      while (generator->has_more_to_read(perform(read))) {
      }
    }
  }
  return history.finish();
}

std::string checker_rejection_reason(const checkers::History& sample, const Scenario& scenario,
                                     const Check& check) {
  if (checkers::has_no_ok_operation(sample)) return "";
  // Scripts pass locks between clients, which the single-client sample cannot represent.
  const bool is_of_locks = std::ranges::any_of(scenario.steps, [](const Step& step) {
    return step.operation.function == Function::acquire;
  });
  if (is_of_locks) return "";
  // The reference object cannot predict the results of protocol-specific operations. An echo needs
  // none.
  const auto& functions = find_workload(scenario.workload.kind)->functions;
  if (std::ranges::find(functions, Function::other) != functions.end() &&
      scenario.workload.kind != "echo")
    return "";
  checkers::HistoryChecker history_checker(sample, check_options_of(check, scenario.workload));
  const checkers::Report report = history_checker.check(*checkers::find_checker(check.name));
  if (report.verdict == checkers::Verdict::valid || report.exhausted) return "";
  return report.refusal.empty() ? report.title : report.refusal;
}

std::vector<std::string> compatible_checkers(const checkers::History& sample,
                                             const Scenario& scenario) {
  std::vector<std::string> names;
  for (const checkers::CheckerSpec& row : checkers::checkers()) {
    const Check check(std::string(row.name), HistoryCheck{});
    if (row.fits(sample) && checker_rejection_reason(sample, scenario, check).empty())
      names.push_back(check.name);
  }
  return names;
}

checkers::CheckOptions check_options_of(const Check& check, const Workload& workload) {
  checkers::CheckOptions options;
  const auto& history = std::get<HistoryCheck>(check.kind);
  options.model = history.model;
  if (history.budget != 0) options.steps_max = history.budget;
  options.keep_order = history.verify;
  if (workload.kind == "bank") {
    options.total = workload.number("accounts") * workload.number("balance");
  }
  // The final reads poll each log to its end.
  if (workload.final_reads != FinalReads::none && !workload.is_script_only())
    options.semantics.unseen_messages = checkers::UnseenMessages::forbidden;
  return options;
}

}  // namespace ordeal::tools
