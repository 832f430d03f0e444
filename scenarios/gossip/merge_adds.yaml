# A merge that adds counts instead of taking their maximum counts one increment repeatedly.
sim: 1
scenario: merge_adds
about: >-
  The broken variant omits the rule that the greater of two counts for a node is the newer. Merging
  must be idempotent.
nodes: {count: 3, run: gossip, variant: merge_adds}
clients: {count: 1, timeout: 1s}
time: {run: 2s, recover: 4s}
steps:
  - {perform: add x 1, client: c1}
check:
  - invariant: no-spurious-updates
expect: {violation: no-spurious-updates}
seeds: 1..10
