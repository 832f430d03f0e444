# Child rows are stored with their parent row, so a transaction on them needs only one shard.
sim: 1
scenario: interleaved_rows_share_a_shard
about: >-
  The rows x-1 and x-2 are interleaved with x, in shard1. They remain available while shard2 is
  down. See Corbett et al. 2012, section 2.3.
nodes: {count: 2, run: spanner, settings: {replicas: 1}}
clients: {count: 1, timeout: 1s}
workload: {kind: rw-register}
time: {run: 5s, recover: 0s}
steps:
  - {crash: n2}
  - {perform: [write x = 1, write x-1 = 2, write x-2 = 3], client: c1}
  - {perform: [read x, read x-1, read x-2], client: c1, result: [1, 2, 3]}
  - {perform: [read y], client: c1, result: fail}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
