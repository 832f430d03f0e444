# On a ring, every snapshot contains the token exactly once, in a process or in a channel.
sim: 1
scenario: token_is_found_once
about: >-
  Markers follow the token around the ring, because there are no other channels. Two processes
  initiate snapshots independently.
nodes:
  count: 4
  run: chandy_lamport
  settings: {program: token, step_interval: 1ms..20ms, initiators: 2, snapshot_every: 50ms..200ms}
network: {latency: 1ms..10ms, fifo: true}
time: {run: 5s, recover: 3s}
check:
  - invariants
  - invariant: channels-held-messages
  - invariant: snapshots-overlapped
expect: pass
seeds: 1..10
