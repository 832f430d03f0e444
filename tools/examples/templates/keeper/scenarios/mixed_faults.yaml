# The system stays safe under a mix of faults. With many keys, a lost write is rarely overwritten
# before a client reads it.
sim: 1
nodes: {count: 1, run: keeper}
clients: {count: 3, timeout: 100ms}
workload: {kind: register, rate: 20/s, keys: 40}
time: {run: 10s, recover: 1s}
faults:
  - every: 500ms..2s
    random: [crash, pause, loss]  # with several nodes, add partition and isolate
    for: 500ms..3s
    max_down: all  # safety must not depend on a majority being up
    timing: triggers  # at messages and role changes; each run draws a subset of the kinds
check: [linearizable, invariants]
seeds: 1..200
