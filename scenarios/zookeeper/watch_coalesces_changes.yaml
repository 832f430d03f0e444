# A watcher gets a single notification when a value is deleted and recreated in its absence.
sim: 1
scenario: watch_coalesces_changes
about: >-
  Observed in ZooKeeper 3.8.0. See Raptis, Distributed Systems for Practitioners, section on
  ZooKeeper.
nodes: {count: 3, run: zookeeper}
clients: {count: 4, timeout: 10s}
workload: {kind: recipes}
time: {run: 15s, recover: 1s}
steps:
  - {perform: write config = 1, client: c1}
  - {perform: read config, client: c2, result: 1}
  - {perform: delete config, client: c1}
  - {perform: write config = 2, client: c1}
  - {perform: watch config, client: c2, result: 2}
  - {begin: watch config, client: c2}
  - {wait: 1s}
  - {perform: write config = 3, client: c1}
  - {await: c2, result: 3}
check:
  - invariants
expect: pass
seeds: 1..10
