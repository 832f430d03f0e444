# Hints that are not retried are kept forever, and the target replica never gets the writes.
sim: 1
scenario: hints_never_delivered
about: >-
  The broken variant omits the rule that the delivery of a hint is retried until it succeeds.
nodes:
  count: 3
  run: lww_quorum
  variant: hints_never_delivered
  settings: {order: siblings, anti_entropy: 0s, read_repair: none}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 3, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 8s, recover: 5s}
faults:
  - {at: 2s, isolate: n3, for: 4s}
check:
  - invariants
expect: {violation: hints-are-handed-off}
seeds: 1..3
