# Without faults, writes to different keys take the fast path. Concurrent writes to one key
# conflict.
sim: 1
scenario: quiet_cluster
nodes: {count: 5, run: epaxos}
clients: {count: 2}
workload: {final_reads: none}
time: {run: 1s, recover: 1s}
steps:
  - {begin: write x = 1, client: c1}
  - {begin: write y = 1, client: c2}
  - {wait: 50ms}
  - {begin: write z = 1, client: c1}
  - {begin: write z = 2, client: c2}
  - {wait: 50ms}
  - {perform: read z, client: c1}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
