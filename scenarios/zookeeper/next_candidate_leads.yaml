# In the leader election recipe, the next candidate takes over when the leader crashes.
sim: 1
scenario: next_candidate_leads
about: >-
  The election is a lock that the winner keeps. A client finds the leader by reading the smallest
  sequence number. See Raptis, Distributed Systems for Practitioners, section on ZooKeeper.
nodes: {count: 3, run: zookeeper}
clients: {count: 4, timeout: 10s}
workload: {kind: recipes}
time: {run: 15s, recover: 1s}
steps:
  - {perform: acquire leader, client: c1, result: 1}
  - {begin: acquire leader, client: c2}
  - {wait: 3s}
  - {perform: members leader, client: c3, result: [1, 2]}
  - {crash: c1}
  - {await: c2, result: 2}
  - {perform: watch leader, client: c3, result: [2]}
check:
  - invariants
expect: pass
seeds: 1..10
