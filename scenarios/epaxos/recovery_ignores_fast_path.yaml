# Replica n1 commits on the fast path and crashes. The only evidence is the vote of n2.
sim: 1
scenario: recovery_ignores_fast_path
nodes:
  count: 3
  run: epaxos
  variant: recovery_ignores_fast_path
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {drop: PreAccept, to: n3, nth: all}
  - {drop: Commit, from: n1, nth: all}
  - {perform: write x = 1, through: n1}
  - {crash: n1}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
