# A range lock prevents phantoms by blocking inserts into the range.
sim: 1
scenario: range_lock_prevents_phantom
about: >-
  The insert of c2 waits until c1 has read twice. See Raptis, Distributed Systems for Practitioners,
  on phantom reads and the section on two-phase locking.
nodes: {count: 1, run: isolation, settings: {isolation: two_phase_locking}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: list-append}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [append x 60]}
  - {hold: Read, from: c1, nth: 2, id: late}
  - {begin: [read x, read x], client: c1}
  - {until: {held: Read, from: c1}}
  - {begin: [append x 65], client: c2}
  - {wait: 100ms}
  - {end: late}
  - {await: c1, result: [[60], [60]]}
  - {await: c2}
  - {perform: [read x], result: [[60, 65]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
