# The log capacity is enforced across restarts, and transactions that do not fit are rejected.
sim: 1
scenario: log_capacity_survives_restart
about: >-
  Each disk holds four records. A transaction needs two at the coordinator (decision and end) and
  two at each participant (vote and outcome). Two transactions fit. A third does not, even after all
  machines have lost power. Reads need no log space.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate, log_max: 4}}
clients: {count: 2, timeout: 1s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 1s}
steps:
  - {wait: 50ms}
  - {perform: [write y = 1, write z = 1], client: c1}
  - {wait: 100ms}
  - {perform: [write y = 2, write z = 2], client: c1}
  - {wait: 100ms}
  - {perform: [write y = 3], client: c1, result: {fail: "aborted: a participant refused"}}
  - {crash: n1, disk: lose-unsynced, id: down1}
  - {crash: n2, disk: lose-unsynced, id: down2}
  - {crash: n3, disk: lose-unsynced, id: down3}
  - {wait: 100ms}
  - {end: down1}
  - {end: down2}
  - {end: down3}
  - {wait: 300ms}
  - {perform: [write y = 4], client: c2, result: {fail: "aborted: a participant refused"}}
  - {perform: [read y, read z], client: c2, result: [2, 2]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
