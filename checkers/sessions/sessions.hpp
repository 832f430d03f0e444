#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/history/history.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

struct ModelRow;

// Consistency models of registers that depend on process order and not on real time.
//
// The first four are the session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch
// 1994), as far as a history can show them. A value v is older than w if both are of one key and
// one process wrote v before w, or if v is the initial value. The guarantees cover one step between
// processes. The causal models (Bouajjani, Enea, Guerraoui and Hamza 2017, "On verifying causal
// consistency") cover the causal order: the transitive closure of process order and reads.
enum class SessionModel : std::uint8_t {
  // After writing w, a process reads nothing older than w.
  kReadYourWrites,
  // After reading w, a process reads nothing older than w, and does not come back to w after
  // having read another value.
  kMonotonicReads,
  // A process wrote w, then w2: after reading w2, another process reads nothing older than w.
  kMonotonicWrites,
  // A process read w, then wrote w2: after reading w2, another process reads nothing older than w.
  kWritesFollowReads,
  // No read returns a value that was overwritten in its causal past. This does not imply monotonic
  // reads: each read may order concurrent writes anew.
  kCausal,
  // Causal consistency, with one order of concurrent writes for all processes.
  kCausalConvergence,
  // For each process, one order that keeps the causal order explains its reads.
  kCausalMemory,
  // The same, but only process order counts: what a process read need not precede what it wrote.
  kPram,
  // One order of all operations keeps process order and explains all results (Lamport 1979). It is
  // NP-hard. This model also judges other objects than registers: see sequential_objects.hpp.
  kSequential,
};

// Whether the history has writes or cas, and besides them only reads.
bool fits_sessions(const History& history);

// Checks a history against a model. Time: operations x processes, except for kSequential.
//
// If a value was written more than once to a key (the initial value counts), a read has several
// possible sources. The history then has a model if it has it for some choice of sources, as if no
// other write had written the value. There can be exponentially many choices, and the verdict is
// unknown when options.steps_max or options.memory_max runs out.
//
// Only kSequential learns from a failed cas that the value differed, if the options say so. The
// other models ask whose write was read, which a failed cas does not tell.
Report check_sessions(const History& history, const CheckOptions& options, SessionModel model);
template <SessionModel model>
Report check_sessions(const History& history, const CheckOptions& options) {
  return check_sessions(history, options, model);
}

// Looks for an order of all operations that keeps even real time, within so many steps an
// operation. It proves every model here, and is mostly found much faster than one without real
// time. Returns the order, or an empty one if the options do not ask for it.
std::optional<std::vector<OperationId>> find_linearization(const History& history,
                                                           CheckOptions options,
                                                           const ModelRow& model,
                                                           std::uint64_t steps_each);

}  // namespace ordeal::checkers
