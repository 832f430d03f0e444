# Without channel states, a snapshot can contain no token.
sim: 1
scenario: figure_46_no_token
about: >-
  The steps are those of figure 48, but channels are not recorded. Neither process has the token in
  the snapshot, and no execution reaches such a state. See Raptis, Distributed Systems for
  Practitioners, figures 46 and 48.
nodes:
  count: 2
  run: chandy_lamport
  variant: channels_not_recorded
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
  - invariant: start-reaches-snapshot
  - invariant: amount-is-conserved
expect: {violation: amount-is-conserved}
seeds: 1..10
