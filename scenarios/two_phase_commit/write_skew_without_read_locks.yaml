# Without read locks, write skew lets both doctors go off call.
sim: 1
scenario: write_skew_without_read_locks
about: >-
  The broken variant omits the rule that reads take locks. Alice and Bob both read before either
  writes, and they write different keys. See Raptis, Distributed Systems for Practitioners, figure
  14.
nodes: {count: 3, run: two_phase_commit, variant: read_without_lock, settings: {roles: separate}}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1]}
  - {hold: Prepare, from: n1, id: votes}
  - {begin: [read x, read y, write x = 0], client: c1}
  - {begin: [read x, read y, write y = 0], client: c2}
  - {until: {held: Prepare, nth: 4}}
  - {end: votes}
  - {await: c1, result: [1, 1]}
  - {await: c2, result: [1, 1]}
  - {perform: [read x, read y], client: c1, result: [0, 0]}
check:
  - serializable
expect: {violation: serializable}
seeds: 1..10
