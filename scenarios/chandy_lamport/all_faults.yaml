# Snapshots stay exact under any mix of faults that keeps channels reliable and FIFO.
sim: 1
scenario: all_faults
about: >-
  Five processes send each other money, and three of them initiate snapshots, often concurrently.
  The seed selects pauses, clock faults, slow links and reordering. A message that overtakes another
  waits for its turn.
nodes:
  count: 5
  run: chandy_lamport
  settings: {initiators: 3, snapshot_every: 50ms..300ms}
network: {latency: 1ms..20ms, fifo: true}
time: {run: 4s, recover: 4s}
faults:
  - {every: 100ms..800ms, random: [pause, clock, slow, reorder], for: 50ms..1s, timing: triggers}
check:
  - invariants
  - invariant: snapshots-overlapped
expect: pass
seeds: 1..50
