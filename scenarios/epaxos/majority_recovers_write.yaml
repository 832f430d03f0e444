# The command leader acknowledges a write and crashes. The other two recover it from one vote.
sim: 1
scenario: majority_recovers_write
nodes: {count: 3, run: epaxos}
clients: {count: 1, timeout: 3s}
time: {run: 2s, recover: 1s}
steps:
  - {drop: PreAccept, to: n3}
  - {drop: Commit, from: n1, nth: all}
  - {perform: write x = 1, through: n1}
  - {crash: n1}
  - {perform: read x, through: n3}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
