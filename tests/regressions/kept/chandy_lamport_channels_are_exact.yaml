# channels-are-exact: of the channel from 2 to 1 [] was recorded, and [Transfer{amount: 1},
# Transfer{amount: 1}] was in it
# Kept 2026-12-23 with sim 0.1.0, of channels_not_recorded@1.
# Run it: sim run tests/regressions/kept/chandy_lamport_channels_are_exact.yaml
sim: 1
scenario: chandy_lamport_channels_are_exact
nodes:
  ids: [n1, n2]
  run: chandy_lamport
  variant: channels_not_recorded
network:
  latency: 10500us
time: {run: 1s, recover: 0s}
check:
  - invariant: channels-are-exact
guards:
  breaks: channels-are-exact
  runs: 20
randomness: none
