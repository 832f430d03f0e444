# One backup times out. It cannot depose the primary, and does not return to the old view after a
# crash.
sim: 1
scenario: lone_view_change
nodes: {count: 4, run: pbft}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {isolate: n4, id: cut}
  - {perform: write x = 1}
  - {until: {role: changing, node: n4}}
  - {wait: 20ms}
  - {crash: n4, disk: lose-unsynced, for: 10ms}
  - {wait: 20ms}
  - {end: cut}
  - {until: {delivered: ViewChange, from: n4, to: n2}}
  - {wait: 200ms}
  - {begin: write x = 2}
  - {until: {delivered: PrePrepare, from: n1}}
  - {await: c1}
check: [invariants]
expect: pass
seeds: 1..2
