# The server n3 restarts with an empty disk before the master notices. It refuses the next version,
# and later gets a clone.
sim: 1
scenario: wiped_replica_is_cloned
nodes: {count: 3, run: gfs}
clients: {count: 2, timeout: 3s}
time: {run: 3s, recover: 3s}
steps:
  - {perform: add x 1, client: c1}
  - {crash: n3, disk: wipe, for: 10ms}
  - {perform: add x 2, client: c1}
  - {perform: read x, client: c2, through: n3, result: [1, 2]}
expect: pass
seeds: 1..3
