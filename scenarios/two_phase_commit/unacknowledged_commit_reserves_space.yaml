# A coordinator keeps one log record reserved until its commit is acknowledged. That is not a leak.
sim: 1
scenario: unacknowledged_commit_reserves_space
about: >-
  log-space-is-released is checked at the end of the run, so the transaction is held until recovery
  begins. Commit then arrives after five messages (200 ms), and its acknowledgment after six
  (240 ms). The run ends in between.
nodes: {count: 2, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 1, timeout: 2s, retries: false}
network: {latency: 40ms}
disk: {sync: 1ms}
workload: {kind: rw-register, final_reads: none}
time: {run: 500ms, recover: 220ms}
steps:
  - {wait: 50ms}
  - {hold: Execute}
  - {begin: [write x = 1]}
check:
  - invariants
  - invariant: log-space-is-released
expect: pass
seeds: 1..10
