# A new master frees the locks that the previous master was delaying.
sim: 1
scenario: lock_delay_survives_failover
nodes: {count: 3, run: chubby, settings: {lock_delay: 2s}}
clients: {count: 2, timeout: 4s}
workload: {kind: lock}
time: {run: 7s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: c1}
  - {wait: 2s}
  - {crash: leader}
  - {perform: acquire x, client: c2, result: 2}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..5
