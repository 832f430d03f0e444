# The durable bound on read timestamps is set far ahead, so a second read soon after needs no sync.
sim: 1
scenario: read_bound_avoids_syncs
about: >-
  The run ends before a second sync could complete.
nodes: {count: 1, run: spanner}
clients: {count: 1, timeout: 1s}
network: {latency: 1ms}
disk: {sync: 40ms}
workload: {kind: rw-register}
time: {run: 1060ms, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [read x], client: c1, result: [nil]}
  - {perform: [read y], client: c1, result: [nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
