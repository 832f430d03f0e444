# Transfers continue while one replica of each partition and one sequencer are down.
sim: 1
scenario: replicas_need_no_failover
about: >-
  n1 and n3 store one partition, and n2 and n4 the other. Each replica executes the whole log, so
  clients and remote reads just turn to the other one. n2 later rebuilds its partition from an empty
  disk.
nodes: {count: 4, run: calvin, settings: {replicas: 2}}
clients: {count: 3, timeout: 2s}
faults:
  - {at: 1s, crash: n2, disk: wipe, for: 3s}
  - {at: 1500ms, crash: n3, for: 3s}
  - {at: 2s, crash: sequencer.leader, for: 2s}
workload: {kind: bank, rate: 10/s, balance: 5}
time: {run: 5s, recover: 2s}
check:
  - bank
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..5
