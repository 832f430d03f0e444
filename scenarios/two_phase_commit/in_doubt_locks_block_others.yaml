# While the coordinator is down, in-doubt keys stay locked and block other transactions.
sim: 1
scenario: in_doubt_locks_block_others
about: >-
  The report of the run shows the blocking window. n2 stores y and n3 stores z, and both have voted
  yes when the coordinator crashes. A read of y through another coordinator waits and fails. See
  Raptis, Distributed Systems for Practitioners, section on two-phase commit.
nodes: {count: 3, run: two_phase_commit}
clients: {count: 2, timeout: 1s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {begin: [write y = 1, write z = 2], client: c1, through: n1}
  - {until: {failpoint: all_voted_yes, node: n1}}
  - {crash: n1, disk: lose-unsynced, id: down}
  - {await: c1, result: {info: timeout}}
  - {perform: [read y], client: c2, through: n2, result: fail}
  - {end: down}
  - {wait: 2s}
  - {perform: [read y, read z], client: c2, through: n2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
  - invariant: blocked-by-in-doubt
expect: pass
seeds: 1..10
