# A coordinator that presumes commit for unknown transactions commits an aborted transaction.
sim: 1
scenario: presume_commit
about: >-
  The broken variant omits the rule that an unknown transaction is presumed aborted. An abort leaves
  no log record, and its message is lost. The participant that voted yes asks for the outcome and is
  instructed to commit.
nodes: {count: 3, run: two_phase_commit, variant: presume_commit}
clients: {count: 3, timeout: 2s}
network: {loss: 8%}
workload: {kind: list-append, rate: 20/s, mix: {read: 20%, append: 80%}}
time: {run: 8s, recover: 2s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..20
