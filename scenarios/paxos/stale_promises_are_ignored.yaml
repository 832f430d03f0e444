# Promises for an earlier ballot do not count toward the proposer's next ballot.
sim: 1
scenario: stale_promises_are_ignored
about: >-
  n3 promises the first ballot of n1, and then helps n2 to get x = 1 chosen. n1 does not know that
  value, and has started its second ballot when the old promise arrives.
nodes: {count: 3, run: paxos, settings: {round_timeout: 5s}}
clients: {count: 1, timeout: 2s}
time: {run: 5s, recover: 0s}
override:
  n1/random/leader_timeout/1: 100ms
  n1/random/leader_timeout/2: 1s
  n2/random/leader_timeout/1: 300ms
  n2/random/leader_timeout/2: 9s
  n3/random/leader_timeout/1: 9s
steps:
  - {hold: Promise, to: n1, id: late}
  - {drop: Learn, from: n2, to: n1, nth: all}
  - {drop: Accept, from: n2, to: n1, nth: all}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 1, client: c1, through: n2}
  - {until: {role: proposer, node: n1}}
  - {wait: 20ms}
  - {deliver: Promise, from: n3}
  - {begin: read x, client: c1, through: n1}
  - {wait: 50ms}
  - {end: late}
  - {await: c1, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
