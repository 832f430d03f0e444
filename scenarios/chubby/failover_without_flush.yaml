# A new master does not know what the clients cache, so its writes invalidate nothing.
sim: 1
scenario: failover_without_flush
nodes: {count: 3, run: chubby, variant: failover_without_flush, settings: {session_lease: 3s}}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {crash: leader}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
