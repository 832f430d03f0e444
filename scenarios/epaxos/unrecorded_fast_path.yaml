# Replica n1 commits with the vote of n2, forgets that in a crash, and recovers the instance with
# n3.
sim: 1
scenario: unrecorded_fast_path
nodes:
  count: 3
  run: epaxos
  variant: unrecorded_fast_path
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {drop: PreAccept, to: n3, nth: all}
  - {drop: Commit, from: n1, nth: all}
  - {perform: write x = 1, through: n1}
  - {crash: n2}
  - {crash: n1, disk: lose-unsynced, for: 10ms}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
