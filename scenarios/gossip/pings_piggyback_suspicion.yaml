# A node whose own pings are all lost learns from a peer's ping that it is suspected, and refutes.
sim: 1
scenario: pings_piggyback_suspicion
about: >-
  The read of x verifies this: nodes that considered each other dead would not exchange x.
nodes: {count: 2, run: gossip}
clients: {count: 1, timeout: 1s}
time: {run: 5s, recover: 0s}
steps:
  - {drop: Ping, from: n2, nth: all}
  - {drop: Ack, from: n2, nth: 1}
  - {wait: 2s}
  - {perform: add x 1, client: c1, through: n1}
  - {wait: 1s}
  - {perform: read x, client: c1, through: n2, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
