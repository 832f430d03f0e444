# A restarted participant that does not relock in-doubt keys lets other transactions overwrite them.
sim: 1
scenario: unlock_at_restart
about: >-
  The broken variant omits the rule that recovery first reacquires the locks of every in-doubt
  transaction. The participant crashes after voting yes and restarts before the outcome arrives.
nodes: {count: 3, run: two_phase_commit, variant: unlock_at_restart}
clients: {count: 4, timeout: 1s}
network: {latency: 1ms..5ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 8s, recover: 2s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 1ms..50ms, max_down: all}
check:
  - invariant: serial-at-lock-point
expect: {violation: serial-at-lock-point}
seeds: 1..50
