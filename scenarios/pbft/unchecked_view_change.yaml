# A liar claims that a null request was prepared later than the committed write.
sim: 1
scenario: unchecked_view_change
nodes: {count: 4, run: pbft, variant: unchecked_view_change}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Transfer, nth: all}
  - {drop: Commit, to: n4, nth: all, id: commits}  # all but n4 execute the write
  - {perform: write x = 1}
  - {wait: 20ms}
  - {end: commits}
  - {byzantine: n3, behavior: lie}
  - {drop: PrePrepare, from: n1, nth: all}  # forces a view change
  - {drop: ViewChange, from: n1, nth: all}
  - {hold: PrePrepare, from: n2, nth: all, id: early}  # must not overtake the NewView
  - {begin: write x = 2}
  - {wait: 600ms}
  - {end: early}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
