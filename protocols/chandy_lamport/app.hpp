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
//     static State initial(Spot);
//     // A spontaneous step.
//     static void act(Spot, State&, std::uint64_t choice, Outbox<Message>&);
//     static void on(Spot, State&, const Message&, Place from, Outbox<Message>&);
//     // A conserved quantity: no step changes the sum over all states and messages.
//     static std::int64_t amount(const State&), amount(const Message&);
//     // Optional. Describes a stable property that holds; empty if none does.
//     static std::string stable(const Global<Transfers>&);
//     // Optional. Describes a safety violation; empty if there is none.
//     static std::string wrong(const Global<Transfers>&);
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
using Place = std::uint32_t;

/// Identifies the process that takes a step, and the size of the system.
struct Spot {
  Place self = 0;
  Place count = 0;  ///< number of processes
  /// Returns the process `steps` positions after this one, wrapping around.
  Place after(std::uint64_t steps) const {
    return static_cast<Place>((self - 1 + steps) % count) + 1;
  }
  /// Returns another process, selected by the random value `choice`. REQUIRES: count > 1.
  Place other(std::uint64_t choice) const { return after(1 + choice % (count - 1)); }
};

/// The messages that a step sends, in order.
template <class Message>
struct Outbox {
  std::vector<std::pair<Place, Message>> messages;
  void send(Place to, Message message) { messages.emplace_back(to, std::move(message)); }
};

/// A global state: the state of every process and the contents of every non-empty channel. Process
/// p is at `states[p - 1]`. Channels are keyed by (sender, receiver).
struct GlobalState {
  std::vector<sim::Payload> states;
  std::map<std::pair<Place, Place>, std::vector<sim::Payload>> channels;
};

/// A typed view of a GlobalState, for the application's predicates.
template <class App>
struct Global {
  const GlobalState& state;
  const typename App::State& of(Place place) const {
    return state.states[place - 1].template get<typename App::State>();
  }
  Place count() const { return static_cast<Place>(state.states.size()); }
  bool are_channels_empty() const { return state.channels.empty(); }
};

/// The input to one step: a received message, or the random choice for a spontaneous step.
struct Input {
  Place from = 0;  ///< the sender; 0 for a spontaneous step
  sim::Payload message;
  std::uint64_t choice = 0;
};

/// The result of a step: the new state and the messages sent.
struct Effects {
  sim::Payload state;
  std::vector<std::pair<Place, sim::Payload>> sent;
};

/// A type-erased application, which operates on `sim::Payload` values.
struct AppTable {
  bool is_ring = false;
  std::function<sim::Payload(Spot)> initial;
  std::function<Effects(Spot, const sim::Payload& state, const Input&)> perform;
  std::function<std::int64_t(const GlobalState&)> amount;
  std::function<std::string(const GlobalState&)> stable;  ///< null if `App::stable` is absent
  std::function<std::string(const GlobalState&)> wrong;   ///< null if `App::wrong` is absent
  std::function<bool(const sim::Payload&)> is_served;     ///< null if `App::is_served` is absent

  /// Returns true if there is a channel from `from` to `to`.
  bool has_channel(Spot from, Place to) const {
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
  for (const auto& [ends, messages] : global.channels) {
    for (const sim::Payload& message : messages) {
      sum += App::amount(message.get<typename App::Message>());
    }
  }
  return sum;
}

/// Executes one step of `App` from the state `before`.
template <class App>
Effects perform(Spot spot, const sim::Payload& before, const Input& input) {
  typename App::State state = before.get<typename App::State>();
  Outbox<typename App::Message> outbox;
  if (input.from == 0) {
    App::act(spot, state, input.choice, outbox);
  } else {
    App::on(spot, state, input.message.get<typename App::Message>(), input.from, outbox);
  }
  Effects effects;
  effects.state = sim::Payload::of(std::move(state));
  for (auto& [to, message] : outbox.messages) {
    effects.sent.emplace_back(to, sim::Payload::of(std::move(message)));
  }
  return effects;
}

/// Returns the type-erased form of `App`.
template <class App>
AppTable table_of() {
  AppTable table;
  table.is_ring = App::is_ring;
  table.initial = [](Spot spot) { return sim::Payload::of(App::initial(spot)); };
  table.perform = perform<App>;
  table.amount = amount_of<App>;
  if constexpr (requires { App::stable({std::declval<const GlobalState&>()}); }) {
    table.stable = [](const GlobalState& global) { return App::stable({global}); };
  }
  if constexpr (requires { App::wrong({std::declval<const GlobalState&>()}); }) {
    table.wrong = [](const GlobalState& global) { return App::wrong({global}); };
  }
  if constexpr (requires { App::is_served(std::declval<const typename App::State&>()); }) {
    table.is_served = [](const sim::Payload& state) {
      return App::is_served(state.get<typename App::State>());
    };
  }
  return table;
}

}  // namespace ordeal::protocols::chandy_lamport
