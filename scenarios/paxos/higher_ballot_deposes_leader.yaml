# A leader steps down when it receives an Accept with a higher ballot.
sim: 1
scenario: higher_ballot_deposes_leader
about: >-
  No other message informs n1 that n2 has taken over.
nodes: {count: 3, run: paxos}
clients: {count: 1, timeout: 1s}
time: {run: 2s, recover: 0s}
override:
  n1/random/leader_timeout/1: 100ms
  n2/random/leader_timeout/1: 500ms
  n3/random/leader_timeout/1: 9s
steps:
  - {drop: Learn, nth: all}
  - {drop: Prepare, from: n2, to: n1, nth: all}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 1, client: c1, through: n2}
  - {until: {role: acceptor, node: n1}}
check:
  - invariants
  - invariant: proposer-preempted
expect: pass
seeds: 1..10
