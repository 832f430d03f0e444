# Reads are linearizable although many of them are served from the clients' caches.
sim: 1
scenario: quiet_cell
nodes: {count: 3, run: chubby, settings: {consensus: [paxos, raft]}}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 20/s}
time: {run: 5s, recover: 1s}
check:
  - linearizable
  - invariants
  - invariant: read-from-cache
expect: pass
seeds: 1..5
