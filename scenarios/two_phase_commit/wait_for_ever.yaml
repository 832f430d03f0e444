# Without deadlock detection, deadlocked transactions wait forever.
sim: 1
scenario: wait_for_ever
about: >-
  The broken variant omits the rule that the youngest transaction in a wait-for cycle is aborted. No
  node fails and all messages arrive, but eventually all progress stops.
nodes: {count: 3, run: two_phase_commit, variant: wait_for_ever}
clients: {count: 4, timeout: 2s}
workload: {kind: bank, rate: 10/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: no-circle-lasts
expect: {violation: no-circle-lasts}
seeds: 1..10
