# Under snapshot isolation, all reads of a transaction see the state at its start.
sim: 1
scenario: snapshot_prevents_read_skew
about: >-
  The snapshot prevents read skew without locks. See Raptis, Distributed Systems for Practitioners,
  figure 13.
nodes: {count: 1, run: isolation, settings: {isolation: snapshot}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1]}
  - {hold: Read, from: c1, nth: 2, id: late}
  - {begin: [read x, read y], client: c1}
  - {until: {held: Read, from: c1}}
  - {perform: [write x = 0, write y = 0], client: c2}
  - {end: late}
  - {await: c1, result: [1, 1]}
check:
  - strong-snapshot-isolation
  - invariants
expect: pass
seeds: 1..10
