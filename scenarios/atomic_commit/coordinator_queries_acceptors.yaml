# A coordinator that misses the acceptors' messages queries them and responds without further delay.
sim: 1
scenario: coordinator_queries_acceptors
about: >-
  The run ends shortly after one rpc_timeout and two round trips.
nodes: {count: 4, run: atomic_commit}
clients: {count: 1, timeout: 1s, retries: false}
network: {latency: 1ms}
disk: {sync: 1ms}
workload: {kind: rw-register}
time: {run: 1080ms, recover: 0s}
steps:
  - {wait: 1s}
  - {drop: Phase2b, to: c1, nth: all, id: news}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {sent: Phase1a, from: c1}}
  - {end: news}
  - {await: c1}
check:
  - invariants
  - invariant: takeover-committed
expect: pass
seeds: 1..10
