# Each of three subscriptions gets every message, and one that is down does not delay the others.
# See Raptis, Distributed Systems for Practitioners, figure 87.
sim: 1
scenario: subscribers_are_independent
nodes:
  count: 3
  run: messaging
  settings: {subscriptions: 3}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {crash: n3, id: outage}
  - {perform: add x 5}
  - {wait: 200ms}
  - {perform: read x, through: n1, result: 5}
  - {perform: read x, through: n2, result: 5}
  - {perform: read x, through: n3, result: nil}
  - {end: outage}
  - {wait: 1s}
  - {perform: read x, through: n3, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
