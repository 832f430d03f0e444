# A snapshot of process states alone misses the messages in flight.
sim: 1
scenario: channels_not_recorded
about: >-
  The broken variant omits the rule that a process also records the messages that arrive between
  recording its state and receiving the marker. The total of all balances is short by the amount in
  the channels.
nodes:
  count: 4
  run: chandy_lamport
  variant: channels_not_recorded
network: {latency: 1ms..20ms, fifo: true}
time: {run: 3s, recover: 3s}
expect: {violation: amount-is-conserved}
seeds: 1..3
