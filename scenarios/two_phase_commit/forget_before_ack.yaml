# A coordinator that forgets a commit before all writers have acknowledged it reports an abort.
sim: 1
scenario: forget_before_ack
about: >-
  The broken variant omits the rule that the coordinator keeps and resends a decision until all
  participants have acknowledged it. The network loses a few messages. A participant that missed the
  commit asks for the outcome and is instructed to abort.
nodes: {count: 3, run: two_phase_commit, variant: forget_before_ack}
clients: {count: 3, timeout: 2s}
network: {loss: 3%}
workload: {kind: list-append, rate: 5/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
