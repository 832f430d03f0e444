# On a ring of three processes, every snapshot contains the token exactly once.
sim: 1
scenario: ring_of_three
about: >-
  Three does not divide any power of two, so this ring size exposes wraparound errors in index
  arithmetic.
nodes:
  count: 3
  run: chandy_lamport
  settings: {program: token, step_interval: 1ms..20ms, initiators: 2, snapshot_every: 50ms..200ms}
network: {latency: 1ms..10ms, fifo: true}
time: {run: 5s, recover: 3s}
check:
  - invariants
  - invariant: channels-held-messages
expect: pass
seeds: 1..10
