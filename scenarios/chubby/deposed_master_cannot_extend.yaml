# The clients of a master that is cut off from the other replicas move to the new master.
sim: 1
scenario: deposed_master_cannot_extend
nodes: {count: 3, run: chubby, settings: {consensus: [paxos, raft]}}
clients: {count: 2, timeout: 3s}
time: {run: 6s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {isolate: leader}
  - {perform: read y, client: c2, result: nil}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
