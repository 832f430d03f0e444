# A participant that releases write locks when it votes lets others overwrite uncommitted data.
sim: 1
scenario: unlock_at_vote
about: >-
  The broken variant omits the rule that write locks are held from the vote until the outcome.
  Clients observe the anomaly even without faults.
nodes: {count: 3, run: two_phase_commit, variant: unlock_at_vote}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 10/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
  - invariant: serial-at-lock-point
expect: {violation: serial-at-lock-point}
seeds: 1..5
