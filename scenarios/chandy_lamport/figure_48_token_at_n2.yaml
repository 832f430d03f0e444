# If n2 records its state before it forwards the token, the snapshot is different but consistent.
sim: 1
scenario: figure_48_token_at_n2
about: >-
  The marker reaches n2 before the token leaves. n2 records state s1 (has the token), and both
  channels are empty. See Raptis, Distributed Systems for Practitioners, footnote to figure 48.
nodes:
  count: 2
  run: chandy_lamport
  settings: {program: token, step_interval: 0s, snapshot_every: 0s}
network: {latency: 1ms..10ms, fifo: true}
time: {run: 10s, recover: 3s}
steps:
  - {hold: Token, from: n1}
  - {hold: Marker, from: n1}
  - {hold: Token, from: n2}
  - {hold: Marker, from: n2}
  - {operator: move, at: n1}
  - {operator: snapshot, at: n1}
  - {deliver: Token, from: n1}
  - {deliver: Marker, from: n1}
  - {operator: move, at: n2}
  - {deliver: Marker, from: n2}
  - {deliver: Token, from: n2}
check:
  - invariants
expect: pass
seeds: 1..10
