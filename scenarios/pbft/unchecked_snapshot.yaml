# A replica that has fallen behind gets its state from a liar.
sim: 1
scenario: unchecked_snapshot
nodes: {count: 4, run: pbft, variant: unchecked_snapshot, settings: {checkpoint_every: 2}}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {isolate: n4, id: cut}
  - {perform: write x = 1}
  - {perform: write x = 2}
  - {wait: 20ms}
  - {byzantine: n3, behavior: lie}
  - {drop: Transfer, from: n1, nth: all}
  - {drop: Transfer, from: n2, nth: all}
  - {end: cut}
  - {wait: 300ms}
check: [invariants]
expect: {violation: checkpoints-agree}
seeds: 1..5
