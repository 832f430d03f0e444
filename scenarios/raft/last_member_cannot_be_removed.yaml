# The last member of a cluster cannot be removed.
sim: 1
scenario: last_member_cannot_be_removed
nodes: {count: 2, run: raft, settings: {members: 1}}
clients: {count: 1, timeout: 1s}
time: {run: 8s, recover: 0s}
steps:
  - {wait: 1s}
  - {operator: remove, server: n1, result: fail}
  - {perform: write x = 1, client: c1}
check:
  - invariants
expect: pass
seeds: 1..10
