# Without atomic commit, a transfer between two shards loses money.
sim: 1
scenario: no_atomic_commit
about: >-
  The client debits a1 on shard1, and crashes before it credits a3 on shard2. With two-phase commit
  the same steps keep the total; see Raptis, Distributed Systems for Practitioners, the section on
  distributed transactions.
nodes: {count: 3, run: sharded_store, variant: no_atomic_commit}
clients: {count: 2, timeout: 5s}
workload: {kind: bank, accounts: 3}
time: {run: 5s, recover: 1s}
steps:
  - {wait: 1s}
  - {begin: [add a1 -10, add a3 10], client: c1}
  - {wait: 1ms}
  - {crash: c1}
  - {wait: 1s}
  - {perform: [read a1, read a2, read a3], client: c2}
check:
  - bank
expect: {violation: bank}
seeds: 1..5
