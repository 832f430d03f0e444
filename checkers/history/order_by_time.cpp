// Implements the HistoryBuilder methods that adjust times and reorder events. A recorder that logs
// each operation on completion lists events out of their real order.

#include <algorithm>
#include <numeric>
#include <span>
#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kStrokesMax = 3;

struct TimedEndpoint {
  std::int64_t time_ns;
  OperationId operation;
  bool is_return;
};

// Returns all events sorted by time. At equal times, invocations precede completions, and each
// group keeps its original order.
std::vector<TimedEndpoint> endpoints_of(std::span<const Operation> operations) {
  std::vector<TimedEndpoint> endpoints;
  endpoints.reserve(2 * operations.size());
  for (OperationId id = 0; id < operations.size(); ++id) {
    const Operation& operation = operations[id];
    endpoints.push_back({operation.invoked_ns, id, false});
    if (!operation.is_pending()) endpoints.push_back({operation.completed_ns, id, true});
  }
  std::ranges::stable_sort(endpoints, [](const TimedEndpoint& a, const TimedEndpoint& b) {
    return a.time_ns != b.time_ns ? a.time_ns < b.time_ns : a.is_return < b.is_return;
  });
  return endpoints;
}

}  // namespace

std::string extra_process_name(const std::string& name, std::uint64_t times) {
  return name + (times > kStrokesMax ? '\'' + std::to_string(times) : std::string(times, '\''));
}

// Renumbers the events in order of time.
class HistoryBuilder::NewOrder {
 public:
  explicit NewOrder(HistoryBuilder& builder)
      : builder_(builder), operations_(builder.history_.operations_) {}

  void run() {
    const std::vector<TimedEndpoint> endpoints = endpoints_of(operations_);
    for (std::span rest(endpoints); !rest.empty();) {
      const std::int64_t now = rest.front().time_ns;
      const auto end =
          std::ranges::find_if(rest, [&](const TimedEndpoint& m) { return m.time_ns != now; });
      take(rest.first(static_cast<std::size_t>(end - rest.begin())), now);
      rest = rest.subspan(static_cast<std::size_t>(end - rest.begin()));
    }
    std::ranges::sort(operations_, {}, &Operation::invoke_event);
    builder_.history_.event_end_ = event_;
  }

 private:
  static constexpr OperationId kNone = std::numeric_limits<OperationId>::max();

  // The state of one process: its outstanding operation, and the extra process that takes
  // overlapping operations.
  struct Lane {
    OperationId open = kNone;
    bool is_retired = false;
    std::optional<ProcessId> beside = {};
    std::optional<ProcessId> origin = {};  // the process that this one was split from
    std::uint64_t names = 0;               // number of processes split from this one
    bool is_free() const { return open == kNone && !is_retired; }
  };

  Lane& lane(ProcessId process) {
    const auto index = static_cast<std::size_t>(process);
    if (index >= lanes_.size()) lanes_.resize(index + 1);
    return lanes_[index];
  }

  // Orders the events that share the time `now`. If two processes each complete one operation and
  // invoke another, no order makes all four concurrent across processes, so one process keeps its
  // name and the other continues under a new one.
  void take(std::span<const TimedEndpoint> endpoints, std::int64_t now) {
    const auto ends_now = [&](OperationId id) {
      return id != kNone && operations_[id].completed_ns == now && !operations_[id].is_pending();
    };
    std::vector<OperationId> late;
    std::optional<ProcessId> next;  // the process that keeps its name
    for (const TimedEndpoint& endpoint : endpoints) {
      if (endpoint.is_return) break;
      const ProcessId process = operations_[endpoint.operation].process;
      if (lane(process).is_free()) {
        begin(endpoint.operation);
      } else if (ends_now(lane(process).open) && next.value_or(process) == process) {
        next = process;
        late.push_back(endpoint.operation);
      } else {
        begin(endpoint.operation);
      }
    }
    for (const OperationId id : late) {
      const OperationId before = lane(*next).open;
      if (ends_now(before)) end(before);
      begin(id);
    }
    for (const TimedEndpoint& endpoint : endpoints) {
      const OperationId id = endpoint.operation;
      if (endpoint.is_return && lane(operations_[id].process).open == id) end(id);
    }
  }

  void begin(OperationId id) {
    Operation& operation = operations_[id];
    while (!lane(operation.process).is_free()) operation.process = beside(operation.process);
    lane(operation.process).open = id;
    lane(operation.process).is_retired = operation.is_pending();
    operation.invoke_event = event_++;
  }

  void end(OperationId id) {
    Operation& operation = operations_[id];
    operation.complete_event = event_++;
    lane(operation.process).open = kNone;
    lane(operation.process).is_retired = operation.is_info();
  }

  ProcessId beside(ProcessId process) {
    ProcessId other = lane(process).beside ? *lane(process).beside : new_name_for(process);
    while (lane(other).is_retired && lane(other).beside) other = *lane(other).beside;
    lane(process).beside = other;
    return other;
  }

  ProcessId new_name_for(ProcessId process) {
    const ProcessId origin = lane(process).origin.value_or(process);
    History::Names& names = *builder_.names_;
    const std::string name =
        builder_.process_text(names.processes.value_of(static_cast<std::uint32_t>(origin)));
    const std::size_t known = names.processes.size();
    ProcessId other = origin;
    while (names.processes.size() == known) {
      const Value text = names.values.string(extra_process_name(name, ++lane(origin).names));
      other = ProcessId{names.processes.id_of(text)};
    }
    lane(other).origin = origin;
    return other;
  }

  HistoryBuilder& builder_;
  std::vector<Operation>& operations_;
  std::vector<Lane> lanes_;  // by process
  EventNumber event_ = 0;
};

std::int64_t HistoryBuilder::latest_time_of(Value process) {
  const Client& client = client_of(process);
  if (!client.latest) return 0;
  const Operation& operation = history_.operations_[*client.latest];
  return operation.is_pending() ? operation.invoked_ns : operation.completed_ns;
}

std::int64_t HistoryBuilder::latest_time_or(std::int64_t time_ns) const {
  for (const Operation& operation : history_.operations_) {
    time_ns = std::max({time_ns, operation.invoked_ns, operation.completed_ns});
  }
  return time_ns;
}

bool HistoryBuilder::multiply_times(double factor) {
  constexpr double kMax = 9.2e18;
  for (Operation& operation : history_.operations_) {
    for (std::int64_t* time : {&operation.invoked_ns, &operation.completed_ns}) {
      const double product = static_cast<double>(*time) * factor;
      if (product > kMax) return false;
      *time = static_cast<std::int64_t>(product);
    }
  }
  latest_ns_ = static_cast<std::int64_t>(static_cast<double>(latest_ns_) * factor);
  return true;
}

void HistoryBuilder::set_latest_times(std::int64_t invoked_ns,
                                      std::optional<std::int64_t> completed_ns) {
  Operation& latest = history_.operations_.back();
  latest.invoked_ns = invoked_ns;
  latest.completed_ns = completed_ns.value_or(0);
  if (!completed_ns) {
    latest.complete_event = kNever;
    latest.completion = Completion::info;
    clients_[static_cast<std::size_t>(latest.process)].stage = Stage::retired;
  }
  history_.times_ = history_.times_ || completed_ns.value_or(invoked_ns) > 0;
}

void HistoryBuilder::mark_indeterminate(std::span<const OperationId> ids) {
  for (const OperationId id : ids) {
    history_.operations_[id].completion = Completion::info;
    history_.operations_[id].output = Value::nil();
  }
}

void HistoryBuilder::forget_times() {
  for (Operation& operation : history_.operations_) {
    operation.invoked_ns = operation.completed_ns = 0;
  }
  history_.times_ = false;
  forget_real_time();
}

void HistoryBuilder::make_times_monotonic() {
  std::vector<std::int64_t> times(history_.event_end_, 0);
  for (const Operation& operation : history_.operations_) {
    times[operation.invoke_event] = operation.invoked_ns;
    if (!operation.is_pending()) times[operation.complete_event] = operation.completed_ns;
  }
  std::inclusive_scan(times.begin(), times.end(), times.begin(),
                      [](std::int64_t a, std::int64_t b) { return std::max(a, b); });
  for (Operation& operation : history_.operations_) {
    operation.invoked_ns = times[operation.invoke_event];
    if (!operation.is_pending()) operation.completed_ns = times[operation.complete_event];
  }
}

void HistoryBuilder::order_by_time() { NewOrder(*this).run(); }

}  // namespace ordeal::checkers
