# Counting a step-down as a vote skips the log comparison and elects a leader with a stale log.
sim: 1
scenario: openraft_1220
about: >-
  Openraft, 2024: a leader that learned of a later term stepped down, and this counted as its vote
  for the candidate of that term. The logs were never compared, so a server that lacked committed
  entries could become leader and remove them. Reported as
  github.com/databendlabs/openraft/pull/1220 and databend/pull/16175.
nodes: {count: 3, run: raft, variant: vote_without_log_check}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 10s, recover: 2s}
faults:
  - {every: 500ms..2s, random: [crash, isolate, partition], for: 100ms..1s, timing: triggers}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..1000
