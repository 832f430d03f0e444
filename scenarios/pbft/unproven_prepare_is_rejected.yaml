# A liar claims, with only its own signatures, that a null request was prepared in the same view as
# the committed write.
sim: 1
scenario: unproven_prepare_is_rejected
nodes: {count: 4, run: pbft, settings: {checkpoint_every: 1}}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {perform: write x = 1}
  - {wait: 20ms}
  - {drop: Transfer, nth: all}
  - {drop: Checkpoint, nth: all}
  - {drop: Commit, to: n4, nth: all, id: commits}  # all but n4 execute the second write
  - {perform: write x = 2}
  - {wait: 20ms}
  - {end: commits}
  - {byzantine: n1, behavior: lie}
  - {drop: ViewChange, from: n3, nth: all}
  - {begin: write x = 3}
  - {wait: 1s}
check: [invariants]
expect: pass
seeds: 1..2
