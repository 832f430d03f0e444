# Membership updates are gossiped a limited number of times, so a restarted node must probe anew.
sim: 1
scenario: piggybacking_is_bounded
about: >-
  n1 requests an indirect ping of n3 only because no node has informed it that n3 is dead.
nodes: {count: 3, run: gossip}
clients: {count: 0}
time: {run: 5s, recover: 0s}
steps:
  - {crash: n3}
  - {wait: 3s}
  - {crash: n1, for: 1ms}
  - {until: {sent: AskPing, from: n1}}
check:
  - invariants
expect: pass
seeds: 1..10
