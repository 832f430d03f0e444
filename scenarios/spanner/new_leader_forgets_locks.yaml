# A new leader that does not restore the locks of a prepared transaction loses an update.
sim: 1
scenario: new_leader_forgets_locks
about: >-
  Same steps as participant_fails_during_commit. The broken variant omits the rule that a prepare
  record replicates the transaction's locks. See Corbett et al. 2012, section 4.2.1.
nodes: {count: 6, run: spanner, variant: new_leader_forgets_locks}
clients: {count: 2, timeout: 5s}
workload: {kind: list-append}
time: {run: 10s, recover: 0s}
steps:
  - {wait: 1s}
  - {hold: shard2.Finish, id: undecided}
  - {hold: Inquire, id: unasked}
  - {perform: [append x 1, append y 1], client: c1}
  - {crash: shard2.leader}
  - {begin: [append y 2], client: c2}
  - {wait: 1500ms}
  - {end: unasked}
  - {await: c2, result: ok}
  - {end: undecided}
  - {perform: [read y], client: c1}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
