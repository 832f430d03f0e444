# A snapshot counts all money exactly while transfers continue, without stopping any process.
sim: 1
scenario: quiet_audit
about: >-
  Four processes send each other money over FIFO channels, and n1 takes snapshots. The recorded
  balances and channel contents add up to the initial total.
nodes: {count: 4, run: chandy_lamport}
network: {latency: 1ms..10ms, fifo: true}
time: {run: 5s, recover: 3s}
check:
  - invariants
  - invariant: channels-held-messages
  - invariant: cut-not-instantaneous
expect: pass
seeds: 1..5
