# The new primary presents its own view change three times, and conceals the committed write.
sim: 1
scenario: unchecked_new_view
nodes: {count: 4, run: pbft, variant: unchecked_new_view}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Transfer, nth: all}
  - {drop: Commit, to: n4, nth: all, id: commits}  # all but n4 execute the write
  - {perform: write x = 1}
  - {wait: 20ms}
  - {end: commits}
  - {byzantine: n2, behavior: lie}
  - {drop: PrePrepare, from: n1, nth: all}  # forces a view change
  - {hold: PrePrepare, from: n2, nth: all, id: early}  # must not overtake the NewView
  - {begin: write x = 2}
  - {until: {role: primary, node: n2}}
  - {wait: 20ms}
  - {end: early}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
