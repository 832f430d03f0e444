# A client gives up its session when it finds no master during the grace period.
sim: 1
scenario: grace_period_ends
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 3s}
workload: {kind: lock}
time: {run: 10s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: all, id: outage}
  - {wait: 6s}
  - {end: outage}
  - {perform: write x = 1, client: c1, result: {fail: the session has expired}}
  - {perform: acquire x, client: c2, result: 2}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..5
