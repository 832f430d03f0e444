# Without deadlock detection, deadlocked transactions wait forever.
sim: 1
scenario: no_deadlock_detection
about: >-
  The broken variant omits the rule that the youngest transaction in a wait-for cycle is aborted. No
  node fails and all messages arrive, but eventually all progress stops.
nodes: {count: 3, run: two_phase_commit, variant: no_deadlock_detection}
clients: {count: 4, timeout: 2s}
workload: {kind: bank, rate: 10/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: deadlocks-are-resolved
expect: {violation: deadlocks-are-resolved}
seeds: 1..10
