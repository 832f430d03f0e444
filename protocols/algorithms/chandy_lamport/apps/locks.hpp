#pragma once
// Defines an example application for deadlock detection. Each process manages one lock and
// repeatedly acquires two locks of other processes, one after the other. Eventually the wait-for
// graph has a cycle, which is a stable property.

#include <algorithm>

#include "protocols/algorithms/chandy_lamport/app.hpp"

namespace ordeal::protocols::chandy_lamport {

struct LockState {
  ProcessId lock_holder = 0;     ///< holder of the lock that this process manages; 0 if free
  std::vector<ProcessId> queue;  ///< processes waiting for that lock
  std::vector<ProcessId> held;   ///< locks held, identified by their managers
  ProcessId waits_for = 0;       ///< manager of the awaited lock; 0 if none
};
BOOST_DESCRIBE_STRUCT(LockState, (), (lock_holder, queue, held, waits_for))

enum class LockMessageKind : std::uint8_t { request, grant, release };
BOOST_DESCRIBE_ENUM(LockMessageKind, request, grant, release)

struct LockMessage {
  LockMessageKind kind = LockMessageKind::request;
};
BOOST_DESCRIBE_STRUCT(LockMessage, (), (kind))

struct Locks {
  using State = LockState;
  using Message = LockMessage;
  static constexpr bool is_ring = false;

  static State initial(ProcessContext) { return {}; }
  static void act(ProcessContext context, State& state, std::uint64_t choice,
                  Outbox<Message>& outbox) {
    if (state.waits_for != 0) return;
    if (state.held.size() == 2) {
      for (const ProcessId manager : state.held) outbox.send(manager, {LockMessageKind::release});
      state.held.clear();
      return;
    }
    const ProcessId wanted = context.other(choice);
    if (std::count(state.held.begin(), state.held.end(), wanted) > 0) return;
    state.waits_for = wanted;
    outbox.send(wanted, {LockMessageKind::request});
  }
  static void on(ProcessContext, State& state, const LockMessage& message, ProcessId from,
                 Outbox<Message>& outbox) {
    if (message.kind == LockMessageKind::grant) {
      state.held.push_back(from);
      state.waits_for = 0;
      return;
    }
    if (message.kind == LockMessageKind::request) state.queue.push_back(from);
    if (message.kind == LockMessageKind::release) state.lock_holder = 0;
    if (state.lock_holder != 0 || state.queue.empty()) return;
    state.lock_holder = state.queue.front();
    state.queue.erase(state.queue.begin());
    outbox.send(state.lock_holder, {LockMessageKind::grant});
  }
  static std::int64_t amount(const State& state) {
    return (state.lock_holder == 0 ? 1 : 0) + static_cast<std::int64_t>(state.held.size());
  }
  static std::int64_t amount(const LockMessage& message) {
    return message.kind == LockMessageKind::request ? 0 : 1;
  }

  /// Returns the holder of the lock that `process` is waiting for, according to the holders' own
  /// states, or 0 if there is none.
  static ProcessId waits_for(const GlobalView<Locks>& global, ProcessId process) {
    const ProcessId manager = global.of(process).waits_for;
    for (ProcessId other = 1; manager != 0 && other <= global.count(); ++other) {
      const std::vector<ProcessId>& held = global.of(other).held;
      if (std::find(held.begin(), held.end(), manager) != held.end()) return other;
    }
    return 0;
  }
  static std::string stable_property(const GlobalView<Locks>& global) {
    for (ProcessId process = 1; process <= global.count(); ++process) {
      std::string cycle = "process " + std::to_string(process);
      ProcessId next = waits_for(global, process);
      for (ProcessId i = 0; i < global.count() && next != 0; ++i, next = waits_for(global, next)) {
        cycle += " waits for " + std::to_string(next);
        if (next == process) return "deadlock: " + cycle;
        cycle += ", which";
      }
    }
    return "";
  }
};

}  // namespace ordeal::protocols::chandy_lamport
