# If only the leader remembers submissions, a retry after a failover executes twice.
sim: 1
scenario: forget_submissions
about: >-
  The broken variant omits the rule that a new leader rebuilds its table of submissions from the
  log. Same steps as leader_fails_after_commit.
nodes: {count: 3, run: calvin, variant: forget_submissions, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {drop: Ordered, to: c1, nth: all, id: lost}
  - {begin: [append x 2], client: c1}
  - {until: {failpoint: epoch_committed}}
  - {wait: 20ms}
  - {crash: sequencer.leader}
  - {end: lost}
  - {await: c1}
  - {perform: [read x], client: c2, result: [[1, 2, 2]]}
check:
  - invariant: one-position-per-transaction
expect: {violation: one-position-per-transaction}
seeds: 1..10
