# Snapshot isolation allows write skew: each doctor sees the other on call, and both go off call.
sim: 1
scenario: write_skew
about: >-
  The value 1 means on call, and 0 means off call. The two transactions write different keys, so
  both commit. See Raptis, Distributed Systems for Practitioners, figures 14 and 21.
nodes: {count: 1, run: isolation, settings: {isolation: snapshot}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1]}
  - {hold: Write, from: c1, id: late}
  - {begin: [read x, read y, write x = 0], client: c1}
  - {until: {held: Write, from: c1}}
  - {perform: [read x, read y, write y = 0], client: c2, result: [1, 1]}
  - {end: late}
  - {await: c1, result: [1, 1]}
  - {perform: [read x, read y], result: [0, 0]}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..10
