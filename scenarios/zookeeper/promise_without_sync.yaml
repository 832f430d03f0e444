# A server that promises an epoch before syncing it may follow an older epoch after a crash.
sim: 1
scenario: promise_without_sync
about: >-
  The broken variant omits the rule that an epoch is synced before it is promised (Zab phase 1).
nodes: {count: 3, run: zookeeper, variant: promise_without_sync}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 5/s, keys: 1}
time: {run: 8s, recover: 1s}
faults:
  - {every: 300ms..600ms, random: [crash], for: 20ms..100ms, max_down: minority, timing: triggers}
check:
  - invariant: promises-are-kept
expect: {violation: promises-are-kept}
seeds: 1..10
