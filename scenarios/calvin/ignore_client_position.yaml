# A client that does not send its last seen log position can go back in time on a lagging node.
sim: 1
scenario: ignore_client_position
about: >-
  The broken variant omits the rule that a client sends the last log position that it has seen, and
  the node waits until it has reached that position. Compare lagging_replica_waits_for_timestamp.
nodes:
  count: 2
  run: calvin
  variant: ignore_client_position
  settings: {replicas: 2, reads: snapshot}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1, through: n2}
  - {drop: Batch, to: n2, nth: all, id: lags}
  - {perform: [append x 2], client: c1, through: n1}
  - {perform: [read x], client: c2, through: n1, result: [[1, 2]]}
  - {begin: [read x], client: c2, through: n2}
  - {wait: 200ms}
  - {end: lags}
  - {await: c2, result: [[1]]}
check:
  - strong-session-serializable
expect: {violation: strong-session-serializable}
seeds: 1..10
