# A delayed copy of a write does not take effect after a later write of its session.
sim: 1
scenario: abandoned_write_stays_out
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 3s}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write y = 1, client: c1}
  - {hold: SetContents, from: c1, nth: 1}
  - {perform: write x = 1, client: c1}
  - {perform: write x = 2, client: c1}
  - {deliver: SetContents, from: c1}
  - {wait: 100ms}
  - {perform: read x, client: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
