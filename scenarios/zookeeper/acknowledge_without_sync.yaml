# A follower that acknowledges a transaction before syncing it can lose a committed transaction.
sim: 1
scenario: acknowledge_without_sync
about: >-
  The broken variant omits the rule that a transaction is synced before it is acknowledged (Zab
  phase 3).
nodes: {count: 3, run: zookeeper, variant: acknowledge_without_sync}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 10%, write: 90%, cas: 0%}}
time: {run: 8s, recover: 1s}
faults:
  - {every: 100ms..500ms, random: [crash], for: 20ms..100ms, max_down: minority}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
