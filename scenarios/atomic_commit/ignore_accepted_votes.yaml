# A new leader that ignores accepted values aborts after the acceptors have chosen to commit.
sim: 1
scenario: ignore_accepted_votes
about: >-
  The broken variant omits the rule that a new leader adopts the values that were already accepted.
nodes:
  count: 4
  run: atomic_commit
  variant: ignore_accepted_votes
clients: {count: 4, timeout: 2s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 2%, reorder: 2%}
workload: {kind: list-append, rate: 20/s, keys: 4}
time: {run: 10s, recover: 3s}
faults:
  - every: 300ms..1500ms
    random: [partition, isolate, one_way, crash, pause, clock, slow, loss, duplicate, reorder]
    for: 200ms..2s
    max_down: all
    timing: triggers
  - {every: 500ms..2s, random: [crash, pause, isolate], among: clients, for: 200ms..2s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..100
