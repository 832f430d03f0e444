# A coordinator that restarts during commit wait keeps waiting, so no slow clock misses the commit.
sim: 1
scenario: restart_completes_commit_wait
nodes: {count: 1, run: spanner, settings: {uncertainty: 200ms}}
clients: {count: 2, timeout: 2s}
workload: {kind: rw-register}
clocks:
  - {node: n1, offset: 190ms}
  - {node: c2, offset: -190ms}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1], client: c1}
  - {wait: 20ms}
  - {crash: n1, restart_after: 1ms}
  - {await: c1}
  - {perform: [read x], client: c2, result: [1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
