# In-doubt participants that take over and guess can abort a transaction that another has committed.
sim: 1
scenario: take_over_by_guess
about: >-
  The broken variant omits the rule that participants keep waiting if all reachable participants are
  in doubt. The coordinator and a participant that has received the commit are both unreachable.
nodes: {count: 4, run: two_phase_commit, variant: take_over_by_guess, settings: {roles: separate}}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..20ms}
workload: {kind: list-append, rate: 10/s, mix: {read: 20%, append: 80%}}
time: {run: 10s, recover: 2s}
faults:
  - {every: 100ms..1s, random: [crash, isolate, partition], for: 200ms..1s, max_down: all}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..100
