# Raft loses no data when all servers crash and restart, one by one or all at once.
sim: 1
scenario: all_servers_restart
about: >-
  Every server eventually loses its memory, so acknowledged writes survive only on the disks of a
  majority. Leaders are also isolated, so logs must be truncated after a restart.
nodes: {count: 3, run: raft}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 20/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 2s}
faults:
  - {every: 100ms..800ms, random: [crash], for: 10ms..300ms, max_down: all}
  - {every: 500ms..1500ms, random: [isolate, partition], for: 200ms..800ms}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..30
