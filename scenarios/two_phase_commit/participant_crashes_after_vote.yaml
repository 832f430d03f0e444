# A participant that crashes after voting yes recovers in doubt, asks for the outcome, and commits.
sim: 1
scenario: participant_crashes_after_vote
about: >-
  The commit decision never reached the participant. After the restart its log shows a yes vote, so
  it may not abort and asks the coordinator. See Raptis, Distributed Systems for Practitioners,
  section on two-phase commit.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Commit, to: n3}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {held: Commit, to: n3}}
  - {await: c1}
  - {crash: n3, disk: lose-unsynced, id: down}
  - {wait: 1s}
  - {end: down}
  - {wait: 1s}
  - {perform: [read x, read y], client: c2, result: [1, 2]}
check:
  - strict-serializable
  - invariants
  - invariant: in-doubt-across-restart
  - invariant: learned-by-inquiry
expect: pass
seeds: 1..10
