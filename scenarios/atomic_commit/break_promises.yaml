# An acceptor that breaks its promise and accepts an old leader's proposal violates agreement.
sim: 1
scenario: break_promises
about: >-
  The broken variant omits the rule that an acceptor rejects ballots lower than the ballot that it
  has promised.
nodes:
  count: 4
  run: atomic_commit
  variant: break_promises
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
