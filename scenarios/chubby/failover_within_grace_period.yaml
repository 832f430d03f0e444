# A session and its lock survive an outage that is longer than the lease (Burrows 2006, figure 2).
sim: 1
scenario: failover_within_grace_period
about: >-
  c1 is in jeopardy while there is no master. The new master extends its lease, and c1 reaches it
  within the grace period of 4 s.
nodes: {count: 3, run: chubby, settings: {consensus: [paxos, raft]}}
clients: {count: 2, timeout: 3s}
workload: {kind: lock}
time: {run: 10s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: all, id: outage}
  - {wait: 3s}
  - {end: outage}
  - {perform: acquire x, client: c2, result: {fail: somebody else has it}}
  - {perform: write x = 1, client: c1}
  - {perform: release x, client: c1}
  - {perform: acquire x, client: c2, result: 2}
check:
  - mutex
  - invariants
  - invariant: survived-jeopardy
  - invariant: survived-failover
expect: pass
seeds: 1..5
