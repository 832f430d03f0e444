# A standby whose wall clock is ahead takes over a lease that is being renewed.
sim: 1
scenario: lease_trusts_timestamp
nodes: {count: 3, run: kubernetes, variant: lease_trusts_timestamp}
clients: {count: 1, timeout: 3s}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 1500ms}
  - {perform: write x = 1}
  - {clock: scheduler.standby, step: 5s}
  - {wait: 1s}
check: [invariants]
expect: {violation: leader-lease-is-honored}
seeds: 1..5
evidence: {faults: applied}  # A correct standby never reads its wall clock.
