# A new leader of the lock servers knows the holder, and gives its lease the full duration again.
sim: 1
scenario: failover_keeps_leases
about: >-
  n1 to n3 replicate the locks, and n4 stores the files.
nodes: {count: 4, run: lease_lock, settings: {lock_servers: 3, consensus: [raft, paxos]}}
clients: {count: 2, timeout: 3s}
time: {run: 6s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: leader}
  - {perform: acquire x, client: c2, result: 2}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
