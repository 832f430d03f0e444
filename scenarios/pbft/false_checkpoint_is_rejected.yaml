# A liar puts a false snapshot into its view change. It does not reach n4, which has fallen behind.
sim: 1
scenario: false_checkpoint_is_rejected
nodes: {count: 4, run: pbft, settings: {checkpoint_every: 2}}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Transfer, nth: all}
  - {isolate: n4, id: cut}
  - {perform: write x = 1}
  - {perform: write x = 2}
  - {wait: 20ms}
  - {end: cut}
  - {byzantine: n1, behavior: lie}
  - {drop: ViewChange, from: n3, nth: all}
  - {begin: write x = 3}
  - {wait: 1s}
check: [invariants]
expect: pass
seeds: 1..2
