# A proposer that ignores accepted values and proposes its own gets a second value chosen.
sim: 1
scenario: ignore_accepted_values
about: >-
  The broken variant omits rule P2c of Paxos Made Simple: a proposer uses the value of the
  highest-numbered proposal that its quorum has accepted.
nodes: {count: 3, run: paxos, variant: ignore_accepted_values, settings: {proposers: any}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 5s, recover: 1s}
check:
  - invariant: chosen-value-is-stable
expect: {violation: chosen-value-is-stable}
seeds: 1..20
