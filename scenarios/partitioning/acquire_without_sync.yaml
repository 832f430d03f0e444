# A target that confirms rows before they are durable loses the only copy.
sim: 1
scenario: acquire_without_sync
about: >-
  x moves from n3 to n2, which crashes after its confirmation. n3 then drops its copy.
nodes:
  count: 3
  run: partitioning
  variant: acquire_without_sync
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {hold: Drop, id: drop}
  - {operator: remove_node, node: n3, await: false}
  - {until: {held: Drop}}
  - {crash: n2, disk: lose-unsynced, for: 10ms}
  - {end: drop}
  - {wait: 1s}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
