# If a marker overtakes a delayed token, the snapshot contains no token.
sim: 1
scenario: marker_overtakes_a_held_token
about: >-
  The algorithm is unmodified, but the channel is not FIFO. Raptis, Distributed Systems for
  Practitioners, omits this requirement in the section on distributed snapshots.
nodes:
  count: 2
  run: chandy_lamport
  settings: {program: token, step_interval: 0s, snapshot_every: 0s}
network: {latency: 1ms..10ms, fifo: false}
time: {run: 10s, recover: 3s}
steps:
  - {hold: Token, from: n1}
  - {operator: move, at: n1}
  - {operator: snapshot, at: n1}
  - {wait: 1s}
check:
  - invariant: amount-is-conserved
expect: {violation: amount-is-conserved}
seeds: 1..10
