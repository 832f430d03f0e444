#pragma once
// Implements the operations of futex(2) that change the futex word. `scope` is the calling process
// for a private futex, and null for a shared one.

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// Implements FUTEX_LOCK_PI, FUTEX_LOCK_PI2 and FUTEX_TRYLOCK_PI. Priorities have no effect, so
/// these are ordinary locks whose word holds the owner's id.
Result futex_lock(Call& call, Pointer<std::uint32_t> word, Flags flags, Pointer<timespec> deadline);
/// Implements FUTEX_UNLOCK_PI.
Result futex_unlock(Call& call, const Process* scope, Pointer<std::uint32_t> word);
/// Applies the `encoded` operation of FUTEX_WAKE_OP to `word`, and returns the outcome of its
/// comparison. Throws CallError if it is invalid.
bool apply_futex_operation(Pointer<int> word, std::uint32_t encoded);

}  // namespace ordeal::sim::process
