# The new primary forges the view changes of other replicas to conceal the committed write.
sim: 1
scenario: forged_new_view_is_rejected
nodes: {count: 4, run: pbft}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Transfer, nth: all}
  - {drop: Commit, to: n4, nth: all, id: commits}  # all but n4 execute the write
  - {perform: write x = 1}
  - {wait: 20ms}
  - {end: commits}
  - {byzantine: n2, behavior: forge}
  - {drop: PrePrepare, from: n1, nth: all}  # forces a view change
  - {hold: PrePrepare, from: n2, nth: all, id: early}  # must not overtake the NewView
  - {begin: write x = 2}
  - {until: {role: primary, node: n2}}
  - {wait: 20ms}
  - {end: early}
  - {wait: 1s}
check: [invariants]
expect: pass
seeds: 1..2
