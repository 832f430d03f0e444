# A server that cannot win an election does not stop others from winning, however often it tries.
sim: 1
scenario: stale_candidate_does_not_block_election
about: >-
  n3 lacks an entry, and its clock runs three times as fast as that of n2, so it always requests
  votes before n2 times out. Refusing a vote must not reset the voter's election timer.
nodes: {count: 3, run: raft}
clients: {count: 2, timeout: 5s}
clocks:
  - {node: n2, drift: -500000ppm}
  - {node: n3, drift: 500000ppm}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet2}
  - {drop: RequestVote, from: n3, nth: all, id: quiet3}
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3, id: behind}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1}
  - {end: quiet2}
  - {end: quiet3}
  - {end: behind}
  - {until: {role: leader, node: n2}}
  - {perform: read x, client: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
