# Without faults, every member serves linearizable reads, writes and compare-and-sets.
sim: 1
scenario: quiet_cluster
about: >-
  Each client uses one member. A follower forwards writes to the leader, and asks it for a read
  index before it serves a read from its own store.
nodes: {count: 3, run: etcd, settings: {endpoints: one}}
clients: {count: 3}
workload: {kind: register, rate: 10/s, mix: {read: 50%, write: 20%, cas: 20%, delete: 10%}}
time: {run: 5s, recover: 1s}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
