#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

struct ModelSpec;

/// The consistency models for registers that depend on process order but not on real time.
///
/// The first four are the session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch
/// 1994), to the extent that they are observable in a history. A value v is older than w if both
/// belong to the same key and one process wrote v before w, or if v is the initial value. The
/// guarantees cover a single hop between processes. The causal models (Bouajjani, Enea, Guerraoui
/// and Hamza 2017, "On verifying causal consistency") cover the whole causal order: the transitive
/// closure of process order and the wr (reads-from) relation.
enum class SessionModel : std::uint8_t {
  /// After writing w, a process reads no value older than w.
  read_your_writes,
  /// After reading w, a process reads no value older than w, and does not read w again once it has
  /// read another value.
  monotonic_reads,
  /// If a process writes w and then w2, another process that has read w2 reads no value older than
  /// w.
  monotonic_writes,
  /// If a process reads w and then writes w2, another process that has read w2 reads no value older
  /// than w.
  writes_follow_reads,
  /// No read returns a value that was overwritten in its causal past. This does not imply monotonic
  /// reads, because each read may order concurrent writes differently.
  causal,
  /// Causal consistency, where all processes also agree on one order of concurrent writes.
  causal_convergence,
  /// For each process, a single order consistent with the causal order explains all its reads.
  causal_memory,
  /// Like `causal_memory`, but the order need only respect process order: the writes that another
  /// process observed need not precede that process's own writes.
  pram,
  /// A single order of all operations respects process order and explains all results (Lamport
  /// 1979). Checking it is NP-hard. This model also supports objects other than registers; see
  /// sequential_objects.hpp.
  sequential,
};

/// Returns true if the history contains only reads, writes and cas operations, and at least one
/// write or cas.
bool fits_sessions(const History& history);

/// Checks `history` against `model` and returns the report. Takes O(operations * processes) time,
/// except for `sequential`.
///
/// If a value was written to a key more than once (counting the initial value), a read has several
/// possible sources. The history then satisfies the model if it does so for some choice of sources,
/// with each read treated as if only its source had written the value. The number of choices can be
/// exponential; the verdict is unknown if `options.steps_max` or `options.memory_max` is exceeded.
///
/// Only `sequential` uses a failed cas as evidence that the register held a different value, and
/// only if the options enable this. The other models need to know which write was observed, which a
/// failed cas does not reveal.
Report check_sessions(const History& history, const CheckOptions& options, SessionModel model);
/// Searches for a linearization of the whole history, using at most `steps_each` steps per
/// operation. A linearization proves every model in this file, and is usually found much faster
/// than an order that ignores real time.
///
/// Returns the order, which may be empty unless `options.keep_order` is set. Returns nullopt if no
/// linearization was found or the history has no real-time information.
std::optional<std::vector<OperationId>> find_linearization(const History& history,
                                                           CheckOptions options,
                                                           const ModelSpec& model,
                                                           std::uint64_t steps_each);

}  // namespace ordeal::checkers
