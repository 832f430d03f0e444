# A coordinator that loses a dot in a crash reuses it, so two different writes look identical.
sim: 1
scenario: dot_without_sync
about: >-
  The broken variant omits the rule that the coordinator syncs a version before it sends that
  version. This is a long-known bug in databases with version vectors: the vector marks a write as
  seen, but refers to a different write.
nodes:
  {count: 3, run: lww_quorum, variant: dot_without_sync, settings: {order: siblings}}
clients: {count: 3, timeout: 1s}
disk: {sync: 2ms..20ms}
workload: {kind: register, rate: 30/s, keys: 2, mix: {read: 30%, write: 70%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 20ms..100ms, max_down: minority}
check:
  - invariant: dots-are-unique
expect: {violation: dots-are-unique}
seeds: 1..50
