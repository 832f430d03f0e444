# A server that has promised a ballot waits for a full timeout before it starts its own ballot.
sim: 1
scenario: promise_resets_leader_timeout
about: >-
  n2 would start a ballot at 1.2 s. The only message that it receives from n1 is the Prepare at 1 s.
nodes: {count: 3, run: paxos}
clients: {count: 1, timeout: 50ms}
time: {run: 2s, recover: 0s}
override:
  n1/random/leader_timeout/1: 1s
  n1/random/leader_timeout/2: 9s
  n2/random/leader_timeout/1: 1200ms
  n3/random/leader_timeout/1: 9s
steps:
  - {drop: Learn, nth: all}
  - {until: {role: leader, node: n1}}
  - {wait: 600ms}
  - {perform: write x = 1, client: c1, through: n1}
check:
  - invariants
expect: pass
seeds: 1..10
