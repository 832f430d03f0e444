# The new primary has missed a checkpoint. It takes the checkpoint from a view change, instead of
# using those sequence numbers again.
sim: 1
scenario: new_view_brings_checkpoint
nodes: {count: 4, run: pbft, settings: {checkpoint_every: 2}}
clients: {count: 1, timeout: 800ms}  # enough for only one view change
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Transfer, nth: all}
  - {isolate: n2, id: cut}
  - {perform: write x = 1}
  - {perform: write x = 2}
  - {wait: 20ms}
  - {crash: n1}
  - {end: cut}
  - {perform: read x, result: 2}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
