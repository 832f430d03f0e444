# A power failure follows the re-replication of a chunk. The new version and the clone on n4 survive
# it.
sim: 1
scenario: versions_and_clones_are_durable
nodes: {count: 4, run: gfs}
clients: {count: 2, timeout: 3s}
time: {run: 3s, recover: 3s}
steps:
  - {perform: add x 1, client: c1}
  - {crash: n2}
  - {until: {failpoint: version_uncommitted}}
  - {wait: 50ms}
  - {crash: n1, disk: lose-unsynced}
  - {crash: n3, disk: lose-unsynced}
  - {crash: n4, disk: lose-unsynced, for: 10ms}
  - {perform: read x, client: c2, through: n4, result: [1]}
expect: pass
seeds: 1..3
