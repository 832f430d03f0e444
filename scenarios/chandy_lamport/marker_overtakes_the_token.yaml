# On non-FIFO channels, a marker can overtake the token, and the snapshot then misses the token.
sim: 1
scenario: marker_overtakes_the_token
about: >-
  The algorithm is unmodified, but the channels reorder messages. Chandy and Lamport's paper
  explicitly requires FIFO channels. Raptis, Distributed Systems for Practitioners, omits the
  requirement.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: token, step_interval: 1ms..20ms, snapshot_every: 20ms..100ms}
network: {latency: 1ms..20ms, fifo: false}
time: {run: 3s, recover: 3s}
expect: {violation: amount-is-conserved}
seeds: 1..3
