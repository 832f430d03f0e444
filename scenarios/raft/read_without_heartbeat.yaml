# A leader that serves reads without confirming its leadership with a majority returns stale values.
sim: 1
scenario: read_without_heartbeat
about: >-
  The broken variant omits the rule that a read waits for a round of heartbeats (Ongaro's
  dissertation, section 6.4). A leader that is partitioned away with its clients keeps serving reads
  from a state that the majority has since changed.
nodes: {count: 5, run: raft, variant: read_without_heartbeat}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 12/s, keys: 2, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {at: 5s, isolate: leader, for: 4s}
  - {at: 13s, crash: n5, for: 2s}
expect: {violation: LIN001}
seeds: 1..10
