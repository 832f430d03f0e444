# Serializable snapshot isolation prevents write skew: one of two doctors stays on call.
sim: 1
scenario: ssi_prevents_write_skew
about: >-
  Alice and Bob both try to go off call. The second commit would create a pivot, so it is aborted.
  No locks are needed. See Raptis, Distributed Systems for Practitioners, figures 22 and 23.
nodes: {count: 1, run: isolation, settings: {isolation: serializable_snapshot}}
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
  - {await: c1, result: {fail: 'aborted: pivot'}}
  - {perform: [read x, read y], result: [1, 0]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
