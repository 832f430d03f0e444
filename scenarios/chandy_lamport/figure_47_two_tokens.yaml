# A marker that is sent after the token produces a snapshot with two tokens.
sim: 1
scenario: figure_47_two_tokens
about: >-
  n1 records that it has the token, and sends the marker after the token instead of before it. n2
  also has the token when it records its state. See Raptis, Distributed Systems for Practitioners,
  figure 47.
nodes:
  count: 2
  run: chandy_lamport
  variant: marker_after_message
  settings: {program: token, step_interval: 0s, snapshot_every: 0s}
network: {latency: 1ms..10ms, fifo: true}
time: {run: 10s, recover: 3s}
steps:
  - {hold: Token, from: n1}
  - {hold: Marker, from: n1}
  - {operator: snapshot, at: n1}
  - {operator: move, at: n1}
  - {deliver: Token, from: n1}
  - {deliver: Marker, from: n1}
  - {operator: move, at: n2}
check:
  - invariant: cut-is-consistent
  - invariant: amount-is-conserved
expect: {violation: amount-is-conserved}
seeds: 1..10
