# A target that applies a delayed request of a completed move overwrites newer values.
sim: 1
scenario: install_without_fence
about: >-
  The first Copy is delayed, and the source sends another. The correct target recognizes the late
  one by the number of its move.
nodes: {count: 3, run: sharded_store, variant: install_without_fence, settings: {replicas: 1}}
clients: {count: 2, timeout: 5s}
workload: {kind: register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 500ms}
  - {hold: Copy, nth: 1, id: late}
  - {operator: move, key: x, to: shard2}
  - {perform: write x = 2, client: c1}
  - {end: late}
  - {wait: 100ms}
  - {perform: read x, client: c2}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..5
