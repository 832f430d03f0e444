# Three of five replicas commit on the fast path. Two of them crash, and the vote of the third is
# too little evidence for recovery.
sim: 1
scenario: majority_fast_quorum
nodes:
  count: 5
  run: epaxos
  variant: majority_fast_quorum
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {drop: PreAccept, to: n4, nth: all}
  - {drop: PreAccept, to: n5, nth: all}
  - {drop: Commit, from: n1, nth: all}
  - {perform: write x = 1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
