# Recreating a znode resets its version, so a compare-and-set can replace a value it never read.
sim: 1
scenario: recreated_znode_resets_version
about: >-
  c1 reads x = 1 at version 0 in order to replace it. Before c1 writes, x is deleted and recreated
  with value 2 and version 0 (the ABA problem). The protocol is unmodified: ZooKeeper also resets
  versions.
nodes: {count: 3, run: zookeeper, settings: {reads: sync}}
clients: {count: 2, timeout: 5s}
time: {run: 10s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: write x = 1, client: c2}
  - {hold: Response, to: c1, id: late}
  - {begin: cas x 1 -> 3, client: c1}
  - {until: {held: Response, to: c1}}
  - {perform: delete x, client: c2}
  - {perform: write x = 2, client: c2}
  - {end: late}
  - {await: c1, result: ok}
  - {perform: read x, client: c2, result: 3}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
