# A new master that does not extend leases ends sessions that their clients consider safe.
sim: 1
scenario: failover_without_extension
nodes: {count: 3, run: chubby, variant: failover_without_extension, settings: {session_lease: 3s}}
clients: {count: 2, timeout: 3s}
workload: {kind: lock}
time: {run: 4s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {crash: leader}
  - {perform: acquire x, client: c2, result: 2}
check:
  - invariants
expect: {violation: leases-are-honored}
seeds: 1..5
