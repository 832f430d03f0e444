#pragma once
// Implements one process: an application on top of the snapshot layer. The layer passes application
// messages through without changing or delaying them, and consumes markers itself.

#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "protocols/algorithms/chandy_lamport/app.hpp"
#include "protocols/algorithms/chandy_lamport/events.hpp"
#include "protocols/algorithms/chandy_lamport/recorder.hpp"
#include "sim/core/distribution.hpp"

namespace ordeal::protocols::chandy_lamport {

struct Options {
  std::vector<sim::NodeId> nodes;  ///< process p runs on nodes[p - 1]
  std::size_t app_index = 0;       ///< the position of `app` among the applications in spec.cpp
  ErasedApp app;
  /// The delay between a process's spontaneous steps. Zero disables them.
  sim::Distribution step_interval =
      sim::Distribution::uniform(std::chrono::milliseconds(1), std::chrono::milliseconds(20));
  /// The delay between an initiator's snapshots. Zero disables periodic snapshots.
  sim::Distribution snapshot_every =
      sim::Distribution::uniform(std::chrono::milliseconds(100), std::chrono::milliseconds(500));
  std::size_t initiators = 1;  ///< processes 1 to `initiators` start snapshots
  /// A snapshot that takes longer counts as failed.
  sim::Duration snapshot_timeout = std::chrono::seconds(2);
  Rules rules;

  ProcessId process_of(sim::NodeId node) const { return node.value - nodes.front().value + 1; }
  sim::NodeId node_of(ProcessId process) const { return nodes[process - 1]; }
  ProcessContext context_of(sim::NodeId node) const {
    return {process_of(node), static_cast<ProcessId>(nodes.size())};
  }
};

/// Assembles the parts of the snapshots that this process initiated.
class Collector {
 public:
  Collector(sim::Node& node, const Options& options) : node_(node), options_(options) {}
  /// Stores `part`. Emits Assembled once the parts of all processes have arrived.
  void on_part(const Part& part, sim::NodeId from);

 private:
  sim::Node& node_;
  const Options& options_;
  std::map<SnapshotId, std::map<sim::NodeId, Part>> parts_;
};

/// Returns the global state that consists of `parts`, one from each node.
GlobalState assembled(const Options& options, const std::map<sim::NodeId, Part>& parts);

/// Returns a recorder for `node`, with the incoming and outgoing channels of the application's
/// topology.
Recorder recorder_for(sim::Node& node, const Options& options, std::function<sim::Payload()> state);

/// The program that each node runs: the application `App` and its snapshot layer.
template <class App>
class Layer {
 public:
  using Message = typename App::Message;
  using Handles = sim::Handles<Message, Marker, Part, TakeSnapshot, Move>;

  Layer(sim::Node& node, const Options& options)
      : node_(node),
        options_(options),
        context_(options_.context_of(node.id())),
        state_(App::initial(context_)),
        recorder_(recorder_for(node, options_, [this] { return boxed(state_); })),
        collector_(node, options_) {}

  void start() {
    node_.emit(Started{boxed(state_)});
    if (options_.step_interval.high > sim::Duration::zero())
      node_.spawn("program", [this] { work(); });
    const bool is_initiator = context_.self <= options_.initiators &&
                              options_.snapshot_every.high > sim::Duration::zero();
    if (is_initiator) node_.spawn("snapshots", [this] { take_snapshots(); });
  }

  void on(const Message& message, sim::NodeId from) {
    recorder_.on_message(boxed(message), from);
    Outbox<Message> outbox;
    App::on(context_, state_, message, options_.process_of(from), outbox);
    node_.emit(Received{from, boxed(message), boxed(state_)});
    send(outbox);
  }
  void on(const Marker& marker, sim::NodeId from) { recorder_.on_marker(marker, from); }
  void on(const Part& part, sim::NodeId from) { collector_.on_part(part, from); }
  Taken on(const TakeSnapshot&, sim::NodeId) { return {recorder_.begin()}; }
  Moved on(const Move&, sim::NodeId) {
    act();
    return {};
  }

 private:
  template <class T>
  static sim::Payload boxed(const T& value) {
    return sim::Payload::of(T(value));
  }
  void act() {
    const std::uint64_t choice = node_.draw_below("choice", 1'000'000'000);
    const std::uint64_t before = sim::hash_of(state_);
    Outbox<Message> outbox;
    App::act(context_, state_, choice, outbox);
    if (outbox.messages.empty() && sim::hash_of(state_) == before) return;
    node_.emit(LocalStep{choice, boxed(state_)});
    send(outbox);
  }
  void send(const Outbox<Message>& outbox) {
    for (const auto& [process, message] : outbox.messages) {
      const sim::NodeId to = options_.node_of(process);
      node_.emit(Sending{to, boxed(message)});
      node_.send(to, message);
      recorder_.on_sent(to);
    }
  }
  [[noreturn]] void work() {
    while (true) {
      node_.sleep(node_.draw("pace", options_.step_interval));
      act();
    }
  }
  [[noreturn]] void take_snapshots() {
    while (true) {
      node_.sleep(node_.draw("every", options_.snapshot_every));
      recorder_.begin();
    }
  }

  sim::Node& node_;
  const Options options_;
  const ProcessContext context_;
  typename App::State state_;
  Recorder recorder_;
  Collector collector_;
};

}  // namespace ordeal::protocols::chandy_lamport
