# A coordinator that counts a timeout as a yes commits work that a participant has lost.
sim: 1
scenario: timeout_is_yes
about: >-
  The broken variant omits the rule that a vote that does not arrive in time is a no. The network
  loses a few messages, and the participant whose vote is missing may have nothing to commit.
nodes: {count: 3, run: two_phase_commit, variant: timeout_is_yes}
clients: {count: 3, timeout: 2s}
network: {loss: 3%}
workload: {kind: list-append, rate: 5/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: commit-needs-every-yes
expect: {violation: commit-needs-every-yes}
seeds: 1..10
