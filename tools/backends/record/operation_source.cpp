#include "tools/backends/record/operation_source.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

constexpr int kSetupAttemptsMax = 20;
constexpr sim::Duration kSetupVisibleTimeout = std::chrono::seconds(30);
constexpr sim::Duration kRepeatPauseMin = std::chrono::milliseconds(50);
constexpr sim::Duration kRepeatPauseMax = std::chrono::seconds(2);
// A client that is behind its rate catches up by this much, which makes up for late timers.
constexpr sim::Duration kCatchUpMax = std::chrono::milliseconds(20);

sim::WorldOptions random_options(std::uint64_t seed) {
  sim::WorldOptions options;
  options.seed = seed;
  return options;
}

}  // namespace

Setup::Setup(Generator& generator, std::size_t clients)
    : generator_(generator),
      setup_operation_(generator.setup_operation(attempt_)),
      read_at_ns_(clients) {}

bool Setup::is_over() const {
  if (setup_operation_) return attempt_ > kSetupAttemptsMax;
  return std::ranges::none_of(read_at_ns_, [](const auto& time) { return time.has_value(); });
}

std::optional<Operation> Setup::next(std::size_t client, std::int64_t now_ns) {
  if (!setup_operation_) {
    if (!read_at_ns_[client] || now_ns < *read_at_ns_[client]) return std::nullopt;
    return generator_.final_reads().front();
  }
  const std::size_t turn = static_cast<std::size_t>(attempt_ - 1) % read_at_ns_.size();
  if (is_setup_pending_ || client != turn || is_over()) return std::nullopt;
  is_setup_pending_ = true;
  return setup_operation_;
}

void Setup::on_completion(std::size_t client, const Operation& /*operation*/,
                          const Outcome& outcome, std::int64_t now_ns) {
  const bool is_ok = outcome.type == OutcomeType::ok;
  if (!setup_operation_) {
    const bool sees_all =
        is_ok && std::ranges::none_of(outcome.parts, [](const auto& part) { return part.empty(); });
    const bool is_finished = sees_all || !is_ok || now_ns > give_up_ns_;
    read_at_ns_[client] =
        is_finished ? std::nullopt : std::optional(now_ns + kRepeatPauseMin.count());
    return;
  }
  is_setup_pending_ = false;
  setup_operation_ = is_ok ? std::nullopt : generator_.setup_operation(++attempt_);
  if (!is_ok) return;
  give_up_ns_ = now_ns + kSetupVisibleTimeout.count();
  std::ranges::fill(read_at_ns_, now_ns);
}

void PollOffsets::fill(std::size_t client, Operation& operation) {
  if (operation.function != protocols::Function::poll) return;
  operation.value = offsets_[{client, operation.key}];
}

void PollOffsets::advance(std::size_t client, const Operation& operation, const Outcome& outcome) {
  if (operation.function != protocols::Function::poll || outcome.parts.empty()) return;
  offsets_[{client, operation.key}] = outcome.parts.back().front() + 1;
}

WorkloadSource::WorkloadSource(Generator& generator, const Workload& workload, std::size_t clients,
                               std::uint64_t seed)
    : generator_(generator),
      workload_(workload),
      random_world_(random_options(seed)),
      issued_(clients),
      due_ns_(clients) {
  for (std::size_t i = 0; i < clients; ++i) {
    machines_.push_back(&random_world_.add_node("c" + std::to_string(i + 1)));
  }
}

std::optional<Operation> WorkloadSource::next(std::size_t client, std::int64_t now_ns) {
  if (is_stopped_ || now_ns < due_ns_[client]) return std::nullopt;
  if (workload_.operations_per_minute > 0) {
    const auto mean = sim::Duration(std::chrono::minutes(1)) / workload_.operations_per_minute;
    const std::uint64_t pause =
        machines_[client]->draw_below("pause", static_cast<std::uint64_t>(2 * mean.count() + 1));
    due_ns_[client] =
        std::max(due_ns_[client], now_ns - kCatchUpMax.count()) + static_cast<std::int64_t>(pause);
  }
  const RequestContext context{*machines_[client], client, issued_[client]};
  ++issued_[client];
  Operation operation = generator_.with_client_state(context, generator_.next(context));
  offsets_.fill(client, operation);
  return operation;
}

void WorkloadSource::on_completion(std::size_t client, const Operation& operation,
                                   const Outcome& outcome, std::int64_t /*now_ns*/) {
  using protocols::Function;
  generator_.on_completion({*machines_[client], client, issued_[client]}, operation, outcome);
  if (outcome.type == OutcomeType::info) generator_.on_new_process(client);
  if (outcome.type != OutcomeType::ok) return;
  offsets_.advance(client, operation, outcome);
  if (operation.function == Function::enqueue || operation.function == Function::send ||
      (operation.function == Function::add && workload_.kind == "set")) {
    expected_[operation.key].insert(operation.value);
  } else if (operation.function == Function::dequeue && outcome.value) {
    dequeued_[operation.key].insert(*outcome.value);
  }
}

ExpectedElements WorkloadSource::take_expected() {
  for (const auto& [key, values] : dequeued_) {
    auto& expected = expected_[key];
    for (const std::int64_t value : values) expected.erase(value);
  }
  return std::move(expected_);
}

FinalReadSource::FinalReadSource(const Generator& generator, ExpectedElements expected,
                                 std::size_t clients, sim::Duration settle, bool is_marked,
                                 std::int64_t now_ns)
    : generator_(generator),
      expected_(std::move(expected)),
      clients_(clients),
      settle_(settle),
      is_marked_(is_marked),
      last_progress_ns_(now_ns) {
  for (const Operation& read : generator.final_reads()) {
    reads_.push_back(
        {.operation = read, .found_ns = now_ns, .fewest_missing = expected_[read.key].size()});
  }
}

std::optional<Operation> FinalReadSource::next(std::size_t client, std::int64_t now_ns) {
  const auto read = std::ranges::find_if(reads_, [&](const Read& each) {
    return !each.is_in_progress && each.client.value_or(client) == client && now_ns >= each.due_ns;
  });
  if (read == reads_.end()) return std::nullopt;
  read->is_in_progress = true;
  read->client = client;
  offsets_.fill(client, read->operation);
  return read->operation;
}

// A read of a set returns all elements at once; dequeues and polls return them bit by bit.
std::size_t FinalReadSource::count_missing(const Operation& read, const Outcome& outcome) {
  auto& expected = expected_[read.key];
  if (expected.empty()) return 0;
  if (read.function == protocols::Function::read) {
    auto missing = expected;
    for (const std::int64_t value : outcome.values) missing.erase(value);
    return missing.size();
  }
  if (outcome.value) expected.erase(*outcome.value);
  for (const std::vector<std::int64_t>& message : outcome.parts) expected.erase(message.back());
  return expected.size();
}

void FinalReadSource::on_completion(std::size_t client, const Operation& operation,
                                    const Outcome& outcome, std::int64_t now_ns) {
  const auto read = std::ranges::find_if(
      reads_, [&](const Read& each) { return each.is_in_progress && each.client == client; });
  if (read == reads_.end()) return;
  read->is_in_progress = false;
  const std::size_t next_client = (client + 1) % clients_;  // it may use another node
  if (outcome.type != OutcomeType::ok) {
    read->client = next_client;
    return;
  }
  offsets_.advance(client, operation, outcome);
  const std::size_t missing = count_missing(operation, outcome);
  if (missing < read->fewest_missing) {
    read->fewest_missing = missing;
    last_progress_ns_ = read->found_ns = now_ns;
  }
  if (generator_.has_more_to_read(outcome)) return;
  last_progress_ns_ = now_ns;
  const sim::Duration waited(now_ns - read->found_ns);
  if (missing == 0 || waited >= settle_) {
    missing_ += missing;
    reads_.erase(read);
    return;
  }
  // Another client would poll the whole log again.
  if (operation.function != protocols::Function::poll) read->client = next_client;
  const sim::Duration pause = std::clamp(waited / 4, kRepeatPauseMin, kRepeatPauseMax);
  read->due_ns = now_ns + std::min(pause, settle_ - waited).count();
}

std::vector<Operation> FinalReadSource::unfinished() const {
  std::vector<Operation> operations;
  for (const Read& read : reads_) operations.push_back(read.operation);
  return operations;
}

}  // namespace ordeal::tools
