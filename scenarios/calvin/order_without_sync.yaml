# Without a sync, two transactions get the same log position, one before a crash and one after.
sim: 1
scenario: order_without_sync
about: >-
  The broken variant omits the rule that a log entry is synced before it is announced.
nodes: {count: 4, run: calvin, variant: order_without_sync}
clients: {count: 4, timeout: 2s}
faults:
  - {every: 200ms..600ms, random: [crash], among: [n1], lasts: 50ms..100ms, max_down: all}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - invariant: same-log-everywhere
expect: {violation: same-log-everywhere}
seeds: 1..20
