# A lying primary orders the first write again. Its signature is valid, but its timestamp is old.
sim: 1
scenario: replayed_request_is_skipped
nodes: {count: 4, run: pbft}
clients: {count: 1, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {perform: write x = 1}
  - {perform: write x = 2}
  - {perform: write x = 3}
  - {byzantine: n1, behavior: lie}
  - {perform: read x, result: 3}
check: [linearizable, invariants]
expect: pass
seeds: 1..2
