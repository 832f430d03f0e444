# A proposer that is preempted during a disk sync sends no Prepare.
sim: 1
scenario: preempted_proposer_sends_no_prepare
about: >-
  The fault acts as an assertion: if n1 sent a Prepare, the leader would crash and the last step
  would fail.
nodes: {count: 3, run: paxos}
clients: {count: 1, timeout: 100ms}
time: {run: 2s, recover: 0s}
override:
  n1/random/leader_timeout/1: 100ms
  n1/random/leader_timeout/2: 9s
  n2/random/leader_timeout/1: 300ms
  n3/random/leader_timeout/1: 9s
faults:
  - {at: {sent: Prepare, from: n1}, crash: n2}
steps:
  - {stall: n1, id: busy}
  - {until: {role: leader, node: n2}}
  - {end: busy}
  - {wait: 100ms}
  - {perform: write x = 1, client: c1, through: n2}
check:
  - invariants
  - invariant: proposer-preempted
expect: pass
seeds: 1..10
