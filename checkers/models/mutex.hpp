#pragma once

#include <cstdint>
#include <limits>
#include <string>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Models a lock. `acquire` requires that the lock is free, and `release` that the same process
/// holds it. An acquire may return a fencing token, which must be an integer greater than all
/// earlier tokens.
struct Mutex {
  struct State {
    static constexpr std::uint32_t kFree = std::numeric_limits<std::uint32_t>::max();
    std::uint32_t holder = kFree;
    std::int64_t latest_token = std::numeric_limits<std::int64_t>::min();
    friend bool operator==(const State&, const State&) = default;
    friend std::uint64_t hash_of(const State& state) {
      return mix64(mix64(state.holder) ^ static_cast<std::uint64_t>(state.latest_token));
    }
  };

  State initial() const { return {}; }

  bool step(State& lock, const Operation& operation) const {
    const auto process = static_cast<std::uint32_t>(operation.process);
    if (operation.function == Function::release) {
      if (lock.holder != process) return false;
      lock.holder = State::kFree;
      return true;
    }
    if (lock.holder != State::kFree) return false;
    lock.holder = process;
    if (!operation.is_ok() || !operation.output.is_integer()) return true;
    if (operation.output.as_integer() <= lock.latest_token) return false;
    lock.latest_token = operation.output.as_integer();
    return true;
  }

  /// A process's operations from one release to its next form a group, since the process holds no
  /// lock at either boundary.
  ValueDependencies uses(const Operation& operation) const {
    const auto process = static_cast<std::int64_t>(operation.process);
    const ValueDependencies::Name name(Value::nil(), Value::integer(process));
    return {
        {name}, {name}, ValueDependencies::Match::equal, operation.function == Function::release};
  }

  /// Omits the holder: a ProcessId is an internal index, and only the history has its name.
  std::string text(const State& lock, const ValuePool& /*pool*/) const {
    return lock.holder == State::kFree ? "free" : "held";
  }
};

}  // namespace ordeal::checkers
