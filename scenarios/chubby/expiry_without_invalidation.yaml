# A client that is not notified keeps listing a crashed member of its group.
sim: 1
scenario: expiry_without_invalidation
nodes: {count: 3, run: chubby, variant: expiry_without_invalidation}
clients: {count: 2, timeout: 3s}
workload: {kind: recipes}
time: {run: 4s, recover: 0s}
steps:
  - {perform: join group, client: c1}
  - {perform: join group, client: c2}
  - {perform: members group, client: c2, result: [1, 2]}
  - {crash: c1}
  - {wait: 2s}
  - {perform: members group, client: c2, result: [1, 2]}
check:
  - invariants
expect: {violation: caches-are-current}
seeds: 1..5
