# Serializable snapshot isolation aborts a read-only transaction that fits no serial order.
sim: 1
scenario: ssi_aborts_read_only_anomaly
about: >-
  Same steps as forget_past_conflicts, with the correct protocol (Fekete, O'Neil and O'Neil 2004).
nodes: {count: 1, run: isolation, settings: {isolation: serializable_snapshot}}
clients: {count: 3, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 0, write y = 0]}
  - {hold: Write, from: c1, id: late}
  - {begin: [read x, read y, write x = -11], client: c1}
  - {until: {held: Write, from: c1}}
  - {perform: [write y = 20], client: c2}
  - {hold: Commit, from: c3, id: slow}
  - {begin: [read x, read y], client: c3}
  - {until: {held: Commit, from: c3}}
  - {end: late}
  - {await: c1, result: [0, 0]}
  - {end: slow}
  - {await: c3, result: {fail: 'aborted: pivot'}}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
