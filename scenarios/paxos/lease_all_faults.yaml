# A leader with a lease serves local reads that are never stale, given correct clocks.
sim: 1
scenario: lease_all_faults
about: >-
  The run mixes crashes and network faults. It excludes clock faults, because leases depend on clock
  rates. A restarted server waits for one lease duration before it supports any leader.
nodes: {count: 5, run: paxos, settings: {lease: 500ms}}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload: {kind: register, rate: 10/s, keys: 2, mix: {read: 60%, write: 30%, cas: 10%}}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [partition, isolate, one_way, crash, slow, loss, duplicate, reorder]
    for: 300ms..3s
    max_down: minority
    timing: triggers
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..50
