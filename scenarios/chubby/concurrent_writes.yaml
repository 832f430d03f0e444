# A file stays uncacheable until the last of several concurrent writes has been committed.
sim: 1
scenario: concurrent_writes
nodes: {count: 3, run: chubby}
clients: {count: 6, timeout: 1s}
workload: {kind: register, rate: 50/s, keys: 1}
time: {run: 3s, recover: 1s}
disk: {sync: 1ms..30ms}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
