#pragma once
// Implements swarm testing (A. Groce et al., 2012) for fault generators. Most bugs need only one or
// two kinds of fault, and many appear only when faults are so frequent that one strikes before the
// system has recovered from another.

#include "sim/faults/random_plan.hpp"

namespace ordeal::sim {

/// Returns `generator` specialized for one run: the decision `faults/<id>/kinds` may restrict it to
/// a few fault kinds, and `faults/<id>/pace` may speed it up. Returns it unchanged unless
/// `uses_triggers` is set.
RandomFaults specialize_for_run(Decisions& decisions, RandomFaults generator);

}  // namespace ordeal::sim
