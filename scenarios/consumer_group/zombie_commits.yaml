# Transactions without fencing do not give exactly-once processing: a replaced consumer commits too.
sim: 1
scenario: zombie_commits
about: >-
  Same steps as zombie_is_fenced, but the coordinator does not check generations.
nodes: {count: 2, run: consumer_group, variant: zombie_commits, settings: {commit: with_output}}
clients: {count: 1, timeout: 1s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {begin: add x 3, client: c1}
  - {until: {failpoint: output_unwritten, node: n1}}
  - {pause: n1, for: 1500ms}
  - {await: c1}
  - {wait: 2s}
  - {perform: read x, client: c1, result: [3, 3]}
check:
  - invariants
expect: {violation: at-most-once}
seeds: 1..10
