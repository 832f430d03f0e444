# A new leader that treats a missing vote as yes commits without unanimous consent.
sim: 1
scenario: presume_yes
about: >-
  The broken variant omits the rule that a vote that no acceptor reports becomes a no.
nodes:
  count: 4
  run: atomic_commit
  variant: presume_yes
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
  - invariant: commit-needs-every-yes
expect: {violation: commit-needs-every-yes}
seeds: 1..100
