# A leadership transfer to an up-to-date server completes promptly and is reported to the operator.
sim: 1
scenario: transfer_takes_two_rounds
about: >-
  The target becomes leader and serves requests within 30 ms.
nodes: {count: 3, run: raft}
clients: {count: 1, timeout: 30ms}
network: {latency: 1ms}
disk: {sync: 1ms}
override:
  n1/random/election_timeout/1: 100ms
time: {run: 3s, recover: 0s}
steps:
  - {wait: 1s}
  - {operator: transfer, to: n2, await: false}
  - {wait: 20ms}
  - {perform: write x = 1, client: c1, through: n2}
  - {await: operator}
check:
  - invariants
expect: pass
seeds: 1..10
