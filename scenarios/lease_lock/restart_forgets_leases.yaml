# A restarted lock server that does not wait for forgotten leases to expire grants a lock twice.
sim: 1
scenario: restart_forgets_leases
about: >-
  The broken variant omits the rule that a restarted lock server grants no lock for one lease
  duration.
nodes: {count: 2, run: lease_lock, variant: restart_forgets_leases}
clients: {count: 3, timeout: 2s}
workload: {kind: lock, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
faults:
  - {every: 1s..2s, random: [crash], among: [n1], for: 10ms..100ms, max_down: all}
check:
  - invariants
expect: {violation: one-lease-at-a-time}
seeds: 1..10
