# A marker that is sent after the next message produces an inconsistent cut.
sim: 1
scenario: marker_after_message
about: >-
  The broken variant omits the rule that markers are sent before any other message. A message sent
  after the sender recorded its state arrives before the receiver records its state, so money is
  counted twice.
nodes:
  count: 4
  run: chandy_lamport
  variant: marker_after_message
network: {latency: 1ms..20ms, fifo: true}
time: {run: 3s, recover: 3s}
expect: {violation: cut-is-consistent}
seeds: 1..3
