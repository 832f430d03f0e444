#include "checkers/history/history.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "checkers/history/normalize_operations.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kSmallIntegers = 64;  // always looked up without hashing

bool are_transactions(std::span<const Operation> operations) {
  const auto is_transaction = [](const Operation& each) { return each.function == Function::txn; };
  return !operations.empty() && std::ranges::all_of(operations, is_transaction);
}

constexpr std::array<std::string_view, static_cast<std::size_t>(Function::other)> kFunctionNames = {
    "read", "write", "cas",     "append",  "add",       "remove",    "enqueue",       "dequeue",
    "push", "pop",   "acquire", "release", "increment", "decrement", "fetch-and-add", "txn"};

// Maximum number of functions unknown to the built-in models, which are searched linearly. All
// further functions map to kOneTooMany and are rejected.
constexpr std::size_t kOthersMax = 1024;
constexpr auto kOneTooMany =
    static_cast<Function>(static_cast<std::size_t>(Function::other) + kOthersMax);

constexpr std::uint64_t kReserveMax = std::uint64_t{1} << 24;

std::string name_of_process(const ValuePool& values, Value process) {
  return process.is_integer() ? std::string("c").append(values.text(process))
                              : values.plain(process);
}

std::string_view name_of_function(const std::vector<std::string>& others, Function function) {
  if (function < Function::other) return known_function_name(function);
  return others[static_cast<std::size_t>(function) - static_cast<std::size_t>(Function::other)];
}

// Explains why a process cannot invoke an operation while `before` is pending or indeterminate.
HistoryProblem not_idle(const std::string& process, const Operation& before, bool is_busy) {
  const std::string event = std::to_string(before.invoke_event);
  if (is_busy) {
    return {"process", "process " + process + " invokes while its operation of event " + event +
                           " has not completed; a process has one operation at a time"};
  }
  return {
      "process",
      "process " + process + " invokes after its operation of event " + event +
          " ended in info; it may still take effect, so the client must continue as a new process"};
}

}  // namespace

std::string_view known_function_name(Function function) {
  return kFunctionNames[static_cast<std::size_t>(function)];
}

std::string_view completion_name(Completion completion) {
  static constexpr std::string_view kNames[] = {"ok", "fail", "info"};
  return kNames[static_cast<std::size_t>(completion)];
}

std::uint32_t ValueIndex::id_of(Value value) {
  constexpr std::uint64_t kNotSmall = ~std::uint64_t{0};
  const auto number =
      value.is_integer() ? static_cast<std::uint64_t>(value.as_integer()) : kNotSmall;
  if (number < of_integer_.size() && of_integer_[number] != 0) return of_integer_[number] - 1;
  if (latest_ < values_.size() && values_[latest_] == value) return latest_;
  const auto next = static_cast<std::uint32_t>(values_.size());
  const std::uint32_t id = index_.find_or_insert(
      value.hash(), next, [&](std::uint32_t other) { return values_[other] == value; });
  if (id == next) values_.push_back(value);
  if (number < 2 * values_.size() || number < kSmallIntegers) {
    if (number >= of_integer_.size()) of_integer_.resize(number + 1);
    of_integer_[number] = id + 1;
  }
  return latest_ = id;
}

History::History() : names_(std::make_shared<Names>()) {}

std::string History::key_text(KeyId key) const {
  const Value value = key_value(key);
  return value.is_nil() ? std::string() : names_->values.plain(value);
}

std::string History::process_text(ProcessId process) const {
  return name_of_process(names_->values, process_value(process));
}

std::string_view History::function_name(Function function) const {
  return name_of_function(names_->other_functions, function);
}

std::string_view History::text(TextId id) const {
  if (id == TextId::none) return {};
  return names_->values.text_of_id(static_cast<std::uint32_t>(id));
}

History History::without_indeterminate() const {
  std::vector<OperationId> certain;
  for (OperationId id = 0; id < operations_.size(); ++id) {
    if (!operations_[id].is_info()) certain.push_back(id);
  }
  History rest = select(certain);
  rest.partial_ = partial_;
  return rest;
}

History History::select(std::span<const OperationId> ids) const {
  std::vector<OperationId> sorted(ids.begin(), ids.end());
  std::sort(sorted.begin(), sorted.end());
  sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
  History chosen;
  chosen.names_ = names_;
  chosen.event_end_ = event_end_;
  chosen.real_time_ = real_time_;
  chosen.times_ = times_;
  chosen.partial_ = partial_ || sorted.size() != operations_.size();
  chosen.operations_.reserve(sorted.size());
  for (const OperationId id : sorted) chosen.operations_.push_back(operations_[id]);
  chosen.transactional_ = are_transactions(chosen.operations_);
  return chosen;
}

History History::with_operations(std::vector<Operation> operations) const {
  History part;
  part.names_ = names_;
  part.partial_ = true;
  part.operations_ = std::move(operations);
  for (const Operation& operation : part.operations_) {
    const EventNumber last =
        operation.is_pending() ? operation.invoke_event : operation.complete_event;
    part.event_end_ = std::max(part.event_end_, last + 1);
    part.times_ = part.times_ || operation.invoked_ns > 0 || operation.completed_ns > 0;
  }
  part.transactional_ = are_transactions(part.operations_);
  return part;
}

History History::with_nil_as(Value value, bool in_reads) const {
  const auto replace = [&](Value& content) {
    if (content.is_nil()) content = value;
  };
  History copy = *this;
  for (Operation& operation : copy.operations_) {
    const Function function = operation.function;
    if (in_reads && function == Function::read && operation.is_ok()) replace(operation.output);
    if (function == Function::write || function == Function::cas) replace(operation.input);
    if (function == Function::cas) replace(operation.expected);
  }
  return copy;
}

std::vector<std::vector<OperationId>> History::by_key() const {
  std::vector<std::vector<OperationId>> groups(names_->keys.size());
  for (OperationId id = 0; id < operations_.size(); ++id) {
    groups[static_cast<std::size_t>(operations_[id].key)].push_back(id);
  }
  std::erase_if(groups, [](const auto& group) { return group.empty(); });
  return groups;
}

HistoryBuilder::HistoryBuilder() : names_(std::make_shared<History::Names>()) {}

Function HistoryBuilder::function(std::string_view name) {
  const auto known = std::find(kFunctionNames.begin(), kFunctionNames.end(), name);
  if (known != kFunctionNames.end()) return static_cast<Function>(known - kFunctionNames.begin());
  auto& others = names_->other_functions;
  auto other = std::find(others.begin(), others.end(), name);
  if (other == others.end() && others.size() > kOthersMax) return kOneTooMany;
  if (other == others.end()) other = others.insert(others.end(), std::string(name));
  return static_cast<Function>(kFunctionNames.size() +
                               static_cast<std::size_t>(other - others.begin()));
}

std::string_view HistoryBuilder::function_name(Function function) const {
  return name_of_function(names_->other_functions, function);
}

History HistoryBuilder::names() const {
  History empty;
  empty.names_ = names_;
  empty.real_time_ = history_.real_time_;
  return empty;
}

void HistoryBuilder::skip_to_event(EventNumber number) {
  if (number != history_.event_end_) history_.partial_ = true;
  history_.event_end_ = number;
}

void HistoryBuilder::reserve(std::uint64_t operations) {
  if (discards_operations_) return;
  history_.operations_.reserve(static_cast<std::size_t>(std::min(operations, kReserveMax)));
}

HistoryBuilder::Client& HistoryBuilder::client_of(Value process) {
  const std::uint32_t id = names_->processes.id_of(process);
  if (id >= clients_.size()) clients_.resize(id + 1);
  return clients_[id];
}

std::string HistoryBuilder::process_text(Value process) const {
  return name_of_process(names_->values, process);
}

Value HistoryBuilder::key_of(const Operation& operation) const {
  return names_->keys.value_of(static_cast<std::uint32_t>(operation.key));
}

std::optional<HistoryProblem> HistoryBuilder::check_time(std::int64_t time_ns) {
  if (time_ns < 0) return HistoryProblem{"time", "time is negative"};
  if (time_ns >= latest_ns_) return std::nullopt;
  times_go_back_ = true;
  if (any_order_) return std::nullopt;
  return HistoryProblem{"time", "time goes backwards: " + std::to_string(time_ns) + " after " +
                                    std::to_string(latest_ns_)};
}

void HistoryBuilder::split_key_value_pairs(bool (*is_complete)(Function)) {
  const auto pair_in = [&](Value value) {
    const auto parts =
        value.is_list() ? names_->values.elements_of(value) : std::span<const Value>();
    return parts.size() == 2 ? parts : std::span<const Value>();
  };
  for (Operation& operation : history_.operations_) {
    if (is_complete(operation.function)) continue;
    const bool is_cas = operation.function == Function::cas;
    const auto requested = pair_in(operation.input);
    if (requested.empty()) continue;
    const Value key = is_cas ? operation.expected : requested[0];
    operation.key = KeyId{names_->keys.id_of(key)};
    if (is_cas) operation.expected = requested[0];
    operation.input = requested[1];
    if (const auto reported = pair_in(operation.output); !reported.empty())
      operation.output = reported[1];
  }
}

std::optional<HistoryProblem> HistoryBuilder::invoke(const Invocation& invocation) {
  if (auto problem = check_time(invocation.time_ns)) return problem;
  if (invocation.function == kOneTooMany) {
    return HistoryProblem{"f", "more than " + std::to_string(kOthersMax) +
                                   " distinct functions unknown to any model"};
  }
  Client& client = client_of(invocation.process);
  if (client.stage != Stage::idle) {
    return not_idle(process_text(invocation.process), history_.operations_[*client.latest],
                    client.stage == Stage::busy);
  }
  client.stage = Stage::busy;
  if (!discards_operations_ || !client.latest) {
    client.latest = static_cast<OperationId>(history_.operations_.size());
    history_.operations_.emplace_back();
  } else {
    history_.operations_[*client.latest] = {};
  }
  ++operation_count_;
  Operation& operation = history_.operations_[*client.latest];
  operation.process = ProcessId{names_->processes.id_of(invocation.process)};
  operation.key = KeyId{names_->keys.id_of(invocation.key)};
  operation.function = invocation.function;
  operation.input = invocation.input;
  operation.expected = invocation.expected;
  operation.is_final = invocation.is_final;
  operation.invoked_ns = invocation.time_ns;
  operation.invoke_event = history_.event_end_++;
  if (!invocation.served_by.empty()) {
    operation.served_by = TextId{names_->values.string(invocation.served_by).pool_id()};
  }
  latest_ns_ = invocation.time_ns;
  history_.times_ = history_.times_ || latest_ns_ > 0;
  if (listener_) listener_(operation);
  return std::nullopt;
}

std::optional<HistoryProblem> HistoryBuilder::complete(const CompletionEvent& conclusion) {
  if (auto problem = check_time(conclusion.time_ns)) return problem;
  Client& client = client_of(conclusion.process);
  if (client.stage != Stage::busy) {
    std::string message = "process " + process_text(conclusion.process);
    if (client.latest) {
      const Operation& before = history_.operations_[*client.latest];
      message += " completes a second time: its operation of event " +
                 std::to_string(before.invoke_event) + " completed at event " +
                 std::to_string(before.complete_event);
    } else {
      message += " completes an operation it has not invoked";
    }
    return HistoryProblem{"type", std::move(message)};
  }
  Operation& operation = history_.operations_[*client.latest];
  operation.completion = conclusion.completion;
  operation.output = conclusion.output;
  operation.completed_ns = conclusion.time_ns;
  operation.complete_event = history_.event_end_++;
  if (!conclusion.error.empty()) {
    operation.error = TextId{names_->values.string(conclusion.error).pool_id()};
  }
  if (!conclusion.served_by.empty()) {
    operation.served_by = TextId{names_->values.string(conclusion.served_by).pool_id()};
  }
  client.stage = conclusion.completion == Completion::info ? Stage::retired : Stage::idle;
  latest_ns_ = conclusion.time_ns;
  history_.times_ = history_.times_ || latest_ns_ > 0;
  if (listener_) listener_(operation);
  return std::nullopt;
}

const Operation* HistoryBuilder::open_operation(Value process) {
  const Client& client = client_of(process);
  return client.stage == Stage::busy ? &history_.operations_[*client.latest] : nullptr;
}

History HistoryBuilder::finish() {
  if (discards_operations_) history_.operations_.clear();
  normalize_operations(history_.operations_, names_->values, names_->keys, names_->other_functions);
  history_.names_ = std::move(names_);
  history_.transactional_ = are_transactions(history_.operations_);
  History done = std::move(history_);
  *this = HistoryBuilder();
  return done;
}

History HistoryBuilder::snapshot() const {
  HistoryBuilder copy = *this;
  copy.names_ = std::make_shared<History::Names>(*names_);
  return copy.finish();
}

void HistoryBuilder::unmark_final_reads() {
  for (Operation& operation : history_.operations_) operation.is_final = false;
}

}  // namespace ordeal::checkers
