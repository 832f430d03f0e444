# A transaction that reads without locks sees one account before a transfer and the other after it.
sim: 1
scenario: read_without_lock
about: >-
  The broken variant omits the rule that a read also takes and holds a lock. Even without faults,
  the order of lock points is no longer a serial order, and readers see a wrong total.
nodes: {count: 3, run: two_phase_commit, variant: read_without_lock}
clients: {count: 4, timeout: 2s}
workload: {kind: bank, rate: 10/s}
time: {run: 5s, recover: 2s}
check:
  - bank
  - invariant: serial-at-lock-point
expect: {violation: serial-at-lock-point}
seeds: 1..5
