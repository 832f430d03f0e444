# Time during which no server is available does not count toward a session's timeout.
sim: 1
scenario: session_survives_cluster_outage
about: >-
  All servers are down for three times the session timeout. Observed in ZooKeeper 3.8.0.
nodes: {count: 3, run: zookeeper, settings: {session_timeout: 1s}}
clients: {count: 1, timeout: 3s}
workload: {kind: lock}
time: {run: 15s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: all, for: 3s}
  - {wait: 6s}
  - {perform: release x, client: c1, result: ok}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
