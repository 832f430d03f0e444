# A client that switches to a lagging replica does not go back in time.
sim: 1
scenario: lagging_replica_waits_for_timestamp
about: >-
  n2 has missed the second append. It serves a stale snapshot to c3, which has seen nothing, but c2
  has already seen that append, so its read waits. See Raptis, Distributed Systems for
  Practitioners, section on FaunaDB.
nodes: {count: 2, run: calvin, settings: {replicas: 2, reads: snapshot}}
clients: {count: 3, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1, through: n2}
  - {drop: Batch, to: n2, nth: all, id: lags}
  - {perform: [append x 2], client: c1, through: n1}
  - {perform: [read x], client: c2, through: n1, result: [[1, 2]]}
  - {perform: [read x], client: c3, through: n2, result: [[1]]}
  - {perform: [read x], client: c3, through: n1, result: [[1, 2]]}
  - {begin: [read x], client: c2, through: n2}
  - {wait: 200ms}
  - {end: lags}
  - {await: c2, result: [[1, 2]]}
check:
  - strong-session-serializable
  - invariants
expect: pass
seeds: 1..10
