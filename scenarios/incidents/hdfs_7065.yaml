# An overtaken recovery turns a replica's generation stamp backward.
sim: 1
scenario: hdfs_7065
about: >-
  HDFS: the only replica of a successfully closed block was later found to be corrupt. After several
  pipeline recoveries, one DataNode was left. An earlier recovery had been stuck there on a slow
  disk. It finished after the later one and turned the generation stamp backward, because the check
  and the update of the stamp were not atomic. Here the block has one replica from the start, and a
  slow network delays the earlier recovery. Reported as issues.apache.org/jira/browse/HDFS-7065.
nodes:
  count: 3
  run: gfs
  variant: version_moves_backward
  settings: {mode: hdfs, replication: 1}
clients: {count: 2, timeout: 2s}
workload: {kind: set, rate: 5/s}
time: {run: 6s, recover: 4s}
faults:
  - {every: 500ms..1s, random: [slow, reorder], for: 200ms..1s, max_down: all}
check: [invariants]
expect: {violation: current-replica-exists}
seeds: 1..200
