# A transaction sees its own writes, and its commit survives a crash of every machine.
sim: 1
scenario: commits_survive_power_loss
about: >-
  The servers and time masters lose their unsynced writes. The servers wait for the masters, elect
  leaders and replay their logs.
nodes: {count: 3, run: spanner, settings: {consensus: [paxos, raft]}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 0s}
steps:
  - {perform: [read x, append x 1, read x, append y 7], client: c1, result: [nil, [1]]}
  - {crash: all, disk: lose-unsynced, for: 100ms}
  - {perform: [read x, read y], client: c2, result: [[1], [7]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..5
