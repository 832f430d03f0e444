# A new master completes no write until each client has flushed its cache or lost its lease.
sim: 1
scenario: failover_flushes_caches
nodes: {count: 3, run: chubby, settings: {session_lease: 3s}}
clients: {count: 2, timeout: 5s}
time: {run: 6s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {crash: leader}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 2}
check:
  - linearizable
  - invariants
  - invariant: survived-failover
expect: pass
seeds: 1..5
