#pragma once
// Defines the interface of an application (the paper's underlying computation) whose global state
// can be recorded. An application has a state type, one message type and pure transition functions.
// It is unaware of the snapshot layer.
//
//   struct Transfers {
//     // Both types need BOOST_DESCRIBE_STRUCT.
//     struct State { std::int64_t balance = 100; };
//     struct Message { std::int64_t amount = 0; };
//     static constexpr bool is_ring = false;  // ring, or channels between all pairs
//     static State initial(ProcessContext);
//     // A spontaneous step.
//     static void act(ProcessContext, State&, std::uint64_t choice, Outbox<Message>&);
//     static void on(ProcessContext, State&, const Message&, ProcessId from, Outbox<Message>&);
//     // A conserved quantity: no step changes the sum over all states and messages.
//     static std::int64_t amount(const State&), amount(const Message&);
//     // Optional. Describes a stable property that holds; empty if none does.
//     static std::string stable_property(const GlobalView<Transfers>&);
//     // Optional. Describes a safety violation; empty if there is none.
//     static std::string violation(const GlobalView<Transfers>&);
//     // Optional. A condition that every process must eventually reach.
//     static bool is_served(const State&);
//   };
//
// The algorithm requires reliable FIFO channels.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/payload.hpp"

namespace ordeal::protocols::chandy_lamport {

/// A process number, starting at 1. 0 means no process.
using ProcessId = std::uint32_t;

/// Identifies the process that takes a step, and the size of the system.
struct ProcessContext {
  ProcessId self = 0;
  ProcessId count = 0;  ///< number of processes
  /// Returns the process `steps` positions after this one, wrapping around.
  ProcessId after(std::uint64_t steps) const {
    return static_cast<ProcessId>((self - 1 + steps) % count) + 1;
  }
  /// Returns another process, selected by the random value `choice`. REQUIRES: count > 1.
  ProcessId other(std::uint64_t choice) const { return after(1 + choice % (count - 1)); }
};

/// The messages that a step sends, in order.
template <class Message>
struct Outbox {
  std::vector<std::pair<ProcessId, Message>> messages;
  void send(ProcessId to, Message message) { messages.emplace_back(to, std::move(message)); }
};

/// A global state: the state of every process and the contents of every non-empty channel. Process
/// p is at `states[p - 1]`. Channels are keyed by (sender, receiver).
struct GlobalState {
  std::vector<sim::Payload> states;
  std::map<std::pair<ProcessId, ProcessId>, std::vector<sim::Payload>> channels;
};

/// A typed view of a GlobalState, for the application's predicates.
template <class App>
struct GlobalView {
  const GlobalState& state;
  const typename App::State& of(ProcessId process) const {
    return state.states[process - 1].template get<typename App::State>();
  }
  ProcessId count() const { return static_cast<ProcessId>(state.states.size()); }
  bool are_channels_empty() const { return state.channels.empty(); }
};

/// The input to one step: a received message, or the random choice for a spontaneous step.
struct StepInput {
  ProcessId from = 0;  ///< the sender; 0 for a spontaneous step
  sim::Payload message;
  std::uint64_t choice = 0;
};

/// The result of a step: the new state and the messages sent.
struct StepResult {
  sim::Payload state;
  std::vector<std::pair<ProcessId, sim::Payload>> sent;
};

/// A type-erased application, which operates on `sim::Payload` values.
struct ErasedApp {
  bool is_ring = false;
  std::function<sim::Payload(ProcessContext)> initial;
  std::function<StepResult(ProcessContext, const sim::Payload& state, const StepInput&)> perform;
  std::function<std::int64_t(const GlobalState&)> amount;
  /// Null if `App::stable_property` is absent.
  std::function<std::string(const GlobalState&)> stable_property;
  std::function<std::string(const GlobalState&)> violation;  ///< null if `App::violation` is absent
  std::function<bool(const sim::Payload&)> is_served;        ///< null if `App::is_served` is absent

  /// Returns true if there is a channel from `from` to `to`.
  bool has_channel(ProcessContext from, ProcessId to) const {
    return from.self != to && (!is_ring || from.after(1) == to);
  }
};

/// Returns the application's conserved quantity, summed over all processes and channels.
template <class App>
std::int64_t amount_of(const GlobalState& global) {
  std::int64_t sum = 0;
  for (const sim::Payload& state : global.states) {
    sum += App::amount(state.get<typename App::State>());
  }
  for (const auto& [channel_id, messages] : global.channels) {
    for (const sim::Payload& message : messages) {
      sum += App::amount(message.get<typename App::Message>());
    }
  }
  return sum;
}

/// Executes one step of `App` from the state `before`.
template <class App>
StepResult perform(ProcessContext context, const sim::Payload& before, const StepInput& input) {
  typename App::State state = before.get<typename App::State>();
  Outbox<typename App::Message> outbox;
  if (input.from == 0) {
    App::act(context, state, input.choice, outbox);
  } else {
    App::on(context, state, input.message.get<typename App::Message>(), input.from, outbox);
  }
  StepResult effects;
  effects.state = sim::Payload::of(std::move(state));
  for (auto& [to, message] : outbox.messages) {
    effects.sent.emplace_back(to, sim::Payload::of(std::move(message)));
  }
  return effects;
}

/// Returns the type-erased form of `App`.
template <class App>
ErasedApp erase_app_type() {
  ErasedApp table;
  table.is_ring = App::is_ring;
  table.initial = [](ProcessContext context) { return sim::Payload::of(App::initial(context)); };
  table.perform = perform<App>;
  table.amount = amount_of<App>;
  if constexpr (requires { App::stable_property({std::declval<const GlobalState&>()}); }) {
    table.stable_property = [](const GlobalState& global) {
      return App::stable_property({global});
    };
  }
  if constexpr (requires { App::violation({std::declval<const GlobalState&>()}); }) {
    table.violation = [](const GlobalState& global) { return App::violation({global}); };
  }
  if constexpr (requires { App::is_served(std::declval<const typename App::State&>()); }) {
    table.is_served = [](const sim::Payload& state) {
      return App::is_served(state.get<typename App::State>());
    };
  }
  return table;
}

}  // namespace ordeal::protocols::chandy_lamport
