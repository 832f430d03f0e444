# A sync that outlasts the term in which it began does not count for entries of a later term.
sim: 1
scenario: slow_syncs_frequent_elections
about: >-
  Leaders change within tens of milliseconds, and some syncs take longer than that. A server can be
  deposed, lose entries to its successor and become leader again while it is still waiting for the
  disk. The completed sync then covers entries that are no longer in the log.
nodes:
  count: 3
  run: raft
  settings: {election_timeout: 15ms..30ms, heartbeat: 5ms, rpc_timeout: 10ms}
clients: {count: 4, timeout: 500ms}
network: {latency: 100us..1ms}
disk: {sync: {kind: lognormal, median: 2ms, sigma: 1.5}}
workload: {kind: register, rate: 50/s, keys: 2, mix: {read: 20%, write: 60%, cas: 20%}}
time: {run: 5s, recover: 3s}
faults:
  - {every: 10ms..60ms, random: [isolate, partition, one_way], for: 10ms..60ms}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..30
