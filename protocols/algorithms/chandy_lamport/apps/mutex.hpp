#pragma once
// Implements Lamport's mutual exclusion algorithm (CACM 1978) as an example application. Processes
// enter the critical section in the total order of their requests: by logical timestamp, then by
// process number. There is no coordinator. A process enters when its request is first in its queue
// and it has received a later message from every other process.

#include <algorithm>

#include "protocols/algorithms/chandy_lamport/app.hpp"

namespace ordeal::protocols::chandy_lamport {

struct Request {
  std::uint64_t time = 0;
  ProcessId by = 0;
  auto operator<=>(const Request&) const = default;  // the total order of requests
};
BOOST_DESCRIBE_STRUCT(Request, (), (time, by))

struct MutexState {
  std::uint64_t clock = 0;
  std::vector<Request> queue;                  ///< pending requests, sorted
  std::map<ProcessId, std::uint64_t> heard{};  ///< latest timestamp from each process
  bool in_critical_section = false;
};
BOOST_DESCRIBE_STRUCT(MutexState, (), (clock, queue, heard, in_critical_section))

enum class MutexMessageKind : std::uint8_t { request, reply, release };
BOOST_DESCRIBE_ENUM(MutexMessageKind, request, reply, release)

struct Timed {
  MutexMessageKind kind = MutexMessageKind::request;
  std::uint64_t time = 0;
};
BOOST_DESCRIBE_STRUCT(Timed, (), (kind, time))

struct Mutex {
  using State = MutexState;
  using Message = Timed;
  static constexpr bool is_ring = false;

  static State initial(ProcessContext) { return {}; }
  static void act(ProcessContext context, State& state, std::uint64_t, Outbox<Message>& outbox) {
    const auto own_request =
        std::find_if(state.queue.begin(), state.queue.end(),
                     [&](const Request& each) { return each.by == context.self; });
    if (state.in_critical_section) {
      state.in_critical_section = false;
      state.queue.erase(own_request);
      send_to_all(context, {MutexMessageKind::release, ++state.clock}, outbox);
    } else if (own_request == state.queue.end()) {
      add(state, {++state.clock, context.self});
      send_to_all(context, {MutexMessageKind::request, state.clock}, outbox);
    } else {
      state.in_critical_section = own_request == state.queue.begin() &&
                                  has_later_message_from_all(context, state, *own_request);
    }
  }
  static void on(ProcessContext, State& state, const Timed& message, ProcessId from,
                 Outbox<Message>& outbox) {
    state.clock = std::max(state.clock, message.time) + 1;
    state.heard[from] = std::max(state.heard[from], message.time);
    if (message.kind == MutexMessageKind::request) {
      add(state, {message.time, from});
      outbox.send(from, {MutexMessageKind::reply, state.clock});
    } else if (message.kind == MutexMessageKind::release) {
      std::erase_if(state.queue, [&](const Request& each) { return each.by == from; });
    }
  }
  static std::int64_t amount(const State&) { return 0; }
  static std::int64_t amount(const Timed&) { return 0; }
  static std::string violation(const GlobalView<Mutex>& global) {
    std::string inside;
    for (ProcessId process = 1; process <= global.count(); ++process) {
      if (!global.of(process).in_critical_section) continue;
      if (!inside.empty())
        return inside + " and " + std::to_string(process) + " are both in the critical section";
      inside = "process " + std::to_string(process);
    }
    return "";
  }
  static bool is_served(const State& state) { return state.in_critical_section; }

 private:
  static void add(State& state, Request request) {
    state.queue.insert(std::upper_bound(state.queue.begin(), state.queue.end(), request), request);
  }
  static void send_to_all(ProcessContext context, Timed message, Outbox<Message>& outbox) {
    for (std::uint64_t i = 1; i < context.count; ++i) outbox.send(context.after(i), message);
  }
  static bool has_later_message_from_all(ProcessContext context, const State& state,
                                         Request own_request) {
    for (std::uint64_t i = 1; i < context.count; ++i) {
      const auto heard = state.heard.find(context.after(i));
      if (heard == state.heard.end() || Request{heard->second, context.after(i)} < own_request)
        return false;
    }
    return true;
  }
};

}  // namespace ordeal::protocols::chandy_lamport
