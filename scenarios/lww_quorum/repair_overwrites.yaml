# Read repair that overwrites without comparing versions undoes newer writes.
sim: 1
scenario: repair_overwrites
about: >-
  The broken variant omits the rule that a repair is merged like any other write. A newer write can
  arrive between a read and its repair.
nodes:
  {count: 3, run: lww_quorum, variant: repair_overwrites, settings: {order: lamport}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 1s, reorder: 20%, by: 0s..40ms, links: all, for: 3s}
check:
  - invariant: newest-timestamp-wins
expect: {violation: newest-timestamp-wins}
seeds: 1..20
