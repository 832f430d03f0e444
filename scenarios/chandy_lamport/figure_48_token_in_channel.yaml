# A snapshot records an in-flight token in the channel state, and in neither process state.
sim: 1
scenario: figure_48_token_in_channel
about: >-
  n1 sends the token and initiates a snapshot. n2 receives the token, sends it back, and then
  receives the marker, so it records state s0 (no token). n1 has also recorded s0. The token reaches
  n1 before n2's marker and is recorded in the return channel. See Raptis, Distributed Systems for
  Practitioners, figure 48.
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
  - {operator: move, at: n2}
  - {deliver: Marker, from: n1}
  - {deliver: Token, from: n2}
  - {deliver: Marker, from: n2}
check:
  - invariants
  - invariant: channels-held-messages
expect: pass
seeds: 1..10
