# Raft tolerates a crash or a pause at every failpoint, singly and in pairs.
sim: 1
scenario: each_fault_at_each_failpoint
about: >-
  Each of three servers is crashed or paused at each of the first three times that a failpoint is
  reached. Further runs combine two of these faults. The seed is the index of the combination.
nodes: {count: 3, run: raft}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 8, rate: 20/s, keys: 1}
time: {run: 1500ms, recover: 1s}
faults:
  - {each: [crash, pause], times: 3, pairs: true, for: 200ms}
check:
  - linearizable
  - invariants
expect: pass
