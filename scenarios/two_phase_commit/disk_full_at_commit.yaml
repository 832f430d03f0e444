# A participant that votes yes without reserving log space cannot commit when its disk is full.
sim: 1
scenario: disk_full_at_commit
about: >-
  The broken variant omits the rule that all resources for a commit are reserved before the vote.
  The disk is full when the commit arrives, so the participant cannot follow the others.
nodes: {count: 3, run: two_phase_commit, variant: disk_full_at_commit, settings: {log_max: 61}}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 10/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..20
