# A snapshot that advances with new commits allows read skew.
sim: 1
scenario: snapshot_moves
about: >-
  The broken variant omits the rule that all reads of a transaction use the same snapshot. See
  Raptis, Distributed Systems for Practitioners, on read skew.
nodes: {count: 1, run: isolation, variant: snapshot_moves, settings: {isolation: snapshot}}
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
  - {await: c1, result: [1, 0]}
check:
  - snapshot-isolation
expect: {violation: snapshot-isolation}
seeds: 1..10
