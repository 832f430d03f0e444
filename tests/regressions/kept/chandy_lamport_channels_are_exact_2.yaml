# channels-are-exact: of the channel from 1 to 2 [Transfer{amount: 1}, Transfer{amount: 1}] was
# recorded, and [Transfer{amount: 1}] was in it
# Kept 2026-12-23 with sim 0.1.0, of snapshots_mixed_up@1.
# Run it: sim run tests/regressions/kept/chandy_lamport_channels_are_exact_2.yaml
sim: 1
scenario: chandy_lamport_channels_are_exact_2
nodes:
  ids: [n1, n2, n3]
  run: chandy_lamport
  variant: snapshots_mixed_up
  settings:
    initiators: 3
    snapshot_every: 20ms..100ms
network:
  latency: 10500us
time: {run: 1s, recover: 0s}
check:
  - invariant: channels-are-exact
guards:
  breaks: channels-are-exact
  runs: 21
randomness: none
override:
  "n3/random/every/9": "40ms"
