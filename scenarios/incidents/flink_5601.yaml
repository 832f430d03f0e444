# Watermarks are not part of a checkpoint, so a window can fire again after a restart.
sim: 1
scenario: flink_5601
about: >-
  Flink, FLINK-5601, "Watermark checkpointing". A restored job starts without a watermark. A record
  that would have been late is then accepted, and reopens a window whose result is already in the
  output. Here a client with a slow clock produces the late records, and workers crash.
  Reported as issues.apache.org/jira/browse/FLINK-5601; see also github.com/apache/flink/pull/7013.
nodes: {count: 3, run: flink, variant: forget_watermark}
clients: {count: 3, timeout: 2s}
clocks:
  - {node: c3, offset: -2s}
workload: {kind: set, rate: 10/s, mix: {read: 0%, add: 100%}}
time: {run: 6s, recover: 2s}
faults:
  - {every: 2s..3s, crash: worker.any, for: 100ms}
check:
  - invariant: window-fires-once
expect: {violation: window-fires-once}
seeds: 1..20
