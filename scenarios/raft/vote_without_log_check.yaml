# Voting without comparing logs elects leaders that lack committed entries.
sim: 1
scenario: vote_without_log_check
about: >-
  The broken variant omits the rule that a voter denies its vote if its own log is more up-to-date
  than the candidate's (Raft paper, section 5.4.1).
nodes: {count: 5, run: raft, variant: vote_without_log_check}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 2}
time: {run: 20s, recover: 2s}
faults:
  - {every: 500ms..2s, random: [partition, isolate], for: 500ms..2s, max_down: minority}
check:
  - invariant: leader-completeness
  - linearizable
expect: {violation: leader-completeness}
seeds: 1..50
