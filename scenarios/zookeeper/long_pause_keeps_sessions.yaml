# After a long leader pause, the new leader gives every session a full timeout.
sim: 1
scenario: long_pause_keeps_sessions
about: >-
  Same pause as in short_pause_ends_sessions, but the followers time out sooner and elect a new
  leader. Also observed in ZooKeeper 3.8.0.
nodes: {count: 3, run: zookeeper, settings: {election_timeout: 500ms, session_timeout: 1s}}
clients: {count: 2, timeout: 3s}
workload: {kind: lock}
time: {run: 20s, recover: 1s}
steps:
  - {drop: Vote, from: n1, to: n2, nth: 1}
  - {drop: Vote, from: n2, to: n1, nth: 1}
  - {until: {role: leader, node: n3}}
  - {perform: acquire x, client: c1, result: 1}
  - {pause: n3, id: suspended}
  - {wait: 2s}
  - {end: suspended}
  - {wait: 2s}
  - {perform: release x, client: c1, result: ok}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
