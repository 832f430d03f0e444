# A leader that pauses for longer than the session timeout expires the sessions of live clients.
sim: 1
scenario: short_pause_ends_sessions
about: >-
  The pause is too short to trigger an election. When the leader resumes, it checks its clock before
  it processes the queued pings, so c1 loses its lock although it never failed. Observed in
  ZooKeeper 3.8.0.
nodes: {count: 3, run: zookeeper, settings: {election_timeout: 3s, session_timeout: 1s}}
clients: {count: 2, timeout: 10s}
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
  - {perform: acquire x, client: c2, result: 2}
  - {perform: release x, client: c1, result: {fail: the session has ended}}
check:
  - mutex
  - invariants
  - invariant: session-expired
expect: pass
seeds: 1..10
