# In Flexible Paxos, two of five servers are enough for phase 2 if phase 1 requires four.
sim: 1
scenario: flexible_quorums
about: >-
  A command needs the leader and one other server. Three servers may be down while a leader exists,
  but a new leader needs four servers.
nodes: {count: 5, run: paxos, settings: {accept_quorum: 2}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 40%, write: 40%, cas: 20%}}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
