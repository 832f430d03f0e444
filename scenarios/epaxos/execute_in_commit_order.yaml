# Replica n3 misses the commit of the first write, and executes the second without waiting for it.
sim: 1
scenario: execute_in_commit_order
nodes:
  count: 3
  run: epaxos
  variant: execute_in_commit_order
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {drop: Commit, from: n1, to: n3}
  - {perform: write x = 1, through: n1}
  - {perform: write x = 2, through: n2}
check: [invariants]
expect: {violation: execution-consistency}
seeds: 1..5
