# If a participant crashes before it votes, the coordinator times out and the transaction aborts.
sim: 1
scenario: participant_crashes_before_vote
about: >-
  The participant has promised nothing, so the timeout counts as a no, and no node needs to ask for
  the outcome. See Raptis, Distributed Systems for Practitioners, section on two-phase commit.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Prepare, to: n3, id: unasked}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {held: Prepare}}
  - {crash: n3, disk: lose-unsynced, id: down}
  - {await: c1, result: fail}
  - {end: unasked}
  - {end: down}
  - {wait: 1s}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
