# The new primary assigns another request to a committed sequence number.
sim: 1
scenario: new_view_drops_prepared
nodes: {count: 4, run: pbft, variant: new_view_drops_prepared}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Transfer, nth: all}
  - {drop: Commit, to: n4, nth: all, id: commits}  # all but n4 execute the write
  - {perform: write x = 1}
  - {wait: 20ms}
  - {end: commits}
  - {crash: n1}
  - {hold: PrePrepare, from: n2, nth: all, id: early}  # must not overtake the NewView
  - {begin: write x = 2}
  - {until: {role: primary, node: n2}}
  - {wait: 20ms}
  - {end: early}
  - {wait: 1s}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
