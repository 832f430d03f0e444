# Without deadlock detection, two transactions wait for each other until a client times out.
sim: 1
scenario: wait_in_a_circle
about: >-
  The broken variant omits the rule that the youngest transaction in a wait-for cycle is aborted.
nodes:
  count: 1
  run: isolation
  variant: wait_in_a_circle
  settings: {isolation: two_phase_locking}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - invariant: nobody-waits-in-a-circle
expect: {violation: nobody-waits-in-a-circle}
seeds: 1..20
