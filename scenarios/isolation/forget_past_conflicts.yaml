# Ignoring conflicts of committed transactions allows the read-only transaction anomaly.
sim: 1
scenario: forget_past_conflicts
about: >-
  The broken variant omits the rule that a committed transaction can still become a pivot. The
  reader sees the deposit but not the withdrawal, which did not see the deposit. No serial order
  explains this (Fekete, O'Neil and O'Neil 2004).
nodes:
  count: 1
  run: isolation
  variant: forget_past_conflicts
  settings: {isolation: serializable_snapshot}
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
  - {await: c3, result: [0, 20]}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..10
