# A replica that acknowledges a value before syncing it loses the value in a crash.
sim: 1
scenario: update_without_sync
about: >-
  The broken variant omits the rule that an acknowledged value is durable. The replica must sync
  before it responds. Otherwise a crash can leave the value on less than a majority.
nodes: {count: 3, run: abd, variant: update_without_sync}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 20ms..100ms, max_down: minority}
check:
  - invariant: tags-are-monotonic
  - linearizable
expect: {violation: tags-are-monotonic}
seeds: 1..20
