# The ephemeral file of a crashed client is deleted, also from cached directory listings.
sim: 1
scenario: ephemeral_file_ends_with_session
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 3s}
workload: {kind: recipes}
time: {run: 4s, recover: 0s}
steps:
  - {perform: join group, client: c1}
  - {perform: join group, client: c2}
  - {perform: members group, client: c2, result: [1, 2]}
  - {crash: c1}
  - {wait: 2s}
  - {perform: members group, client: c2, result: [2]}
check:
  - invariants
expect: pass
seeds: 1..5
