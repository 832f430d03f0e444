# Time in which nobody serves does not count against a session.
sim: 1
scenario: session_outlives_the_servers
about: >-
  Seen in ZooKeeper 3.8.0. All servers are down for three times as long as a session lasts.
nodes: {count: 3, run: coordination, settings: {session_timeout: 1s}}
clients: {count: 1, timeout: 3s}
workload: {kind: lock}
time: {run: 15s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: all, restart_after: 3s}
  - {wait: 6s}
  - {perform: release x, client: c1, result: ok}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
