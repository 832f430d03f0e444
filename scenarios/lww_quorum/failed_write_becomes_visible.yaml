# A write reported as failed for lack of a quorum can be read, and read repair then spreads it.
sim: 1
scenario: failed_write_becomes_visible
about: >-
  The broken variant omits the rule that a write that reaches too few replicas is indeterminate. The
  client reports a failure, but a reader finds the value on the one replica that has it. See Raptis,
  Distributed Systems for Practitioners, figure 61.
nodes:
  {count: 3, run: lww_quorum, variant: no_quorum_is_failure, settings: {read_repair: before}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 6s, recover: 2s}
faults:
  - {at: 1s, partition: [[n1], [n2], [n3]], for: 2s}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..20
