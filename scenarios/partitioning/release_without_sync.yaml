# A server that forgets its freeze in a crash serves a key that has moved.
sim: 1
scenario: release_without_sync
about: >-
  x moves from n3 to n2. n3 crashes after it has sent the row, and restarts as its owner. router1
  has a stale layout and reads from it.
nodes:
  count: 3
  run: partitioning
  variant: release_without_sync
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {hold: Acquire, to: n3}
  - {operator: remove_node, node: n3, await: false}
  - {until: {held: Acquire}}
  - {crash: n3, disk: lose-unsynced, id: down}
  - {perform: write x = 2, client: c2, through: router2}
  - {end: down}
  - {wait: 50ms}
  - {perform: read x, client: c1, through: router1}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
