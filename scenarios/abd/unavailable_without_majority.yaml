# Without a majority, ABD is unavailable but returns no wrong results.
sim: 1
scenario: unavailable_without_majority
about: >-
  For four seconds the clients can reach only two of four replicas. Operations fail, and each
  indeterminate write takes effect at most once.
nodes: {count: 4, run: abd}
clients: {count: 3, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 2s}
faults:
  - {at: 3s, partition: [[c1, c2, c3, n1, n2], [n3, n4]], for: 4s}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
