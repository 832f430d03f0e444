# A coordinator that keeps the log space reserved for aborted transactions leaks disk space.
sim: 1
scenario: leak_log_space
about: >-
  The broken variant omits the rule that an abort releases the log space reserved for the commit.
  The network loses a few messages, so votes time out and transactions abort after they have done
  all their work.
nodes: {count: 3, run: two_phase_commit, variant: leak_log_space}
clients: {count: 3, timeout: 2s}
network: {loss: 3%}
workload: {kind: list-append, rate: 5/s}
time: {run: 5s, recover: 2s}
check:
  - invariants
expect: {violation: log-space-is-released}
seeds: 1..10
