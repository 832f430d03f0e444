# A leader runs phase 1 only once, and its successor runs phase 1 again and adopts its value.
sim: 1
scenario: next_leader_needs_phase_one
about: >-
  n1 crashes as soon as its command is chosen, before any other server learns of that. Unlike in the
  source, the membership does not change here. See Raptis, Distributed Systems for Practitioners, on
  Multi-Paxos.
nodes: {count: 3, run: paxos}
clients: {count: 3, timeout: 5s}
override:
  n1/random/leader_timeout/1: 10ms
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {drop: Prepare, from: n1, nth: all, id: not_needed}
  - {perform: write x = 2, client: c1, through: n1}
  - {begin: write x = 3, client: c2, through: n1}
  - {until: {failpoint: chosen, node: n1}}
  - {crash: n1, disk: lose-unsynced}
  - {perform: read x, client: c3, result: 3}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
