# A backup votes for both proposals of an equivocating primary, so each gets a quorum.
sim: 1
scenario: second_pre_prepare
nodes: {count: 4, run: pbft, variant: second_pre_prepare}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {byzantine: n1, behavior: equivocate}
  - {drop: Commit, from: n2, nth: all}  # only n2 executes the write
  - {drop: Transfer, nth: all}
  - {begin: write x = 1}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
