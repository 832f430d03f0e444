# A repeated request for a membership change succeeds only once the change is committed.
sim: 1
scenario: uncommitted_removal_is_not_acknowledged
about: >-
  The leader logs the removal of n3, but cannot replicate it. The operator's request times out and
  is sent again. The leader must not take it for a duplicate of a finished change, because the
  operator would then shut down a server that may still be a member.
nodes: {count: 3, run: raft}
time: {run: 30s, recover: 5s}
steps:
  - {perform: write x = 1}
  - {drop: AppendEntries, nth: all, id: replication}
  - {drop: RequestVote, nth: all, id: elections}
  - {operator: remove, server: n3, result: fail}
  - {end: replication}
  - {end: elections}
  - {operator: remove, server: n3}
check:
  - invariants
expect: pass
seeds: 1..10
