#include "protocols/systems/flink/operator.hpp"

namespace ordeal::protocols::flink {
namespace {

bool is_barrier(const Element& element) { return element.barrier != 0; }

}  // namespace

Operator::Operator(Execution& execution, std::uint64_t index, const OperatorState& restored)
    : execution_(execution),
      node_(execution.node),
      options_(execution.options),
      index_(index),
      windows_(node_, options_, execution.deployment.attempt, restored.state),
      sink_(execution, index),
      processed_(restored.processed),
      inputs_(options_.sources) {
  processed_.resize(options_.sources);
  for (std::size_t i = 0; i < restored.in_flight.size(); ++i)
    inputs_[i].queue.assign(restored.in_flight[i].begin(), restored.in_flight[i].end());
  node_.spawn("operator", [this, state = restored] {
    recover(state);
    run();
  });
}

Received Operator::receive(const Buffer& buffer) {
  Input& input = inputs_[buffer.source];
  if (input.queue.size() >= kBufferSize && std::ranges::none_of(buffer.elements, is_barrier))
    return {input.received};
  for (; input.received - buffer.first < buffer.elements.size(); ++input.received)
    input.queue.push_back(buffer.elements[input.received - buffer.first]);
  execution_.changed.notify_all();
  return {input.received};
}

// Blocks until the sink's new ids are stored, or the execution is canceled.
void Operator::recover(OperatorState restored) {
  if (!sink_.recover(restored)) return;
  restored.sink_ids = sink_.ids();
  execution_.snapshots.operators[index_] = std::move(restored);
  execution_.changed.notify_all();
  execution_.changed.wait([&] { return execution_.is_canceled || execution_.is_started; });
}

// Only this fiber touches the windows and the sink, so a snapshot falls between two records.
void Operator::run() {
  const auto has_work = [&] {
    return execution_.is_canceled || sink_.can_commit() ||
           std::ranges::any_of(inputs_, [&](const Input& input) { return is_readable(input); });
  };
  while (!execution_.is_canceled) {
    if (sink_.can_commit()) sink_.commit();
    for (std::uint64_t source = 0; source < inputs_.size(); ++source) {
      if (options_.checkpoints == Checkpoints::unaligned) overtake(source);
      if (is_readable(inputs_[source])) process_next(source);
    }
    if (options_.window_by == WindowBy::processing_time) windows_.advance(wall_ms(node_) - 1);
    if (has_work()) continue;
    flush();
    execution_.changed.wait(kPollInterval, has_work);
  }
}

bool Operator::is_readable(const Input& input) const {
  const bool aligns =
      options_.checkpoints == Checkpoints::aligned && options_.rules.barrier_blocks_input;
  return !input.queue.empty() && !(aligns && input.has_barrier);
}

void Operator::process_next(std::uint64_t source) {
  Input& input = inputs_[source];
  const Element element = std::move(input.queue.front());
  input.queue.pop_front();
  if (is_barrier(element)) return on_barrier(source, element.barrier);
  if (snapshot_ && !input.has_barrier) snapshot_->in_flight[source].push_back(element);
  if (element.event) {
    node_.work(options_.work);
    ++processed_[source];
    return windows_.add(*element.event);
  }
  input.watermark = std::max(input.watermark, *element.watermark);
  input.is_idle = element.is_idle;
  windows_.advance(input_watermark());
}

// Returns the lowest watermark of the active inputs, or the highest if all inputs are idle.
Timestamp Operator::input_watermark() const {
  std::optional<Timestamp> lowest;
  Timestamp highest = kNoTime;
  for (const Input& input : inputs_) {
    highest = std::max(highest, input.watermark);
    if (!input.is_idle) lowest = std::min(lowest.value_or(input.watermark), input.watermark);
  }
  return options_.rules.watermark_is_minimum ? lowest.value_or(highest) : highest;
}

// Handles a barrier anywhere in the queue at once. The elements before it are in flight.
void Operator::overtake(std::uint64_t source) {
  std::deque<Element>& queue = inputs_[source].queue;
  auto barrier = std::ranges::find_if(queue, is_barrier);
  if (barrier == queue.end()) return;
  const CheckpointId id = barrier->barrier;
  const std::vector<Element> overtaken(queue.begin(), barrier);
  queue.erase(barrier);
  if (!snapshot_) take_snapshot(id);
  std::ranges::copy(overtaken, std::back_inserter(snapshot_->in_flight[source]));
  on_barrier(source, id);
}

// Acknowledges the checkpoint at its last barrier. An aligned snapshot is taken only then.
void Operator::on_barrier(std::uint64_t source, CheckpointId id) {
  inputs_[source].has_barrier = true;
  if (!std::ranges::all_of(inputs_, &Input::has_barrier)) return node_.reached("awaiting_barrier");
  if (!snapshot_) take_snapshot(id);
  if (execution_.is_canceled) return;
  if (!options_.rules.store_in_flight) snapshot_->in_flight.clear();
  execution_.snapshots_of(id).operators[index_] = *std::exchange(snapshot_, std::nullopt);
  for (Input& input : inputs_) input.has_barrier = false;
  execution_.changed.notify_all();
}

void Operator::take_snapshot(CheckpointId id) {
  flush();
  snapshot_ = {windows_.state(), processed_, {}, sink_.pre_commit(id), sink_.ids()};
  if (options_.checkpoints == Checkpoints::unaligned) snapshot_->in_flight.resize(inputs_.size());
  node_.emit(SnapshotTaken{"window " + std::to_string(index_), execution_.deployment.attempt, id});
}

void Operator::flush() {
  if (!execution_.is_canceled && !sink_.write(windows_.take_output())) execution_.cancel();
}

}  // namespace ordeal::protocols::flink
